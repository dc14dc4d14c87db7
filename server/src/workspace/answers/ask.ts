/**
 * Evaluates a query against a snapshot: in each selected cluster, and for each namespace that the files can be applied
 * to. Gaps (sources that could not be read) and rejected objects are added to the result.
 */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import { emptyProvenance } from '../../api/answer-notes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { AnswerProvenance } from '../../api/target.ts'
import { once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { capitalize } from '../../base/wording.ts'
import { canBeDownloaded, canScopeHold, type Gap } from '../../cluster/gap.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { type Snapshot, snapshotForTarget } from '../snapshot.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { selectTargets, type TargetSelection } from '../target-selection/clusters.ts'
import { listPolicyKinds } from '../target-selection/contents.ts'
import { findPartsWithParticipant } from '../target-selection/missing-account.ts'
import { createBindingTest } from '../target-selection/relevance.ts'
import { groupValuesByTarget, type NamedValue } from './alternatives.ts'
import { describeAuditMode } from './audit-mode.ts'
import type { ComparedAnswer, Condition } from './compare.ts'
import { createQueryContext, type QueryContext, type SnapshotQuery } from './context.ts'
import { findGapConditions } from './gaps.ts'
import { describeCutSearches, describeLeftOut, describeRejectedBuilds, describeToggles, type Outcome } from './notes.ts'
import { describeTargets, describeUnreadToolFiles } from './provenance.ts'
import { WITH_CONDITIONS, withoutConditions } from './template-conditions.ts'

export interface SnapshotAnswer<T> extends ComparedAnswer<T> {
  /** The conditions within the shown cluster, without the condition that distinguishes it from other clusters. */
  shownConditions: readonly Condition[]
  /** Lists the results by alternative target. Empty if the alternatives agree, or if their names would be ambiguous. */
  byName(): NamedValue<T>[]
  provenance(): Task<AnswerProvenance>
  /** True if no target is relevant to the query, so the value is not a verdict. */
  hasNoTarget: boolean
  /** All gaps in the evaluated clusters that can contain one of the analyzer's policy kinds. */
  gaps: readonly Gap[]
  /** An object that kube-apiserver rejects, and the result if it were accepted. */
  rejected?: { object: KubernetesObject; value: T; isSame?: boolean } | undefined
}

/**
 * Answers a query from all files. Evaluates each relevant cluster, such as the dev and the prod overlay, and adds the
 * conditions that make the answer "depends": clusters that disagree, branches of unrendered templates, and gaps
 * (sources that could not be read). The provenance is computed lazily, because it needs further evaluations.
 */
export function* askSnapshot<T>(
  baseSnapshot: Snapshot,
  query: SnapshotQuery<T>,
  options: ExplainOptions,
): Task<SnapshotAnswer<T>> {
  const snapshot = snapshotForTarget(baseSnapshot, options)
  const { selection, context } = yield* prepareQuery(snapshot, query, options)
  const evaluatedClusters = yield* selectClusters(context, selection)
  const answer = yield* context.ask(evaluatedClusters)
  const gapsByCluster = findGapConditions({ ...selection, clusters: evaluatedClusters }, answer, query)
  const answersWithGaps = answer.byCluster.map((clusterAnswer, i) => ({
    ...clusterAnswer,
    conditions: [...clusterAnswer.conditions, ...(gapsByCluster[i] ?? [])],
  }))
  const byName = once(() =>
    groupValuesByTarget(snapshot, evaluatedClusters, { ...answer, byCluster: answersWithGaps }, query),
  )
  // One gap is enough to make the answer "depends". Prefer a gap of the shown cluster.
  const namedGaps = [gapsByCluster[answer.shownIndex] ?? [], ...gapsByCluster].flat().slice(0, 1)
  const templateConditions = yield* findTemplateConditions(context, evaluatedClusters, answer)
  const allGaps = evaluatedClusters.flatMap(({ targets }) => targets.flatMap(target => target.gaps))
  const hasNoVerdict = selection.isEmpty && !query.isFinal?.(answer.value)
  const shownCluster = evaluatedClusters[answer.shownIndex] as ChosenCluster
  const outcome = { selection, evaluatedClusters, shownCluster, answer, gapsByCluster, namedGaps, byName }
  return {
    ...answer,
    conditions: [...answer.conditions, ...templateConditions, ...namedGaps],
    shownConditions: [...(answersWithGaps[answer.shownIndex]?.conditions ?? []), ...templateConditions],
    rejected: yield* findRejectedPolicy(context, evaluatedClusters, answer),
    hasNoTarget: selection.isEmpty,
    gaps: allGaps.filter(({ scope }) => canScopeHold(scope, { kinds: listPolicyKinds(query.analyzer.id) })),
    byName,
    *provenance() {
      const baseProvenance = hasNoVerdict
        ? describeAbsence(context, shownCluster, allGaps)
        : yield* describeProvenance(context, outcome, options)
      return {
        ...baseProvenance,
        notes: [...baseProvenance.notes, ...(yield* describeCutSearches(context, shownCluster, options))],
      }
    },
  }
}

/** Runs target selection for a query, and creates the context for evaluating it. */
export function* prepareQuery<T>(snapshot: Snapshot, query: SnapshotQuery<T>, options: ExplainOptions) {
  const selection = yield* selectTargets(snapshot, { ...query, analyzer: query.analyzer.id }, options)
  return { selection, context: createQueryContext(snapshot, query, options) }
}

/**
 * Picks the clusters to evaluate. For an observed request, such as a pasted 403, keeps only the clusters that agree
 * with the observation. If none agrees, falls back to clusters in which an omitted target explains the denial, and then
 * to all selected clusters.
 */
export function* selectClusters<T>(
  { query, ask }: QueryContext<T>,
  selection: TargetSelection,
): Task<readonly ChosenCluster[]> {
  const { isObserved: matchesObservation, verdictWordOf: formatVerdict } = query
  if (!matchesObservation) return selection.clusters
  const keepAgreeing = function* (clusters: readonly ChosenCluster[], agrees: (value: T) => boolean) {
    const answers = clusters.length > 0 ? (yield* ask(clusters)).byCluster : []
    return clusters.filter((_, i) => answers[i]?.values.some(agrees))
  }
  const agreeingClusters = yield* keepAgreeing(selection.clusters, matchesObservation)
  if (agreeingClusters.length > 0) return agreeingClusters
  const fallbacks = yield* keepAgreeing(yield* selection.fallbacks(), value => formatVerdict?.(value) === 'denied')
  return fallbacks.length > 0 ? fallbacks : selection.clusters
}

/**
 * Builds the notes for a query that no chart, overlay or folder is relevant to, for example because its service account
 * is only in a disabled file. Unread files get a note only for a list of permissions or connections, because the answer
 * to a request already names them in its reason.
 */
function describeAbsence<T>(
  { snapshot, query }: QueryContext<T>,
  { targets }: ChosenCluster,
  gaps: readonly Gap[],
): AnswerProvenance {
  const disabledPaths = query.participants.flatMap(participant =>
    targets.flatMap(target => findPartsWithParticipant(target, participant)),
  )
  const disabledNames = formatShortList([...new Set(disabledPaths.map(snapshot.nameOf))], unquoted)
  const notes = [
    ...(query.request ? [] : describeUnreadToolFiles(snapshot)),
    ...(disabledPaths.length > 0 ? [`Only what is disabled has it: ${disabledNames}`] : []),
  ]
  return { ...emptyProvenance(), notes, ...(gaps.some(canBeDownloaded) && { needsDownload: true }) }
}

interface OutcomeWithGaps<T> extends Outcome<T> {
  gapsByCluster: readonly Condition[][]
  namedGaps: readonly Condition[]
  byName(): NamedValue<T>[]
}

/**
 * Builds the lines that accompany a verdict: the evaluated targets, the assumptions, and notes on changes that would
 * alter the answer.
 */
function* describeProvenance<T>(
  context: QueryContext<T>,
  outcome: OutcomeWithGaps<T>,
  options: ExplainOptions,
): Task<AnswerProvenance> {
  const { snapshot, query } = context
  const { evaluatedClusters, answer, gapsByCluster, namedGaps, byName } = outcome
  const clusters = evaluatedClusters.map((cluster, i) => ({
    cluster,
    deciding: query.decidingObjects((answer.byCluster[i] ?? answer).value),
    namespaces: options.namespace === undefined ? context.namespacesFor(cluster) : [],
  }))
  const { targets, ...targetDetails } = yield* describeTargets(snapshot, clusters, query.participants)
  const targetNames = [...new Set([...targets, ...byName().flatMap(value => value.names)])].sort()
  // The answer to a request shows only a gap's condition, so add the cause as a note. A list already shows the cause.
  const gapCauses = query.request ? namedGaps.flatMap(({ note }) => (note ? capitalize(note) : [])) : []
  const isUnobservedDenial = query.connectionOf?.(answer.value)?.allowed === false && !query.isObserved
  const toggleNotes = yield* describeToggles(context, outcome)
  const toggles = toggleNotes.flatMap(({ values }) => values ?? [])
  const omissions = yield* describeLeftOut(context, outcome)
  const needsDownload = gapsByCluster.flat().some(gap => gap.needsDownload)
  return {
    targets: targetNames,
    ...targetDetails,
    notes: [
      ...gapCauses,
      ...describeRejectedBuilds(context, outcome),
      ...(isUnobservedDenial ? yield* describeAuditMode(snapshot, outcome.shownCluster) : []),
      ...toggleNotes.map(({ text }) => text),
      ...omissions.notes,
    ],
    ...(omissions.notShown.length > 0 && { notShown: omissions.notShown }),
    ...(toggles.length > 0 && { toggles }),
    ...(needsDownload && { needsDownload }),
  }
}

/**
 * Finds an invalid policy that may explain the answer, by evaluating the query again as if kube-apiserver accepted
 * every policy. Returns the policy and that hypothetical result. If the result is unchanged (`isSame`), a policy only
 * counts if it isolates a pod of the denied connection, or binds the denied user.
 */
function* findRejectedPolicy<T>(
  { query, admittedIn, ask }: QueryContext<T>,
  clusters: readonly ChosenCluster[],
  answer: ComparedAnswer<T>,
) {
  const rejectedPolicies = clusters.flatMap(cluster => admittedIn(cluster).rejected)
  const [firstRejectedPolicy] = rejectedPolicies
  if (!firstRejectedPolicy) return undefined
  const { value } = yield* ask(clusters, cluster => admittedIn(cluster).asIfAccepted)
  if (query.isSame(value, answer.value)) {
    // The result is the same, but the mistake that makes a policy invalid can also be why it does not allow the
    // request.
    const { allowed, byPolicies = [] } = query.connectionOf?.(value) ?? {}
    const isolatingDecisions = byPolicies.filter(({ effect }) => allowed === false && effect === 'isolate')
    const isolates = (policy: KubernetesObject) =>
      isolatingDecisions.some(decision => isNameOf(decision.policy, policy))
    const bindsUser = query.isFinal?.(value) ? () => false : createBindingTest({ participants: query.participants })
    const object = rejectedPolicies.find(policy => isolates(policy) || (query.request && bindsUser(policy)))
    return object && { object, value, isSame: true }
  }
  const decidingPolicies = query.decidingObjects(value)
  return {
    object:
      rejectedPolicies.find(rejectedObject =>
        decidingPolicies.some(decidingPolicy => isSameObject(decidingPolicy, rejectedObject)),
      ) ?? firstRejectedPolicy,
    value,
  }
}

function isNameOf(policy: string, object: KubernetesObject): boolean {
  const { name, namespace } = readObjectName(object)
  return policy === name || policy.endsWith(`${namespace}/${name}`)
}

/**
 * Returns a condition if the answer depends on the "if" branches of an unrendered template, such as Jinja. `answer` was
 * computed with all branches present, so this evaluates the query again with all of them removed.
 */
function* findTemplateConditions<T>(
  context: QueryContext<T>,
  clusters: readonly ChosenCluster[],
  answer: ComparedAnswer<T>,
): Task<Condition[]> {
  const { snapshot, query, admittedIn, ask } = context
  const removeBranches = (cluster: ChosenCluster) => withoutConditions(admittedIn(cluster).accepted, snapshot)
  const reducedClusters = clusters.flatMap(cluster => removeBranches(cluster) ?? [])
  // Answers about volume mounts report templates themselves.
  if (reducedClusters.length === 0 || query.analyzer.id === 'csi-driver') return []
  const { value } = yield* ask(clusters, cluster => removeBranches(cluster)?.cluster ?? admittedIn(cluster).accepted)
  // Comparing all branches with no branches is not enough: one branch can isolate a pod while another allows the
  // connection.
  const canBranchesInteract = ({
    branches: branchCount,
    changed: changedDocuments,
  }: (typeof reducedClusters)[number]) =>
    branchCount > 1 && query.decidingObjects(answer.value).some(({ outer: document }) => changedDocuments.has(document))
  const canDiffer = query.analyzer.id === 'network-policy' && reducedClusters.some(canBranchesInteract)
  return canDiffer || !query.isSame(value, answer.value) ? [WITH_CONDITIONS] : []
}
