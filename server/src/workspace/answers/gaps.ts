/**
 * Makes an answer uncertain if missing information could change it. That is a source that could not be read (a gap), or
 * a patch whose effect is unknown.
 */

import type { AnalyzerId } from '../../analyzers/contract/explanation.ts'
import { isAdminRequest } from '../../api/admin-request.ts'
import type { Remedy } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { formatQuantity } from '../../base/wording.ts'
import { canScopeHold, destinationOf, type Gap, listUnknownValues, mayAddObjects } from '../../cluster/gap.ts'
import { isWorkload } from '../../cluster/pod-places.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { describeUnlisted, listUnlistedKinds } from '../files/unlisted.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { TargetSelection } from '../target-selection/clusters.ts'
import { listPolicyKinds, READS } from '../target-selection/contents.ts'
import type { JoinedTargets } from '../target-selection/joined-targets.ts'
import { definesParticipant } from '../target-selection/query.ts'
import { findBuildErrors } from '../target-selection/relevance.ts'
import { findMissing } from '../target-selection/rendered-charts.ts'
import { readObjectName } from '../targets/resource.ts'
import type { Target } from '../targets/target.ts'
import { isAboutConnections, isFinalValue, readConnection, type SnapshotQuery, toSelectionQuery } from './context.ts'
import { findOriginObjects } from './origins.ts'
import { findRelevantGaps, mayAffectParticipants, type QueryWithOutcome } from './relevant-gaps.ts'
import { type Condition, isDefinite, type Row } from './rows.ts'
import { describeUnreadSources, distinctGaps } from './unread-sources.ts'

const LIMIT_TARGETS: Remedy = {
  id: 'configure-targets',
  text: `To get a definite answer, list what you install under "targets" in ${CONFIG_FILE}`,
}

const listChangedObjects = memoizeByObject(({ sources }: JoinedTargets) =>
  [...sources.keys()].filter(object => object.changedBy !== undefined),
)

/** Finds the objects that the query reads, and that have changes which the build could not compute (`changedBy`). */
function findUncertainObjects(cluster: JoinedTargets, query: QueryWithOutcome): KubernetesObject[] {
  const changedObjects = listChangedObjects(cluster)
  if (changedObjects.length === 0) return []
  const { kinds = [], isReadIfNamed } = READS[query.analyzer] ?? {}
  const mayBeParticipant = createParticipantTest(cluster, query)
  const isAlwaysRead = (object: KubernetesObject) =>
    kinds.includes(object.kind ?? '') && !isUnrelatedNamespace(object, query)
  return changedObjects.filter(object => isAlwaysRead(object) || (isReadIfNamed?.(object) && mayBeParticipant(object)))
}

/** Returns a predicate for the objects that a query may refer to: by their name, or as the pods of a Service. */
function createParticipantTest(cluster: JoinedTargets, { participants }: QueryWithOutcome) {
  const serviceNamespaces = participants
    .flatMap(({ type, name }) => (type === 'pods' ? findServicesWithUnknownPods(name, cluster) : []))
    .map(service => readObjectName(service).namespace)
  return (object: KubernetesObject): boolean => {
    if (participants.length === 0) return true
    const { name, namespace } = readObjectName(object)
    if (participants.some(participant => participant.name?.includes(name))) return true
    return object.kind !== 'Service' && serviceNamespaces.includes(namespace)
  }
}

/** A Service's pods can have any name. If a workload has the Service's name, it is assumed to provide the pods. */
function findServicesWithUnknownPods(name: string | undefined, { sources }: JoinedTargets): KubernetesObject[] {
  const objects = [...sources.keys()].filter(object => readObjectName(object).name === name)
  return objects.some(isWorkload) ? [] : objects.filter(({ kind }) => kind === 'Service')
}

const isUnrelatedNamespace = (object: KubernetesObject, { request, participants }: QueryWithOutcome): boolean =>
  object.kind === 'Namespace' &&
  request !== undefined &&
  participants.every(({ namespace }) => namespace && namespace !== readObjectName(object).name)

/**
 * Returns the "depends on" conditions for missing information that can affect a row: sources that could not be read
 * (gaps), and objects that were changed in an unknown way, as by an unsupported patch.
 */
export function findGapConditions<T>(
  { cluster, value, values }: Omit<Row<T>, 'name'>,
  { failed, isComplete, unsearched }: TargetSelection,
  gapQuery: SnapshotQuery<T>,
  snapshot: Snapshot,
): Condition[] {
  if (!isComplete) return [{ reason: 'further combinations of targets (too many to try)', remedy: LIMIT_TARGETS }]
  const query = withOutcome(gapQuery, value)
  const uncertainObjects = findUncertainObjects(cluster, query).filter(object => canApplyTo(object, query.request))
  const listDecidingObjects = () => values.flatMap(gapQuery.decidingObjects)
  // Additional objects cannot change a final answer, such as "allowed" in RBAC, but an unknown change to a deciding
  // object can.
  if (isFinalValue(gapQuery, value)) {
    const conditions = describeUnreadSources(uncertainObjects.length > 0 ? listDecidingObjects() : [], [], [], snapshot)
    return conditions.map(condition => ({ ...condition, keepsVerdict: true }))
  }
  const uncovered = withoutCoveredPolicies(uncertainObjects, cluster, query.analyzer, listDecidingObjects)
  const [condition] = [
    ...describeUnknowns(cluster, uncovered, query, snapshot),
    ...describeFailedTargets(failed, cluster, query, snapshot),
    ...(unsearched && query.connection?.allowed === true ? [{ reason: 'a chart that was not searched' }] : []),
  ]
  return condition ? [withLeaning(condition, cluster, query)] : []
}

function withOutcome<T>(query: SnapshotQuery<T>, value: T): QueryWithOutcome {
  const { analyzer, participants, request } = toSelectionQuery(query)
  const connection = readConnection(query, value)
  // The other end of a listed connection can be anywhere.
  const ends = query.type === 'list' && isAboutConnections(query) ? [] : participants
  const participantsInCluster = ends.filter(({ name }) => !connection?.hosts?.includes(name ?? ''))
  return { analyzer, participants: participantsInCluster, request, connection }
}

/** Finds the gaps that are assumed to be empty, and that could change a row if they are not. */
export function findAssumedGaps<T>({ cluster, value }: Row<T>, query: SnapshotQuery<T>): Gap[] {
  if (isFinalValue(query, value)) return []
  const gaps = findRelevantGaps(
    cluster.targets,
    listPolicyKinds(query.analyzer.id),
    withOutcome(query, value),
    () => true,
  )
  return gaps.filter(({ isAssumedEmpty }) => isAssumedEmpty)
}

/** Returns the assumption of a definite RBAC denial: a chart or repository binds no account of another namespace. */
export function describeIgnoredGaps<T>(rows: readonly Row<T>[], query: SnapshotQuery<T>): string[] {
  if (query.analyzer.id !== 'rbac' || query.isObserved || !rows.every(isDefinite)) return []
  // Such a path may lead into an unread source, so nothing is assumed about that.
  const isPossiblePath = (value: T) =>
    query.type === 'api' && query.followsAccounts === true && query.verdictWordOf(value) === 'depends'
  const ignoredGaps = rows
    .filter(({ value }) => !isFinalValue(query, value) && !isPossiblePath(value))
    .flatMap(({ cluster }) => cluster.targets.flatMap(({ gaps }) => gaps))
    .filter(mayAddObjects)
    .filter(({ scope }) => !scope.accounts && canScopeHold(scope, { kinds: ['ClusterRoleBinding'] }))
  const count = distinctGaps(ignoredGaps).length
  return count > 0 ? [`no grant from ${formatQuantity(count, 'unread source')} in other namespaces`] : []
}

/** Formats an unknown that a pasted denial makes irrelevant. */
export const formatUnchecked = ({ reason }: Condition): string => `Not checked: ${reason}`

/**
 * Marks a gap's condition if the files still give a verdict. They do not after a limit, or for an account that only the
 * gap can define: a chart usually binds its own accounts, so "no binding grants it" would mostly be wrong.
 */
function withLeaning(condition: Condition, { targets }: JoinedTargets, { participants }: QueryWithOutcome): Condition {
  if (condition.holdsIf !== undefined || condition.gaps?.some(({ cause }) => cause.type === 'limit')) return condition
  // Every namespace has the account "default".
  const accounts = participants.filter(({ type, name }) => type === 'account' && name !== 'default')
  const areDefined = accounts.every(account => targets.some(target => definesParticipant(target, account)))
  return areDefined ? { ...condition, keepsVerdict: true } : { ...condition, note: 'no file defines this account' }
}

/** Rule 6: an account or pod that the row lacks can be in a target that failed to build, and so can its policies. */
function describeFailedTargets(
  failed: readonly Target[],
  { targets }: JoinedTargets,
  query: QueryWithOutcome,
  snapshot: Snapshot,
): Condition[] {
  if (failed.length === 0 || !findMissing(query.participants, targets).some(({ name }) => name !== undefined)) return []
  const gaps = failed.flatMap(target => findBuildErrors(query, target))
  return describeUnreadSources([], gaps, query.participants, snapshot)
}

/**
 * Removes the non-deciding policies that are only uncertain because some of their chart's values are unknown. The gap
 * for those values can contain any policy in that namespace, so it already covers them. Without this filter,
 * downloading a chart would make an answer less certain.
 */
function withoutCoveredPolicies(
  uncertainObjects: readonly KubernetesObject[],
  cluster: JoinedTargets,
  analyzer: AnalyzerId,
  listDecidingObjects: () => readonly KubernetesObject[],
): readonly KubernetesObject[] {
  if (uncertainObjects.length === 0) return uncertainObjects
  const gaps = cluster.targets.flatMap(target => target.gaps).filter(mayAddObjects)
  const decidingObjects = findOriginObjects(listDecidingObjects(), cluster)
  const isCovered = (object: KubernetesObject) => {
    const { namespace } = readObjectName(object)
    const isInGap = (gap: Gap) =>
      listUnknownValues([gap]).includes(object.changedBy ?? '') && destinationOf(gap) === namespace
    return (
      listPolicyKinds(analyzer).includes(object.kind ?? '') && !decidingObjects.includes(object) && gaps.some(isInGap)
    )
  }
  return uncertainObjects.filter(object => !isCovered(object))
}

/**
 * Summarizes a cluster's unreadable sources (gaps) and objects with unknown changes in at most one "depends on"
 * condition.
 */
function describeUnknowns(
  { targets }: JoinedTargets,
  uncertainObjects: readonly KubernetesObject[],
  query: QueryWithOutcome,
  snapshot: Snapshot,
): Condition[] {
  const gaps = findRelevantGaps(targets, listPolicyKinds(query.analyzer), query)
  const unlistedKinds = listUnlistedKinds(gaps)
  // Use a specific message if the only unknowns are kinds that the user may not list in a running cluster.
  if (uncertainObjects.length === 0 && gaps.length > 0 && unlistedKinds.length === gaps.length)
    return [describeUnlisted(unlistedKinds)]
  // `changedBy` can name missing Helm values, such as a Secret in `valuesFrom`. These already count as a gap, so such an
  // object is only named if no gap is relevant to the query, and the object itself may be.
  const missingValues = new Set(targets.flatMap(target => listUnknownValues(target.gaps)))
  const relevantObjects = uncertainObjects.filter(
    object =>
      !missingValues.has(object.changedBy ?? '') ||
      (gaps.length === 0 && mayAffectParticipants(object, targets, query)),
  )
  return describeUnreadSources(relevantObjects, gaps, query.participants, snapshot)
}

/**
 * Returns false for a Role or RoleBinding if the request has no namespace, because no change can make them apply to it.
 */
const canApplyTo = ({ kind }: KubernetesObject, request: Request | undefined): boolean =>
  isAdminRequest(request) ||
  !(request && 'verb' in request && !request.namespace && (kind === 'Role' || kind === 'RoleBinding'))
