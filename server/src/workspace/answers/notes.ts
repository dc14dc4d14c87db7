/**
 * Builds the notes on changes that would alter a verdict: "With networkPolicy.enabled=true: denied", "With k8s/security
 * too: denied".
 */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import { titleOfTarget } from '../../api/answer-notes.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { listAnd } from '../../base/wording.ts'
import { canScopeHold } from '../../cluster/gap.ts'
import { WORKLOAD_KINDS } from '../../cluster/pod-places.ts'
import { toReleaseOptions } from '../charts/chart-target.ts'
import { formatCutSearch } from '../charts/policy-templates.ts'
import type { Snapshot } from '../snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../target.ts'
import type { ChosenCluster } from '../target-selection/chosen-cluster.ts'
import { joinGroup, type TargetSelection } from '../target-selection/clusters.ts'
import { ANYWHERE, listPolicyKinds } from '../target-selection/contents.ts'
import type { LeftOut } from '../target-selection/left-out.ts'
import { hasParticipant, mayHaveParticipant } from '../target-selection/query.ts'
import { listChartsWithCutSearch } from '../target-selection/releases.ts'
import type { ComparedAnswer } from './compare.ts'
import type { QueryContext } from './context.ts'
import { findGapConditions } from './gaps.ts'
import { findDisabledParts, findDisabledRules, type Toggle } from './toggles.ts'

/** An answer, with the target selection and the clusters that produced it. */
export interface Outcome<T> {
  selection: TargetSelection
  evaluatedClusters: readonly ChosenCluster[]
  shownCluster: ChosenCluster
  answer: ComparedAnswer<T>
}

export type ToggleNote = { text: string } & Partial<Pick<Toggle, 'values'>>

/**
 * Returns notes such as "With networkPolicy.enabled=true: denied". A toggle enables one disabled file, chart template
 * or rule, and gets a note if that changes the verdict. If no single toggle does, all disabled files are tried at once
 * for one combined note. The search is capped, and a final "Not tried" note counts the skipped files.
 */
export function* describeToggles<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { shownCluster, answer }: Outcome<T>,
): Task<ToggleNote[]> {
  const { verdictWordOf: formatVerdict, analyzer, participants } = query
  // Skip a query without a one-word verdict, an answer that is already conditional, and a verdict that additional
  // objects cannot change, such as "allowed" in RBAC.
  if (!formatVerdict || answer.conditions.length > 0 || query.isFinal?.(answer.value)) return []
  // If a pod that the query names is not found, chart values may have disabled its workload.
  const isWorkloadMissing = participants.some(
    participant =>
      participant.type === 'pods' &&
      participant.name &&
      !shownCluster.targets.some(target => hasParticipant(target, participant)),
  )
  const shouldTryWorkloads = isWorkloadMissing && formatVerdict(answer.value) === 'depends'
  const kinds = [...listPolicyKinds(analyzer.id), ...(shouldTryWorkloads ? WORKLOAD_KINDS : [])]
  const {
    toggles: fileToggles,
    together: allFilesToggle,
    untried: untriedCount,
  } = yield* findDisabledParts(snapshot, shownCluster, kinds)
  const describeIfVerdictChanges = function* ({ title, cluster, values }: Toggle): Task<ToggleNote[]> {
    const { value } = yield* ask([cluster])
    const changesVerdict = !query.isSame(value, answer.value) && formatVerdict(value) !== 'depends'
    return changesVerdict ? [{ text: `With ${title}: ${formatVerdict(value)}`, ...(values && { values }) }] : []
  }
  // An additional rule can only allow more, so disabled rules only matter after a denial.
  const denyingPolicies = formatVerdict(answer.value) === 'denied' ? (query.denyingObjects?.(answer.value) ?? []) : []
  const ruleToggles = yield* findDisabledRules(snapshot, shownCluster, denyingPolicies)
  const singleToggleNotes = (yield* mapTask(
    distinctBy([...fileToggles, ...ruleToggles], ({ title }) => title),
    describeIfVerdictChanges,
  )).flat()
  const notes =
    singleToggleNotes.length === 0 && allFilesToggle
      ? yield* describeIfVerdictChanges(allFilesToggle)
      : singleToggleNotes
  return untriedCount > 0
    ? [...notes, { text: `Not tried: ${untriedCount} more of the files that are disabled` }]
    : notes
}

/** Returns a note for each kustomization that kustomize rejects and that can affect the query's namespaces. */
export function describeRejectedBuilds<T>(
  { snapshot, query }: QueryContext<T>,
  { shownCluster }: Outcome<T>,
): string[] {
  const namespaces = query.namespaces.length > 0 ? query.namespaces : [ANYWHERE]
  const notes = shownCluster.targets
    .flatMap(({ gaps }) => gaps)
    .flatMap(({ cause, scope }) =>
      cause.type === 'rejected' && canScopeHold({ namespaces: scope.namespaces }, { namespaces })
        ? `kustomize rejects ${titleOfTarget(snapshot.nameOf(cause.folder))}: ${cause.mistake}`
        : [],
    )
  return [...new Set(notes)]
}

/**
 * Returns a note for each chart that may still provide a missing service account or pod, because the search for values
 * that enable it ran out of budget.
 */
export function* describeCutSearches<T>(
  { snapshot, query: { participants } }: QueryContext<T>,
  { targets }: ChosenCluster,
  options: ExplainOptions,
): Task<string[]> {
  const missingParticipants = participants.filter(
    participant =>
      !targets.some(target => hasParticipant(target, participant) || mayHaveParticipant(target, participant)),
  )
  const { charts } = yield* snapshot.targets()
  const partlySearchedCharts = yield* listChartsWithCutSearch(
    charts,
    missingParticipants,
    participants,
    toReleaseOptions(options),
  )
  return partlySearchedCharts.map(({ chart }) => formatCutSearch(chart))
}

/**
 * Returns notes about the charts, overlays and folders that the answer omits: "With install.yaml instead: denied" for a
 * request, or "Not shown: overlays/dev" for a list of permissions or connections. Also notes the evaluated targets that
 * Flux or Argo CD does not deploy.
 */
export function* describeLeftOut<T>(
  context: QueryContext<T>,
  outcome: Outcome<T>,
): Task<{ notes: string[]; notShown: string[] }> {
  const { selection, shownCluster } = outcome
  const { query, snapshot } = context
  const undeployedNotes = describeUnreached(context, outcome)
  if (selection.isEmpty || (query.request && !query.verdictWordOf)) return { notes: undeployedNotes, notShown: [] }
  const hasUserSelection = selection.selected.length > 0
  // A user who selects a target explicitly needs no note about its copies.
  const omittedTargets = selection.leftOut(shownCluster).filter(({ isCopy }) => !(hasUserSelection && isCopy))
  if (query.request)
    return {
      notes: [...(yield* describeOtherVerdicts(context, outcome, omittedTargets)), ...undeployedNotes],
      notShown: [],
    }
  const { listed: coveredTargets, notShown: uncoveredTargets } = splitTargetsByCoverage(
    context,
    outcome,
    hasUserSelection ? [] : omittedTargets,
  )
  if (uncoveredTargets.length === 0) return { notes: undeployedNotes, notShown: [] }
  const note = `This list is for ${formatNames(coveredTargets, snapshot)}. Not shown: ${formatNames(uncoveredTargets, snapshot)}`
  return {
    notes: [note, ...undeployedNotes],
    notShown: [...new Set(uncoveredTargets.map(({ path }) => snapshot.nameOf(path)))],
  }
}

/**
 * Evaluates the query with each omitted chart, overlay or folder, and returns a note if the verdict changes: "With
 * install.yaml instead: denied" if it duplicates evaluated objects (`isCopy`), and "With k8s/security too: denied"
 * otherwise. The number of trials is capped, and a final "Not tried" note counts the rest.
 */
function* describeOtherVerdicts<T>(
  context: QueryContext<T>,
  outcome: Outcome<T>,
  omittedTargets: readonly LeftOut[],
): Task<string[]> {
  const { snapshot } = context
  const { selection, shownCluster } = outcome
  const triedTargets = omittedTargets.slice(0, INPUT_LIMITS.alternatives)
  const trials = yield* mapTask(triedTargets, function* ({ target, isCopy, group }) {
    return { targets: [target], isCopy, cluster: joinGroup(snapshot, yield* group()) }
  })
  // After an observed denial, a fallback cluster may have replaced the selected clusters. Report their verdicts as
  // well.
  const replacedClusters = selection.clusters.includes(shownCluster) ? [] : selection.clusters
  const replacedTrials = replacedClusters.flatMap(cluster => {
    const targets = cluster.targets.filter(target => !shownCluster.targets.includes(target))
    return targets.length > 0 ? { targets, isCopy: true, cluster } : []
  })
  const singleTargetNotes = yield* describeTrials(context, outcome, [...replacedTrials, ...trials])
  // A role and its binding can be in different folders, so also try all additions together.
  const additions = triedTargets.flatMap(({ target, isCopy }) => (isCopy || isEntryPoint(target) ? [] : target))
  const describeAllAdditions = () => {
    const cluster = joinGroup(snapshot, [...shownCluster.targets, ...additions])
    return describeTrials(context, outcome, [{ targets: additions, isCopy: false, cluster }])
  }
  const notes =
    singleTargetNotes.length === 0 && additions.length > 1 ? yield* describeAllAdditions() : singleTargetNotes
  const untriedCount = omittedTargets.length - triedTargets.length
  return untriedCount > 0 ? [...notes, `Not tried: ${untriedCount} more of the targets that were left out`] : notes
}

/** A hypothetical cluster that includes the omitted `targets`. */
interface Trial {
  targets: readonly Target[]
  isCopy: boolean
  cluster: ChosenCluster
}

/**
 * Evaluates hypothetical clusters, and returns notes such as "With install.yaml instead: denied" for definite verdicts
 * that differ from the answer. Trials with the same result share a note.
 */
function* describeTrials<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { answer }: Outcome<T>,
  trials: readonly Trial[],
): Task<string[]> {
  const differingTrials: { targets: readonly Target[]; result: string }[] = []
  for (const { targets, isCopy, cluster } of trials) {
    const trialAnswer = yield* ask([cluster])
    if (answer.values.some(value => query.isSame(value, trialAnswer.value))) continue
    const verdict = query.verdictWordOf?.(trialAnswer.value)
    const gaps = findGapConditions({ clusters: [cluster], isComplete: true }, trialAnswer, query).flat()
    if (verdict !== 'depends' && gaps.length === 0)
      differingTrials.push({ targets, result: `${isCopy ? 'instead' : 'too'}: ${verdict}` })
  }
  return Array.from(
    groupBy(differingTrials, ({ result }) => result),
    ([result, trialsWithResult]) => {
      const targets = trialsWithResult.flatMap(trial => trial.targets)
      return `With ${formatNames(targets, snapshot)} ${result}`
    },
  )
}

/**
 * Computes both halves of the note "This list is for overlays/prod. Not shown: overlays/dev", which accompanies the
 * output of the commands `permissions` and `reach`. A chart, overlay or folder is "not shown" if it was never evaluated
 * (`omittedTargets`), or if its cluster has a different result that the output lacks.
 */
function splitTargetsByCoverage<T>(
  { query }: QueryContext<T>,
  { evaluatedClusters, shownCluster, answer }: Outcome<T>,
  omittedTargets: readonly LeftOut[],
): { listed: Target[]; notShown: Target[] } {
  // `reach` prints the connections of one cluster, while `permissions` merges the results of all evaluated clusters.
  const isConnectionList = query.analyzer.id === 'network-policy'
  const coveredTargets = (isConnectionList ? [shownCluster] : evaluatedClusters).flatMap(({ targets }) => targets)
  const disagreeingClusters = evaluatedClusters.filter(
    (_, i) => !query.isSame(answer.byCluster[i]?.value as T, answer.value),
  )
  const uncoveredTargets = [
    ...disagreeingClusters.flatMap(({ targets }) => targets.filter(target => !coveredTargets.includes(target))),
    ...omittedTargets.map(({ target }) => target),
  ]
  return { listed: coveredTargets, notShown: uncoveredTargets }
}

/**
 * Returns a note that names the evaluated targets that Flux or Argo CD does not deploy, if the repository uses either
 * tool.
 */
function describeUnreached<T>(
  { snapshot }: QueryContext<T>,
  { selection, evaluatedClusters: asked }: Outcome<T>,
): string[] {
  const tools = [...new Set(selection.entryPoints.flatMap(entryPoint => entryPoint.tools ?? []))].sort()
  if (selection.isEmpty || tools.length === 0) return []
  const doesNotDeploy = `${listAnd(tools)} ${tools.length > 1 ? 'do' : 'does'} not deploy`
  const isActiveEntryPoint = (target: Target) => isEntryPoint(target) && isEnabled(target)
  const withEntryPoint = asked.filter(({ targets }) => targets.some(isActiveEntryPoint))
  if (withEntryPoint.length === 0) return [`${doesNotDeploy} these files`]
  const joined = withEntryPoint.flatMap(({ targets }) => targets.filter(target => !isEntryPoint(target)))
  return joined.length > 0 ? [`${doesNotDeploy} ${formatNames(joined, snapshot)}`] : []
}

function formatNames(targets: readonly Target[], { nameOf }: Snapshot): string {
  return formatShortList([...new Set(targets.map(({ path }) => titleOfTarget(nameOf(path))))], unquoted)
}
