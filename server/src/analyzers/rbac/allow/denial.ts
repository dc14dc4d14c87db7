/** Builds the candidate edits that grant missing permissions to one user. */

import type { PermissionChange } from '../../../api/diff.ts'
import type { ApiRequest, GrantedRule, Request } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { prefilter } from '../../../base/prefilter.ts'
import { listAnd, withoutPeriod } from '../../../base/wording.ts'
import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { DEFAULT_USER } from '../../../request/user.ts'
import { type CandidateEdit, type Denial, zipAlternatives } from '../../candidate-edit.ts'
import type { ExplainContext } from '../../context.ts'
import { formatPermissions, formatSubjectName } from '../../granted-rule.ts'
import { formatUnknownNames, listNameMistakeReasons } from '../../unknown-names.ts'
import { indexUnguardedRbac } from '../deployed-index.ts'
import { joinGrantedRules } from '../diff/join-rules.ts'
import { describeDanger, findUncoveredPermissions, toSingleRule } from '../diff/single-permissions.ts'
import { findUnknownAccount } from '../explain/unknown-account.ts'
import { type IndexedRole, toPolicyRule } from '../model.ts'
import { collectGrants } from '../permissions/grants.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { addBucketToRole, buildBucketAnnotation, findMissingBuckets } from './buckets.ts'
import { listRoleExtensions } from './extend-role.ts'
import {
  type DescribeGrant,
  findApplicableRoles,
  findBestRole,
  findExactRoles,
  type Grantee,
  hasClusterWideAccessTo,
  subjectOfUser,
} from './grantee.ts'
import { findMissingPermissions } from './needed.ts'
import { buildNewRoleCandidateEdit } from './new-role.ts'
import { adviseToLimitNamespaces, assignRulesToRoles, type Need } from './service-account.ts'
import { findSidecarNeeds, type SidecarNeeds } from './sidecar-needs.ts'
import { findResourceCorrections, type RuleCorrection } from './wrong-resource.ts'
import { buildRoleRefCandidateEdits } from './wrong-role.ts'
import { buildSubjectCandidateEdits } from './wrong-subject.ts'

const NO_USER = 'It names no user. Add one with --as'

/**
 * Returns the first denial among the requests, with the candidate edits that would remove it. A denial covers one
 * user's missing permissions in one namespace. The label-permission webhook is checked only if RBAC allows every
 * request.
 */
export function findPermissionDenial(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[],
): Denial | undefined {
  const index = indexUnguardedRbac(objects, context)
  const apiRequests = requests.filter((request): request is ApiRequest => 'verb' in request)
  const rejected = apiRequests.find(({ rejection }) => rejection !== undefined)
  if (rejected?.rejection)
    return {
      key: rejected.rejection,
      requests: [rejected],
      candidateEdits: [],
      reason: withoutPeriod(rejected.rejection),
    }
  const allNeeds = apiRequests.flatMap(request =>
    findMissingPermissions(request, index, context).map((permission): Need => ({ request, permission })),
  )
  const [first] = allNeeds
  if (!first) {
    const [bucket] = findMissingBuckets(apiRequests, objects, index, context)
    return bucket && bucketDenial(bucket, index, context)
  }
  const { user, namespace } = first.permission
  const needs = allNeeds.filter(({ permission }) => permission.user === user && permission.namespace === namespace)
  const denial = { key: `${user} ${namespace}`, requests: needs.map(({ request }) => request), candidateEdits: [] }
  if (user === undefined || user === DEFAULT_USER) return { ...denial, reason: NO_USER }
  const unknown = findUnknownAccount(user, index, context.cluster)
  if (listNameMistakeReasons(unknown).length > 0) return { ...denial, reason: formatUnknownNames(unknown) }

  const grantee = { user, groups: first.permission.groups, namespace, index }
  const factory = createGrantEditFactory(grantee, context)
  const advice = adviseToLimitNamespaces(first.permission, grantee)
  const sidecarNeeds = findSidecarNeeds(needs, grantee, context)
  const corrections = findResourceCorrections(
    needs.map(({ permission }) => permission),
    grantee,
    context,
  )
  const candidateEdits = [
    ...(corrections.length > 0 ? [joinCorrections(corrections, factory)] : []),
    ...buildRoleRefCandidateEdits(first.permission, grantee, factory.describe),
    ...buildSubjectCandidateEdits(first.permission, grantee, context.cluster),
    ...(sidecarNeeds ? candidateEditsForSidecar(sidecarNeeds, grantee, context) : []),
    ...(parseServiceAccountUser(user) ? candidateEditsForServiceAccount(needs, grantee, factory) : []),
    ...candidateEditsForRequests(needs, grantee, factory),
  ].map(candidateEdit => ({ advice, ...candidateEdit }))
  return {
    ...denial,
    candidateEdits,
    isPromising: text => needs.some(({ permission }) => mayGrant(text, permission)),
  }
}

/**
 * Checks by a text heuristic whether a template fragment could grant the permission: it names the resource, only adds
 * verbs, binds a role, or widens the scope.
 */
const mayGrant = prefilter(
  (text: string, { resource, verb, path }: RequestAttributes) =>
    [resource || path, 'roleRef', 'Cluster'].some(word => text.includes(word)) ||
    (text.includes(verb) && !text.includes('resources')),
)

const joinCorrections = (corrections: readonly RuleCorrection[], factory: GrantEditFactory): CandidateEdit => ({
  ...joinCandidateEdits(corrections.map(factory.byCorrection)),
  correction: {
    mayClose: change =>
      'rule' in change &&
      isCoveredBy(
        change,
        corrections.map(({ dead }) => dead),
      ),
  },
})

const isCoveredBy = ({ rule, namespace }: PermissionChange, rules: readonly GrantedRule[]): boolean =>
  findUncoveredPermissions(toPolicyRule(rule), namespace, rules.map(toPolicyRule)).length === 0

/**
 * Returns the edits that a maintainer would usually make for a service account: extend its own roles, or add a new
 * role.
 */
function candidateEditsForServiceAccount(
  needs: readonly Need[],
  grantee: Grantee,
  factory: GrantEditFactory,
): CandidateEdit[] {
  const byRole = assignRulesToRoles(needs, grantee)
  const forNewRole = byRole.get(undefined)
  const inRoles = [...byRole].flatMap(([role, rules]) => (role ? { role, rules } : []))
  const rules = [...byRole.values()].flat()
  // Not every role can be edited, such as one in a downloaded chart.
  const namespace = rules.every(rule => hasClusterWideAccessTo(rule, grantee)) ? '' : grantee.namespace
  const usual = [...(forNewRole ? [] : factory.inRoles(inRoles)), factory.inNewRole(rules, namespace)]
  // Extending a role that other subjects share, or that covers more namespaces than needed, is offered last.
  const widerRole = rules[0] && findBestRole(rules[0], findApplicableRoles(grantee), grantee)
  return [
    ...usual.map(candidateEdit => ({ ...candidateEdit, isUsual: true })),
    ...(forNewRole && widerRole ? factory.inRoles([{ role: widerRole, rules }]) : []),
  ]
}

/**
 * Returns the edits that grant a sidecar all its missing permissions. Some can be cluster-wide and others namespaced,
 * so one candidate edit can change several roles.
 */
function candidateEditsForSidecar(
  { needs, reason }: SidecarNeeds,
  grantee: Grantee,
  context: ExplainContext,
): CandidateEdit[] {
  const factory = createGrantEditFactory({ ...grantee, namespace: '' }, context)
  const assigned = [...groupBy(needs, ({ permission }) => permission.namespace)].flatMap(([namespace, inScope]) =>
    Array.from(assignRulesToRoles(inScope, { ...grantee, namespace }), ([role, rules]) => ({ namespace, role, rules })),
  )
  const rulesOf = (parts: typeof assigned) => parts.flatMap(({ rules }) => rules)
  const inNewRoles = (parts: typeof assigned) =>
    Array.from(
      groupBy(parts, ({ namespace }) => namespace),
      ([namespace, inScope]) => factory.inNewRole(rulesOf(inScope), namespace),
    )
  const byRole = groupBy(assigned, ({ role }) => role)
  const extensions = [...byRole].flatMap(([role, parts]) => (role ? { role, rules: rulesOf(parts) } : []))
  const newRoles = inNewRoles(byRole.get(undefined) ?? [])
  const withExistingRoles = factory.inRoles(extensions).map(candidateEdit => [candidateEdit, ...newRoles])
  return [...withExistingRoles, inNewRoles(assigned)].map(parts => ({
    ...joinCandidateEdits(parts),
    isUsual: true,
    advice: reason,
  }))
}

const joinCandidateEdits = (parts: readonly CandidateEdit[]): CandidateEdit => ({
  title: parts.map(({ title }) => title).join('. '),
  edits: parts.flatMap(({ edits }) => edits),
  danger: parts.find(({ danger }) => danger)?.danger,
  isStated: change => parts.some(({ isStated }) => isStated?.(change)),
})

/**
 * Returns the edits that grant exactly the missing permissions. For a human user, it also returns variants without
 * resourceNames.
 */
function candidateEditsForRequests(
  needs: readonly Need[],
  grantee: Grantee,
  factory: GrantEditFactory,
): CandidateEdit[] {
  const exact = needs.map(({ permission }) => toSingleRule(permission, permission.name !== ''))
  const nameless = exact.map(({ resourceNames, ...rule }) => rule)
  const isAnyNameOffered = !parseServiceAccountUser(grantee.user) && exact.some(({ resourceNames }) => resourceNames)
  return [exact, ...(isAnyNameOffered ? [nameless] : [])]
    .map(joinGrantedRules)
    .flatMap(rules => [
      ...findExactRoles(grantee).flatMap(role => factory.inRoles([{ role, rules }])),
      factory.inNewRole(rules),
    ])
}

interface Extension {
  role: IndexedRole
  rules: readonly GrantedRule[]
}

/** Makes the candidate edits that give rules to one user, with their titles and dangers. */
interface GrantEditFactory {
  inRoles(extensions: readonly Extension[]): CandidateEdit[]
  /** `namespace` defaults to the namespace in which the permissions are missing. */
  inNewRole(rules: readonly GrantedRule[], namespace?: string): CandidateEdit
  byCorrection(correction: RuleCorrection): CandidateEdit
  describe: DescribeGrant
}

function createGrantEditFactory(grantee: Grantee, context: ExplainContext): GrantEditFactory {
  const { user, groups, index } = grantee
  const held = () => collectGrants(user, groups, index).rules.map(({ effective }) => effective.rule)
  const describe: DescribeGrant = (rules, namespace) => ({
    danger:
      rules.map(rule => describeDanger(rule, namespace, held, index, `User ${user}`)?.text).find(Boolean) ??
      (rules.some(hasWildcard) ? 'do all that the wildcard matches' : undefined),
    isStated: change =>
      formatSubjectName(change.subject) === formatSubjectName(subjectOfUser(user)) && isCoveredBy(change, rules),
  })
  const scopeOf = (role: IndexedRole) =>
    index.bindingsOf(role).some(binding => binding.namespace === grantee.namespace) ? grantee.namespace : ''

  function inRoles(extensions: readonly Extension[]): CandidateEdit[] {
    const additions = extensions.map(({ role, rules }) => `${formatRules(rules)} to ${role.title}`)
    const namespace = extensions.some(({ role }) => scopeOf(role) === '') ? '' : grantee.namespace
    const title = `Add ${listAnd(additions)}${namespace === grantee.namespace ? '' : ' (for all namespaces)'}`
    const described = describe(
      extensions.flatMap(({ rules }) => rules),
      namespace,
    )
    const ways = extensions.map(({ role, rules }) =>
      listRoleExtensions(role, rules).map(changes => ({ object: role.object, changes, addedRules: rules })),
    )
    return zipAlternatives(ways).map(edits => ({ title, edits, ...described }))
  }
  const inNewRole = (rules: readonly GrantedRule[], namespace = grantee.namespace): CandidateEdit => ({
    ...buildNewRoleCandidateEdit(rules, formatRules(rules), { ...grantee, namespace }, context),
    ...describe(rules, namespace),
  })
  const byCorrection = ({ role, title, changes, granted }: RuleCorrection): CandidateEdit => ({
    title: `${title}. This grants ${formatPermissions(granted)}${scopeOf(role) === grantee.namespace ? '' : ' (for all namespaces)'}`,
    edits: [{ object: role.object, changes, addedRules: [granted], replacesEntries: true }],
    ...describe([granted], scopeOf(role)),
  })
  return { inRoles, inNewRole, byCorrection, describe }
}

const formatRules = (rules: readonly GrantedRule[]): string => listAnd(rules.map(formatPermissions))

const hasWildcard = ({ resourceNames, ...lists }: GrantedRule): boolean =>
  Object.values(lists).some(items => items.some(item => item.includes('*')))

/**
 * Builds the denial for a write that the label-permission webhook rejects. Its edits add the bucket to an existing or a
 * new role, because the webhook reads the annotations of all roles that are bound to the user by name.
 */
function bucketDenial(
  { request, write, rule }: ReturnType<typeof findMissingBuckets>[number],
  index: RbacIndex,
  context: ExplainContext,
): Denial {
  const { user, namespace, resource, bucket } = write
  const denial = { key: `${user} ${namespace} ${resource} ${bucket}`, requests: [request], candidateEdits: [] }
  if (user === DEFAULT_USER) return { ...denial, reason: NO_USER }
  const grantee = { user, groups: [], namespace, index }
  const what = `bucket ${bucket} of ${resource}`
  const inRoles = findExactRoles(grantee).map(role => ({
    title: `Add ${what} to the annotation of ${role.title}`,
    edits: [{ object: role.object, changes: addBucketToRole(role, write) }],
  }))
  const inNewRole = buildNewRoleCandidateEdit([rule], what, grantee, context, {
    annotations: buildBucketAnnotation(write),
  })
  return { ...denial, candidateEdits: [...inRoles, inNewRole] }
}
