/** The edits that grant missing permissions to one user, and to no one else. */
import type { PermissionChange } from '../../../api/diff.ts'
import type { ApiRequest, GrantedRule, Request } from '../../../api/request.ts'
import { listAnd } from '../../../base/wording.ts'
import { serviceAccountOf } from '../../../kubernetes/identities.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { DEFAULT_USER } from '../../../request/user.ts'
import type { Change } from '../../../yaml/change.ts'
import type { ExplainContext } from '../../context.ts'
import { permissionsInWords, subjectName } from '../../granted-rule.ts'
import { freeName, type NewObject, type Obstacle, type Remedy } from '../../remedy.ts'
import { mistakeReasons, unknownNamesInWords } from '../../unknown-names.ts'
import { aggregatedInto, isDefaultName } from '../default-roles.ts'
import { accountOf } from '../defaults.ts'
import { indexUnguarded } from '../deployed-index.ts'
import { joinRules } from '../diff/join-rules.ts'
import { dangerOf, singleRule, uncoveredParts } from '../diff/single-permissions.ts'
import { unknownAccount } from '../explain/unknown-account.ts'
import { type IndexedBinding, type IndexedRole, type RuleList, toPolicyRule } from '../model.ts'
import { RBAC_GROUP } from '../names.ts'
import { grantsOf } from '../permissions/grants.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { addBucket, annotationFor, missingBuckets } from './buckets.ts'
import { missingPermissions } from './needed.ts'

/** One user in one namespace; "" for all. */
interface Target {
  user: string
  namespace: string
  index: RbacIndex
}

const NO_USER = 'It names no user. Add one with --as'

export function permissionObstacle(
  objects: readonly KubernetesObject[],
  context: ExplainContext,
  requests: readonly Request[],
): Obstacle | undefined {
  const index = indexUnguarded(objects, context)
  const asked = requests.filter((one): one is ApiRequest => 'verb' in one)
  const all = asked.flatMap(request => missingPermissions(request, index, context).map(one => ({ request, one })))
  const [first] = all
  if (!first) return missingBuckets(asked, objects, index, context).map(one => bucketObstacle(one, index, context))[0]
  const { user, namespace, groups } = first.one
  const same = all.filter(({ one }) => one.user === user && one.namespace === namespace)
  const found = { key: `${user} ${namespace}`, requests: same.map(({ request }) => request), remedies: [] }
  if (user === undefined || user === DEFAULT_USER) return { ...found, reason: NO_USER }
  const unknown = unknownAccount(user, index, context.cluster)
  if (mistakeReasons(unknown).length > 0) return { ...found, reason: unknownNamesInWords(unknown) }
  const singles = same.map(({ one }) => singleRule(one, one.name !== ''))
  const held = () => grantsOf(user, groups, index).rules.map(({ effective }) => effective.rule)
  const target = { user, namespace, index }
  const remediesFor = (parts: readonly GrantedRule[], suffix = '') => {
    const escalation = parts.map(rule => dangerOf(rule, namespace, held, index, `User ${user}`)).find(Boolean)
    const danger = escalation ?? (parts.some(hasWildcard) ? 'do all that the wildcard matches' : undefined)
    const rules = joinRules(parts)
    const isStated = (one: PermissionChange) =>
      suffix !== '' &&
      subjectName(one.subject) === subjectName(subjectOf(user)) &&
      one.namespace === namespace &&
      uncoveredParts(toPolicyRule(one.rule), namespace, rules.map(toPolicyRule)).length === 0
    const what = listAnd(rules.map(permissionsInWords)) + suffix
    return remediesOf(rules, what, target, context).map(one => ({ ...one, danger, isStated }))
  }
  // The next object of the same kind usually has another name.
  const nameless = singles.map(({ resourceNames, ...rule }) => rule)
  const forAllNames = singles.some(one => one.resourceNames) ? remediesFor(nameless, ' with any name') : []
  return { ...found, remedies: [...remediesFor(singles), ...forAllNames] }
}

const hasWildcard = ({ resourceNames, ...lists }: GrantedRule): boolean =>
  Object.values(lists).some(items => items.some(item => item.includes('*')))

/** The webhook reads the annotations of all roles that are bound to the user by name. */
function bucketObstacle(
  { request, write, rule }: ReturnType<typeof missingBuckets>[number],
  index: RbacIndex,
  context: ExplainContext,
): Obstacle {
  const { user, namespace, resource, bucket } = write
  const found = { key: `${user} ${namespace} ${resource} ${bucket}`, requests: [request], remedies: [] }
  if (user === DEFAULT_USER) return { ...found, reason: NO_USER }
  const [target, what] = [{ user, namespace, index }, `bucket ${bucket} of ${resource}`]
  const inRoles = ownRoles(target).map(role => ({
    title: `Add ${what} to the annotation of ${role.title}`,
    edits: [{ object: role.object, changes: addBucket(role, write) }],
  }))
  const inNewRole = withNewRole([rule], what, target, context, { annotations: annotationFor(write) })
  return { ...found, remedies: [...inRoles, inNewRole] }
}

function remediesOf(rules: readonly GrantedRule[], what: string, target: Target, context: ExplainContext): Remedy[] {
  const inRoles = ownRoles(target).flatMap(role => {
    const appended = rules.map((rule): Change => ({ op: 'append', path: [...role.model.path, 'rules'], value: rule }))
    const widened = widenRules(rules, role).map((changes, i) => changes ?? appended.slice(i, i + 1))
    const variants = widened.some((changes, i) => changes[0] !== appended[i]) ? [widened.flat(), appended] : [appended]
    return variants.map(changes => ({
      title: `Add ${what} to ${role.title}`,
      edits: [{ object: role.object, changes }],
    }))
  })
  return [...inRoles, withNewRole(rules, what, target, context)]
}

/** The roles in the files that only this user has, and only in this namespace. */
function ownRoles({ user, namespace, index }: Target): IndexedRole[] {
  const isOwn = ({ model, namespace: place }: IndexedBinding) =>
    place === namespace &&
    model.subjects.every(
      one => (one.kind === 'ServiceAccount' ? accountOf(one, model) : one.kind === 'User' && one.name) === user,
    )
  const roles = new Set(index.boundUser(user).flatMap(({ binding }) => index.roleOf(binding).role ?? []))
  return [...roles].filter(role => {
    const { model } = role
    const isAggregated = model.kind === 'ClusterRole' && (model.aggregationRule ?? aggregatedInto(model)) !== undefined
    const isDefault = model.kind === 'ClusterRole' && isDefaultName(model.metadata.name)
    return !isAggregated && !isDefault && model.rules.length > 0 && index.bindingsOf(role).every(isOwn)
  })
}

const LISTS: readonly RuleList[] = ['verbs', 'resourceNames', 'resources', 'nonResourceURLs', 'apiGroups']

/** For each rule, the items to add to a rule of the role that differs in only one list. No rule of the role is used twice. */
function widenRules(rules: readonly GrantedRule[], { model }: IndexedRole): (Change[] | undefined)[] {
  const unused = new Set(model.rules)
  return rules.map(wanted => {
    for (const rule of unused) {
      const itemsOf = (list: RuleList) => wanted[list] ?? []
      const [list, ...others] = LISTS.filter(
        one => `${rule[one].toSorted()}|${rule[one].length}` !== `${itemsOf(one).toSorted()}|${itemsOf(one).length}`,
      )
      if (!list || others.length > 0 || list === 'apiGroups' || rule[list].length === 0 || itemsOf(list).length === 0)
        continue
      unused.delete(rule)
      return itemsOf(list).map((value): Change => ({ op: 'append', path: [...rule.path, list], value }))
    }
    return undefined
  })
}

function subjectOf(user: string): PermissionChange['subject'] {
  const account = serviceAccountOf(user)
  if (account) return { kind: 'ServiceAccount', name: account.name, namespace: account.namespace }
  return { ...{ apiGroup: RBAC_GROUP }, kind: 'User', name: user }
}

/** `metadata`: what the role has in addition to its name. */
function withNewRole(
  rules: readonly GrantedRule[],
  what: string,
  target: Target,
  context: ExplainContext,
  metadata = {},
): Remedy {
  const { user, namespace, index } = target
  const [kind, subject] = [namespace === '' ? 'ClusterRole' : 'Role', subjectOf(user)]
  const taken = new Set([...index.roles, ...index.bindings].map(({ model }) => model.metadata.name))
  for (const { model } of index.bindings) taken.add(model.roleRef.name)
  const [resource = ''] = rules.flatMap(rule => rule.resources ?? rule.nonResourceURLs ?? [])
  const name = freeName([subject.name, resource], one => taken.has(one))
  const header = (kind: string, more = {}): NewObject => ({
    apiVersion: `${RBAC_GROUP}/v1`,
    kind,
    metadata: { name, ...(namespace !== '' && { namespace }), ...more },
  })
  const values = [
    { ...header(kind, metadata), rules: [...rules] },
    { ...header(`${kind}Binding`), roleRef: { apiGroup: RBAC_GROUP, kind, name }, subjects: [subject] },
  ]
  const place = ['', FILES_NAMESPACE, subject.namespace].includes(namespace) ? '' : ` in ${namespace}`
  const title = `Grant ${what} to ${subjectName(subject)} (new ${kind}${place})`
  return { title, edits: [{ values, near: neighborsOf(target, context) }] }
}

/** The user's bindings and account, or else what is in the namespace. */
function neighborsOf({ user, namespace, index }: Target, { cluster }: ExplainContext): KubernetesObject[] {
  const account = serviceAccountOf(user)
  const own = index.boundUser(user).map(({ binding }) => binding)
  const accounts = index.serviceAccounts.filter(
    one => one.namespace === account?.namespace && one.model.metadata.name === account.name,
  )
  const isHere = (one: { namespace: string }) => one.namespace === namespace
  const around = [
    ...index.bindings.filter(isHere),
    ...cluster.workloadsIn(namespace),
    ...index.bindings,
    ...index.roles,
    ...cluster.workloads,
  ]
  return [...own.filter(isHere).slice(-1), ...own.slice(-1), ...accounts, ...around.slice(0, 1)].map(
    ({ object }) => object,
  )
}
