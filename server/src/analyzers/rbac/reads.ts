/**
 * Determines which objects and gaps (sources that could not be read) can affect a permission query. These prefilters
 * run before objects are validated and joined into a cluster, so they err on the side of inclusion. The evaluator makes
 * the final decision.
 */

import { isAdminRequest } from '../../api/admin-request.ts'
import { memoize } from '../../base/memoize.ts'
import { canScopeHold, type Gap } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { canBecomeText, hasPlaceholder } from '../../yaml/placeholder.ts'
import { listMappings, listScalarTexts } from '../../yaml/walk.ts'
import { type GapQuestion, isNamedParticipant, type Participant, type Reads, readLabelKeys } from '../contract/reads.ts'
import { findPossibleEscalations, matchEscalationTable } from './analysis/escalation/escalations.ts'
import { type AnyBinding, isBindingModel, isRoleModel, type PolicyRule } from './model/model.ts'
import { CLUSTER_SCOPED, RBAC_KINDS } from './model/names.ts'
import { readRbac } from './model/read.ts'

export const ROLES_AND_BINDINGS: readonly string[] = RBAC_KINDS

export const rbacReads: Reads = {
  kinds: RBAC_KINDS,
  isReadIfNamed: ({ kind }) => kind === 'ServiceAccount',
  findDecidingGaps: (gaps, question) => gaps.filter(gap => canGrant(gap, question)),
}

/**
 * Checks whether a source that could not be read, such as a remote chart, may contain a binding for the queried users,
 * groups or service accounts. As a heuristic, such a chart only binds accounts of its own namespace, anyone within that
 * namespace, and the subjects or accounts that its values name.
 */
function canGrant({ scope, object }: Gap, { participants, request }: GapQuestion): boolean {
  const queriedNamespace =
    request && 'verb' in request
      ? request.namespace
      : participants.find(participant => !isNamedParticipant(participant))?.namespace
  const isInAnyNamespace = request === undefined && !participants.some(({ isClusterWide }) => isClusterWide)
  // Without cluster-scoped objects, the source can only grant access within its own namespaces.
  if (!canScopeHold(scope, { kinds: CLUSTER_SCOPED }) && !isAdminRequest(request))
    return queriedNamespace ? canScopeHold(scope, { namespaces: [queriedNamespace] }) : isInAnyNamespace
  const identities = participants.filter(isNamedParticipant)
  // A query for all holders of a permission may include the gap's accounts.
  if (request === undefined && identities.length === 0) return true
  if (scope.accounts)
    return identities.some(({ type, name = '' }) => type === 'account' && scope.accounts?.includes(name))
  if (scope.namespaces.type === 'all') return true
  const namespaces = [queriedNamespace, ...identities.map(({ namespace }) => namespace)].flatMap(
    namespace => namespace || [],
  )
  return canScopeHold(scope, { namespaces }) || identities.some(identity => isNamedInValues(identity, object))
}

/** The values are not rendered, so this is only a search in their keys and strings, which can contain YAML. */
function isNamedInValues({ name = '', namespace = '' }: Participant, installer: KubernetesObject | undefined): boolean {
  const text = listScalarTexts(installer?.root).join('\n')
  const words = splitWords(text)
  if (words.includes('subjects') && text.split(/[\s"',[\]{}]+/).includes(name)) return true
  if (!words.includes(name) || !words.includes(namespace)) return false
  const isBelowKey = (wanted: string, key: RegExp) =>
    words.some((word, i) => word === wanted && words.slice(Math.max(i - 3, 0), i).some(before => key.test(before))) ||
    listWordsBelow(key, installer).includes(wanted)
  // A name next to a single namespace usually refers to another kind of object, such as a Gateway.
  const isNameRepeated = name !== namespace || words.indexOf(name) < words.lastIndexOf(name)
  return isBelowKey(name, ACCOUNT_KEY) || (isBelowKey(namespace, NAMESPACES_KEY) && isNameRepeated)
}

const ACCOUNT_KEY = /[Aa]ccount|ACCOUNT|^sa(?:$|[A-Z_])|[a-z]S[Aa]$/

/** The namespaces in which a chart works, and so creates roles and bindings, as in "jobNamespaces". */
const NAMESPACES_KEY = /namespaces$/i

/** Also splits "shop/web", but no URL or path of an image. */
const splitWords = (text: string): string[] =>
  text.split(/[\s"',:[\]{}]+/).flatMap(word => (/^[\w-]+\/[\w.-]+$/.test(word) ? word.split('/') : word))

const listWordsBelow = (key: RegExp, installer: KubernetesObject | undefined): string[] =>
  listMappings(installer?.root)
    .flatMap(({ entries }) => entries)
    .filter(entry => listScalarTexts(entry.key).some(text => key.test(text)))
    .flatMap(({ value }) => listScalarTexts(value).flatMap(splitWords))

/** Tests whether an object is a role with one of these names, or one that such a role aggregates. */
export function createRoleTest(
  roleNames: readonly string[],
  aggregatingRoles: readonly KubernetesObject[],
): (object: KubernetesObject) => boolean {
  const names = new Set(roleNames)
  const aggregationLabels = aggregationLabelsOf(names, aggregatingRoles)
  const mayMatchRoleName = memoize((name: string) =>
    [...names].some(roleName => canBecomeText(name, roleName) || canBecomeText(roleName, name)),
  )
  return object =>
    isRole(object) &&
    (mayMatchRoleName(object.memo(readName)) || readLabelKeys(object).some(key => aggregationLabels.has(key)))
}

/** Whether a user's bindings and their roles may give a step to cluster-admin. A role that is not among them may. */
export function mayGrantAdminStep(objects: readonly KubernetesObject[]): boolean {
  const models = objects.filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind)).map(object => readRbac(object))
  const roles = models.filter(isRoleModel)
  const lacksRole = ({ roleRef }: AnyBinding) => !roles.some(({ metadata }) => metadata.name === roleRef.name)
  const isStep = (rule: PolicyRule) =>
    rule.incomplete ||
    matchEscalationTable(rule).some(({ escalation }) => escalation.step) ||
    findPossibleEscalations(rule, '').some(({ step }) => step)
  return (
    objects.some(isAggregatedRole) ||
    models.filter(isBindingModel).some(lacksRole) ||
    roles.some(({ rules }) => rules.some(isStep))
  )
}

const isRole = ({ kind = '' }: KubernetesObject): boolean =>
  kind === 'Role' || kind === 'ClusterRole' || hasPlaceholder(kind)

export const readRoleName = ({ root, path }: KubernetesObject): string =>
  createReader(root, path).struct('roleRef')?.text('name') ?? ''

/** The label keys by which these roles collect other ClusterRoles. Kubernetes defines admin, edit and view in this way. */
function aggregationLabelsOf(
  roleNames: ReadonlySet<string>,
  aggregatingRoles: readonly KubernetesObject[],
): Set<string> {
  const builtInNames = ['admin', 'edit', 'view']
  const builtInLabels = builtInNames.some(name => roleNames.has(name))
    ? builtInNames.map(name => `rbac.authorization.k8s.io/aggregate-to-${name}`)
    : []
  const keys = new Set(builtInLabels)
  // Aggregation is transitive, so iterate to a fixed point.
  for (let count = -1; count < keys.size;) {
    count = keys.size
    const reachedRoles = aggregatingRoles.filter(
      role => roleNames.has(role.memo(readName)) || readLabelKeys(role).some(key => keys.has(key)),
    )
    for (const key of reachedRoles.flatMap(selectedLabelKeys)) keys.add(key)
  }
  return keys
}

export const isAggregatedRole = (object: KubernetesObject): boolean =>
  object.kind === 'ClusterRole' && selectedLabelKeys(object).length > 0

const selectedLabelKeys = ({ root, path }: KubernetesObject): string[] =>
  (createReader(root, path).struct('aggregationRule')?.structs('clusterRoleSelectors') ?? []).flatMap(selector => [
    ...selector.textMap('matchLabels').keys(),
    ...selector.structs('matchExpressions').map(item => item.text('key')),
  ])

const readName = ({ root, path }: KubernetesObject): string =>
  createReader(root, path).struct('metadata')?.text('name') ?? ''
