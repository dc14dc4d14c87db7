/** The lines that say what would change a verdict: "With networkPolicy.enabled=true: denied", "With k8s/security too: denied". */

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

/** An answer, and where it comes from. */
export interface Outcome<T> {
  selection: TargetSelection
  asked: readonly ChosenCluster[]
  shown: ChosenCluster
  answer: ComparedAnswer<T>
}

export type ToggleNote = { text: string } & Partial<Pick<Toggle, 'values'>>

/** What is disabled, and would change the answer. */
export function* describeToggles<T>(
  { snapshot, query, ask }: QueryContext<T>,
  { shown, answer }: Outcome<T>,
): Task<ToggleNote[]> {
  const { wordFor, analyzer, participants } = query
  if (!wordFor || answer.conditions.length > 0 || query.isFinal?.(answer.value)) return []
  // An end that nothing has leaves the answer open, and the values may only have switched it off.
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
  // A further rule can only allow more.
  const denying = wordFor(answer.value) === 'denied' ? (query.denyingObjects?.(answer.value) ?? []) : []
  const ofRules = yield* findDisabledRules(snapshot, shown, denying)
  const alone = (yield* mapTask(
    distinctBy([...toggles, ...ofRules], ({ title }) => title),
    describe,
  )).flat()
  const notes = alone.length === 0 && together ? yield* describe(together) : alone
  return untried > 0 ? [...notes, { text: `Not tried: ${untried} more of the files that are disabled` }] : notes
}

/** Names the kustomizations that kustomize rejects, as far as they build into the namespaces of the query. */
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

/** Says so if the search for the values that switch a missing participant on has used up its budget. */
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

/** The notes on the targets that were not asked, and on those that were asked although no entry point applies them. */
export function* describeLeftOut<T>(
  context: QueryContext<T>,
  outcome: Outcome<T>,
): Task<{ notes: string[]; notShown: string[] }> {
  const { selection, shown } = outcome
  const { query, snapshot } = context
  const unreached = describeUnreached(context, outcome)
  if (selection.isEmpty || (query.request && !query.wordFor)) return { notes: unreached, notShown: [] }
  const isSelection = selection.selected.length > 0
  // Whoever selects a target knows that it has alternatives.
  const leftOut = selection.leftOut(shown).filter(({ isCopy }) => !(isSelection && isCopy))
  if (query.request)
    return { notes: [...(yield* describeOtherVerdicts(context, outcome, leftOut)), ...unreached], notShown: [] }
  const { listed, notShown } = splitByShown(context, outcome, isSelection ? [] : leftOut)
  if (notShown.length === 0) return { notes: unreached, notShown: [] }
  const note = `This list is for ${formatNames(listed, snapshot)}. Not shown: ${formatNames(notShown, snapshot)}`
  return { notes: [note, ...unreached], notShown: [...new Set(notShown.map(({ path }) => snapshot.nameOf(path)))] }
}

/** "With install.yaml instead: denied" for a copy, and "With k8s/security too: denied" for anything else. */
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
  // After a denial, another cluster can have taken the place of the chosen ones.
  const replaced = selection.clusters.includes(shown) ? [] : selection.clusters
  const replacedTrials = replaced.flatMap(cluster => {
    const targets = cluster.targets.filter(target => !shown.targets.includes(target))
    return targets.length > 0 ? { targets, isCopy: true, cluster } : []
  })
  const alone = yield* describeTrials(context, outcome, [...replacedTrials, ...trials])
  // A role and its binding can lie in two folders.
  const additions = tried.flatMap(({ target, isCopy }) => (isCopy || isEntryPoint(target) ? [] : target))
  const together = () => {
    const cluster = joinGroup(snapshot, [...shown.targets, ...additions])
    return describeTrials(context, outcome, [{ targets: additions, isCopy: false, cluster }])
  }
  const notes = alone.length === 0 && additions.length > 1 ? yield* together() : alone
  const untried = leftOut.length - tried.length
  return untried > 0 ? [...notes, `Not tried: ${untried} more of the targets that were left out`] : notes
}

/** A cluster with targets that were left out. */
interface Trial {
  targets: readonly Target[]
  isCopy: boolean
  cluster: ChosenCluster
}

/** One note for each definite verdict that the answer does not have. */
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

/** A list of permissions has the rows of all clusters that were asked, and a list of connections only those of one. */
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

/** Says which of the evaluated targets Flux or Argo CD does not deploy, in a repository that uses one of them. */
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
