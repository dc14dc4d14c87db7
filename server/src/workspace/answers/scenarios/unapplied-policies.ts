/**
 * Checks a tick that rests on "No policy isolates shop/db". Target selection guesses what is installed together, and in which
 * namespace. If only such a guess keeps an enabled policy away from that end, the answer is "Allowed by these files".
 *
 * For example, "web -> db" puts the chart of db into the namespace default, where a policy for shop/db does not apply.
 */

import { type Participant, toPodsParticipant } from '../../../analyzers/contract/reads.ts'
import { canIsolate, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import type { Remedy } from '../../../api/explanation.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { mapTask, type Task } from '../../../base/task.ts'
import { isBuildError } from '../../../cluster/gap.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isPodsEnd } from '../../../request/line/connection.ts'
import { isChart, toReleaseOptions } from '../../charts/chart-target.ts'
import { describeGapAt } from '../../snapshot/gap-places.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'
import {
  ANYWHERE,
  canBeSameNamespace,
  findDeployedNamespace,
  listPolicyKinds,
} from '../../target-selection/contents.ts'
import type { JoinedTargets } from '../../target-selection/joined-targets.ts'
import { findMatchesInAnyNamespace } from '../../target-selection/participants.ts'
import { describeEnd, type EndPods, hasNoWorkloads, listNetworkPolicies } from '../../target-selection/policies.ts'
import { hasInWrittenNamespace } from '../../target-selection/query.ts'
import { inOtherNamespace } from '../../target-selection/releases.ts'
import { findBuildErrors } from '../../target-selection/relevance.ts'
import { readObjectName } from '../../targets/resource.ts'
import { isEnabled, type Target } from '../../targets/target.ts'
import { isAboutConnections, isAccessQuery, type QueryContext, readConnection } from '../context.ts'
import { listEnds } from '../ends.ts'
import { chooseShownRow } from '../evaluate-rows.ts'
import { type Condition, isDefinite, type Row } from '../rows.ts'
import { identifyTarget, varyRow } from './build.ts'
import { createRemedy, NAME_BOTH_ENDS, runTrials, toTrial } from './trials.ts'

/** An end of a connection, as the first row has it. */
interface PlacedEnd extends EndPods {
  participant: Participant
  direction: 'ingress' | 'egress'
  cluster: JoinedTargets
  /** True if neither the request, the options nor the files give its namespace. */
  isNamespaceGuessed: boolean
}

/** Adds a condition to `rows` if they give a tick, and the files have a policy for an end that nothing in `allRows` isolates. */
export function* withUnappliedPolicies<T>(
  context: QueryContext<T>,
  rows: readonly Row<T>[],
  allRows: readonly Row<T>[],
): Task<readonly Row<T>[]> {
  const { selection, query } = context
  if (!isAboutConnections(query) || selection.isEmpty || selection.selected.length > 0) return rows
  const openEnds = isAccessQuery(query) ? listOpenEnds(context, rows, allRows) : listOpenWorkloads(context, rows)
  const condition = openEnds.length > 0 ? yield* findCondition(openEnds, context) : undefined
  return condition ? rows.map(row => ({ ...row, conditions: [condition] })) : rows
}

function listOpenEnds<T>(context: QueryContext<T>, rows: readonly Row<T>[], allRows: readonly Row<T>[]): PlacedEnd[] {
  const { query } = context
  const [first] = rows as [Row<T>]
  if (query.type !== 'connection' || query.isFinal(first.value)) return []
  if (!rows.every(row => isDefinite(row) && query.isAllowed(row.value))) return []
  const hosts = readConnection(query, first.value)?.hosts ?? []
  const { from, to } = query.request
  return [['ingress', to] as const, ['egress', from] as const]
    .flatMap(([direction, end]) => (isPodsEnd(end) ? placeEnd(toPodsParticipant(end), direction, first, context) : []))
    .filter(({ participant }) => !hosts.includes(participant.name ?? ''))
    .filter(end => !allRows.some(row => isIsolatedIn(row, end, context)))
}

/** Lists the workloads of a list that no policy of its row isolates, once for each such direction. */
function listOpenWorkloads<T>(context: QueryContext<T>, rows: readonly Row<T>[]): PlacedEnd[] {
  if (!rows.every(isDefinite) || context.scenarios.size > 0) return []
  const shown = chooseShownRow(rows, context)
  const { targets } = shown.cluster
  const policies = Map.groupBy(targets.flatMap(listNetworkPolicies), policy => readObjectName(policy).namespace)
  const isIsolated = ({ namespaces, direction, labels }: PlacedEnd) =>
    namespaces.some(name => policies.get(name)?.some(policy => canIsolate(policy, direction, labels)))
  return listEnds(context.query, targets)
    .filter(({ name }) => name !== undefined)
    .flatMap(end => (['ingress', 'egress'] as const).map(direction => placeEnd(end, direction, shown, context)))
    .filter(end => !isIsolated(end))
}

/** Describes the policy that is most likely meant for one of the ends, or else a chart whose policies fail to render. */
function* findCondition<T>(ends: readonly PlacedEnd[], context: QueryContext<T>): Task<Condition | undefined> {
  const targets = yield* listUnplacedTargets(context)
  const policies = targets
    .flatMap(target => listNetworkPolicies(target).map(policy => ({ target, policy })))
    .toSorted((a, b) => Number(requiresLabel(b.policy)) - Number(requiresLabel(a.policy)))
  const guessedEnds = ends.filter(({ isNamespaceGuessed }) => isNamespaceGuessed)
  for (const { target, policy } of policies) {
    // A list has thousands of ends, and most policies name their namespace.
    for (const end of findDeployedNamespace(policy, target) === ANYWHERE ? ends : guessedEnds)
      if (isUnapplied(policy, target, end, context) && !(yield* isIsolatedWhenTried(target, end, context)))
        return describePolicy(policy, target, end, context)
    yield
  }
  for (const target of targets) {
    const condition = describeFailedPolicies(target, context.snapshot)
    for (const end of condition ? ends : []) if (!(yield* isIsolatedWhenTried(target, end, context))) return condition
  }
  return undefined
}

function placeEnd<T>(
  participant: Participant,
  direction: PlacedEnd['direction'],
  { cluster }: Row<T>,
  { query, options }: QueryContext<T>,
): PlacedEnd {
  const pods = describeEnd(participant, cluster.targets)
  const { namespace } = participant
  // Answers and the editor's lists write default/db for a chart without a namespace, and users copy that.
  const isUnnamed = (target: Target) =>
    namespace === undefined || (namespace === 'default' && isChart(target) && !query.isObserved)
  const isNamespaceGuessed =
    options.namespace === undefined &&
    pods.targets.some(target => isUnnamed(target) && !hasInWrittenNamespace(target, participant))
  return { ...pods, participant, direction, cluster, isNamespaceGuessed }
}

const isIsolatedIn = <T>({ values }: Pick<Row<T>, 'values'>, { direction }: PlacedEnd, { query }: QueryContext<T>) =>
  values.some(value => readConnection(query, value)?.defaultAllow.includes(direction) === false)

/** Whether rule 4 has tried a target, and it then isolated the end. The answer already accounts for such a target. */
function* isIsolatedWhenTried<T>(target: Target, end: PlacedEnd, context: QueryContext<T>): Task<boolean> {
  const trials = listCopies(target, context.selection.notIncluded).map(copy =>
    toTrial({ type: 'not installed', scenario: varyRow(context, end, { type: 'add', added: identifyTarget(copy) }) }),
  )
  return (yield* runTrials(context, [], trials)).tried.some(result => isIsolatedIn(result, end, context))
}

/** Lists all enabled targets. A chart only has its policies, and is in a namespace that the query does not name. */
function* listUnplacedTargets<T>({ snapshot, selection, query, options }: QueryContext<T>) {
  const { built, charts } = yield* snapshot.targets()
  const releases = yield* mapTask(charts, chart =>
    chart.deploy({
      ...inOtherNamespace(chart, query.participants, toReleaseOptions(options)),
      release: selection.releases.find(({ path }) => path === chart.path)?.release,
      onlyKinds: listPolicyKinds('network-policy'),
    }),
  )
  return [...built.filter(isEnabled), ...releases]
}

/** Lists those of `targets` that are built from the same folder as `target`, such as the releases of one chart. */
const listCopies = (target: Target, targets: readonly Target[]): Target[] =>
  targets.filter(({ path }) => path === target.path)

function describePolicy<T>(
  policy: KubernetesObject,
  target: Target,
  end: PlacedEnd,
  context: QueryContext<T>,
): Condition {
  const namespace = findDeployedNamespace(policy, target)
  const name = [namespace, readObjectName(policy).name].filter(Boolean).join('/')
  return {
    reason: `${policy.kind} ${name} in ${titleOfTarget(context.snapshot.nameOf(target.path))}`,
    remedy: chooseRemedy(namespace, end, listCopies(target, context.selection.releases), context.snapshot),
    keepsVerdict: true,
  }
}

/**
 * Whether only a guess keeps a policy away from an end. Most policies are for the pods of their own target, so something must link
 * the policy to the end.
 */
function isUnapplied<T>(policy: KubernetesObject, target: Target, end: PlacedEnd, context: QueryContext<T>): boolean {
  if (!canIsolate(policy, end.direction, end.labels) || wasEvaluatedAtEnd(policy, target, end, context)) return false

  const isTargetForEnd = listCopies(target, end.targets).length > 0 || hasNoWorkloads(target)
  if (findDeployedNamespace(policy, target) !== ANYWHERE)
    return end.isNamespaceGuessed && (requiresLabel(policy) || isTargetForEnd)
  if (requiresLabel(policy) && end.labels.length > 0) return true
  if (end.targets.length > 0) return isTargetForEnd
  // The chart of a missing end can be in the wrong namespace, or have a template that fails.
  return listCopies(target, context.selection.releases).some(
    release => findMatchesInAnyNamespace(end.participant, release).length > 0 || release.gaps.some(isBuildError),
  )
}

/** Whether the files or the row put a policy into the namespace of an end. */
function wasEvaluatedAtEnd<T>(policy: KubernetesObject, target: Target, end: PlacedEnd, context: QueryContext<T>) {
  const isAtEnd = (namespace: string) => end.namespaces.some(candidate => canBeSameNamespace(candidate, namespace))
  const writtenNamespace = findDeployedNamespace(policy, target)
  if (writtenNamespace !== ANYWHERE) return isAtEnd(writtenNamespace)
  return listCopies(target, end.cluster.targets)
    .flatMap(placed => (isChart(placed) ? placed.namespace : context.namespacesFor(end.cluster)))
    .some(isAtEnd)
}

const REPLACE_DEFAULT =
  'replace default with the real namespace. If it is default, add "namespace: default" to .whichrule.yaml'

/** Advises naming the namespaces or fixing a template. It never advises --target, because that option only disables this check. */
function chooseRemedy(
  policyNamespace: string,
  end: PlacedEnd,
  releasesWithPolicy: readonly Target[],
  snapshot: Snapshot,
): Remedy {
  if (policyNamespace !== ANYWHERE)
    return createRemedy('name-namespaces', end.participant.namespace === undefined ? NAME_BOTH_ENDS : REPLACE_DEFAULT)
  const failure = releasesWithPolicy.flatMap(({ gaps }) => gaps).find(isBuildError)
  if (failure && end.targets.length === 0)
    return createRemedy('repair-template', `fix ${describeGapAt(failure, snapshot)}`)
  if (releasesWithPolicy.length > 0 && end.targets.length === 0)
    return createRemedy('name-namespaces', 'list your charts under "targets" in .whichrule.yaml, with their namespaces')
  return createRemedy('name-namespaces', "write the name of that policy's namespace in its metadata.namespace")
}

/** The policies of a chart without workloads can only be meant for other targets, also those that fail to render. */
function describeFailedPolicies(target: Target, snapshot: Snapshot): Condition | undefined {
  if (!isChart(target) || !hasNoWorkloads(target)) return undefined
  const [failure] = findBuildErrors({ analyzer: 'network-policy', participants: [] }, target)
  const remedy = createRemedy(
    'repair-template',
    "fix the template, or add the value that it needs to the chart's values.yaml",
  )
  const reason = failure && describeGapAt(failure, snapshot)
  return reason === undefined ? undefined : { reason, unread: reason, remedy, keepsVerdict: true }
}
