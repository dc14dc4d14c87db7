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
  asked: readonly ChosenCluster[]
  shown: ChosenCluster
  answer: ComparedAnswer<T>
}

export type ToggleNote = { text: string } & Partial<Pick<Toggle, 'values'>>

/** Returns a note for each disabled file, template or rule that would change the verdict if it were enabled. */
export function* describeToggles<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { shown, answer }: Outcome<T>,
): Task<ToggleNote[]> {
  const { wordFor, analyzer, participants } = query
  if (!wordFor || answer.conditions.length > 0 || query.isFinal?.(answer.value)) return []
  // If no target has one end of the connection, chart values may have disabled its workload. Try workloads as well.
  const lacksEnd = participants.some(
    end => end.type === 'pods' && end.name && !shown.targets.some(target => hasParticipant(target, end)),
  )
  const needsEnd = lacksEnd && wordFor(answer.value) === 'depends'
  const kinds = [...listPolicyKinds(analyzer.id), ...(needsEnd ? WORKLOAD_KINDS : [])]
  const { toggles, together, untried } = yield* findDisabledParts(snapshot, shown, kinds)
  const describe = function* ({ title, cluster, values }: Toggle): Task<ToggleNote[]> {
    const { value } = yield* ask([cluster])
    const isOther = !query.isSame(value, answer.value) && wordFor(value) !== 'depends'
    return isOther ? [{ text: `With ${title}: ${wordFor(value)}`, ...(values && { values }) }] : []
  }
  // An additional rule can only allow more, so disabled rules only matter after a denial.
  const denying = wordFor(answer.value) === 'denied' ? (query.denyingObjects?.(answer.value) ?? []) : []
  const ofRules = yield* findDisabledRules(snapshot, shown, denying)
  const alone = (yield* mapTask(
    distinctBy([...toggles, ...ofRules], ({ title }) => title),
    describe,
  )).flat()
  const notes = alone.length === 0 && together ? yield* describe(together) : alone
  return untried > 0 ? [...notes, { text: `Not tried: ${untried} more of the files that are disabled` }] : notes
}

/** Returns a note for each kustomization that kustomize rejects and that can affect the query's namespaces. */
export function describeRejectedBuilds<T>({ snapshot, query }: QueryContext<T>, { shown }: Outcome<T>): string[] {
  const namespaces = query.namespaces.length > 0 ? query.namespaces : [ANYWHERE]
  const notes = shown.targets
    .flatMap(({ gaps }) => gaps)
    .flatMap(({ cause, scope }) =>
      cause.type === 'rejected' && canScopeHold({ namespaces: scope.namespaces }, { namespaces })
        ? `kustomize rejects ${titleOfTarget(snapshot.nameOf(cause.folder))}: ${cause.mistake}`
        : [],
    )
  return [...new Set(notes)]
}

/** Returns a note for each chart in which the search for values that enable a missing participant ran out of budget. */
export function* describeCutSearches<T>(
  { snapshot, query: { participants } }: QueryContext<T>,
  { targets }: ChosenCluster,
  options: ExplainOptions,
): Task<string[]> {
  const missing = participants.filter(
    participant =>
      !targets.some(target => hasParticipant(target, participant) || mayHaveParticipant(target, participant)),
  )
  const { charts } = yield* snapshot.targets()
  const cut = yield* listChartsWithCutSearch(charts, missing, participants, toReleaseOptions(options))
  return cut.map(({ chart }) => formatCutSearch(chart))
}

/** Returns the notes about omitted targets, and about evaluated targets that no entry point deploys. */
export function* describeLeftOut<T>(
  context: QueryContext<T>,
  outcome: Outcome<T>,
): Task<{ notes: string[]; notShown: string[] }> {
  const { selection, shown } = outcome
  const { query, snapshot } = context
  const unreached = describeUnreached(context, outcome)
  if (selection.isEmpty || (query.request && !query.wordFor)) return { notes: unreached, notShown: [] }
  const isSelection = selection.selected.length > 0
  // A user who selects a target explicitly needs no note about its copies.
  const leftOut = selection.leftOut(shown).filter(({ isCopy }) => !(isSelection && isCopy))
  if (query.request)
    return { notes: [...(yield* describeOtherVerdicts(context, outcome, leftOut)), ...unreached], notShown: [] }
  const { listed, notShown } = splitByShown(context, outcome, isSelection ? [] : leftOut)
  if (notShown.length === 0) return { notes: unreached, notShown: [] }
  const note = `This list is for ${formatNames(listed, snapshot)}. Not shown: ${formatNames(notShown, snapshot)}`
  return { notes: [note, ...unreached], notShown: [...new Set(notShown.map(({ path }) => snapshot.nameOf(path)))] }
}

/**
 * Evaluates the query with each omitted target, and returns a note if the verdict changes: "With install.yaml instead:
 * denied" for a copy, and "With k8s/security too: denied" otherwise.
 */
function* describeOtherVerdicts<T>(
  context: QueryContext<T>,
  outcome: Outcome<T>,
  leftOut: readonly LeftOut[],
): Task<string[]> {
  const { snapshot } = context
  const { selection, shown } = outcome
  const tried = leftOut.slice(0, INPUT_LIMITS.alternatives)
  const trials = yield* mapTask(tried, function* ({ target, isCopy, group }) {
    return { targets: [target], isCopy, cluster: joinGroup(snapshot, yield* group()) }
  })
  // After an observed denial, a fallback cluster may have replaced the selected clusters. Report their verdicts as
  // well.
  const replaced = selection.clusters.includes(shown) ? [] : selection.clusters
  const replacedTrials = replaced.flatMap(cluster => {
    const targets = cluster.targets.filter(target => !shown.targets.includes(target))
    return targets.length > 0 ? { targets, isCopy: true, cluster } : []
  })
  const alone = yield* describeTrials(context, outcome, [...replacedTrials, ...trials])
  // A role and its binding can be in different folders, so also try all additions together.
  const additions = tried.flatMap(({ target, isCopy }) => (isCopy || isEntryPoint(target) ? [] : target))
  const together = () => {
    const cluster = joinGroup(snapshot, [...shown.targets, ...additions])
    return describeTrials(context, outcome, [{ targets: additions, isCopy: false, cluster }])
  }
  const notes = alone.length === 0 && additions.length > 1 ? yield* together() : alone
  const untried = leftOut.length - tried.length
  return untried > 0 ? [...notes, `Not tried: ${untried} more of the targets that were left out`] : notes
}

/** A hypothetical cluster that includes the omitted `targets`. */
interface Trial {
  targets: readonly Target[]
  isCopy: boolean
  cluster: ChosenCluster
}

/** Evaluates the trials, and returns one note per definite verdict that differs from the answer. */
function* describeTrials<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { answer }: Outcome<T>,
  trials: readonly Trial[],
): Task<string[]> {
  const differing: { targets: readonly Target[]; result: string }[] = []
  for (const { targets, isCopy, cluster } of trials) {
    const trialAnswer = yield* ask([cluster])
    if (answer.values.some(value => query.isSame(value, trialAnswer.value))) continue
    const word = query.wordFor?.(trialAnswer.value)
    const gaps = findGapConditions({ clusters: [cluster], isComplete: true }, trialAnswer, query).flat()
    if (word !== 'depends' && gaps.length === 0)
      differing.push({ targets, result: `${isCopy ? 'instead' : 'too'}: ${word}` })
  }
  return Array.from(
    groupBy(differing, ({ result }) => result),
    ([result, same]) => {
      const targets = same.flatMap(trial => trial.targets)
      return `With ${formatNames(targets, snapshot)} ${result}`
    },
  )
}

/**
 * Splits targets by whether a list covers them. A permission list merges the rows of all evaluated clusters, but a
 * connection list shows only one cluster.
 */
function splitByShown<T>(
  { query }: QueryContext<T>,
  { asked, shown, answer }: Outcome<T>,
  leftOut: readonly LeftOut[],
): { listed: Target[]; notShown: Target[] } {
  const isOfOneCluster = query.analyzer.id === 'network-policy'
  const listed = (isOfOneCluster ? [shown] : asked).flatMap(({ targets }) => targets)
  const differing = asked.filter((_, i) => !query.isSame(answer.byCluster[i]?.value as T, answer.value))
  const notShown = [
    ...differing.flatMap(({ targets }) => targets.filter(target => !listed.includes(target))),
    ...leftOut.map(({ target }) => target),
  ]
  return { listed, notShown }
}

/**
 * Returns a note that names the evaluated targets that Flux or Argo CD does not deploy, if the repository uses either
 * tool.
 */
function describeUnreached<T>({ snapshot }: QueryContext<T>, { selection, asked }: Outcome<T>): string[] {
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
