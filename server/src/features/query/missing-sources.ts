import { DOWNLOAD_ADVICE } from '../../api/answer-notes.ts'
import type { RemoteSource } from '../../api/download.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { canBeDownloaded, type Gap, needsValues, remoteSourceOf } from '../../cluster/gap.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import { type Snapshot, withoutConfiguredTargets } from '../../workspace/snapshot/snapshot.ts'
import { isEnabled, isEntryPoint, type Target } from '../../workspace/targets/target.ts'

/**
 * Lists the remote sources that `whichrule download` has to fetch. Once downloaded, they can reference further sources.
 * Unless a target is selected, this includes the targets that the configuration does not name, because `diff` compares them.
 */
export function* findMissingSources(snapshot: Snapshot, { target }: ExplainOptions = {}): Task<RemoteSource[]> {
  const discovery = target === undefined ? withoutConfiguredTargets(snapshot) : undefined
  const sources = yield* mapTask(discovery ? [snapshot, discovery] : [snapshot], each =>
    listSourcesOfTargets(each, target),
  )
  return distinctBy(sources.flat(), keyOfSource)
}

function* listSourcesOfTargets(snapshot: Snapshot, requestedTarget: ExplainOptions['target']): Task<RemoteSource[]> {
  const { built: builtTargets, charts } = yield* snapshot.targets()
  const isRequestedTarget = ({ path }: { path: string }) =>
    typeof requestedTarget !== 'string' || snapshot.nameOf(path) === requestedTarget
  // A gap is a source that could not be read. Unless the user names a target, those that nothing deploys are skipped.
  const isGapNeeded = requestedTarget === undefined ? createAppliedTest(builtTargets) : () => true
  return [
    ...builtTargets
      .filter(isRequestedTarget)
      .flatMap(target => target.gaps.filter(gap => isGapNeeded(gap, target)))
      .flatMap(gap => remoteSourceOf(gap) ?? []),
    ...charts.filter(isRequestedTarget).flatMap(({ chart }) => chart.missingSources),
  ]
}

/**
 * Returns a predicate for gaps (unread sources) that can actually be deployed. If the repository has a self-managing
 * cluster, Flux and Argo CD objects outside all entry points are assumed to be unused.
 */
export function createAppliedTest(targets: readonly Target[]): (gap: Gap, target: Target) => boolean {
  const hasCluster = targets.some(target => target.isCluster && isEnabled(target))
  return ({ object }, target) =>
    isEnabled(target) && (!hasCluster || isEntryPoint(target) || !object || !deployerKindOf(object))
}

/** Says how to provide what was not read, in a sentence without a period. Returns undefined if the user cannot. */
export function findRemedy(gaps: readonly Gap[]): string | undefined {
  if (gaps.some(canBeDownloaded)) return DOWNLOAD_ADVICE
  if (gaps.some(({ cause }) => cause.type === 'dependency')) return 'Run "helm dependency build"'
  return gaps.some(needsValues) ? VALUES_ADVICE : undefined
}

export const VALUES_ADVICE = 'Pass the real values with --values or --set, or define a target in .whichrule.yaml'

/**
 * Like `findRemedy`, for an expectation about these targets. Without `gaps`, the cause is a change to an object that
 * only the real tool can compute.
 */
export function adviseOnGaps(gaps: readonly Gap[], targets: readonly Target[]): string {
  const canKubectlBuild =
    gaps.every(({ cause }) => cause.type === 'unsupported') && targets.some(({ source }) => source === 'kustomization')
  const fallback = canKubectlBuild
    ? 'To let kubectl build it, move the expectation to a target, and run "whichrule check --target NAME --external"'
    : 'For details, run "whichrule targets"'
  return findRemedy(gaps) ?? fallback
}
