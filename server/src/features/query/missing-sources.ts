import type { RemoteSource } from '../../api/download.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { remoteSourceOf } from '../../cluster/gap.ts'
import { keyOfSource } from '../../workspace/downloads.ts'
import { deployerKindOf } from '../../workspace/gitops/kinds.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Target } from '../../workspace/target.ts'
import { isEnabled, isEntryPoint } from '../../workspace/target.ts'

/**
 * Lists the remote sources that `whichrule download` has to fetch. Once downloaded, they can reference further sources.
 */
export function* findMissingSources(snapshot: Snapshot, { target: name }: ExplainOptions = {}): Task<RemoteSource[]> {
  const { built, charts } = yield* snapshot.targets()
  const isAsked = ({ path }: { path: string }) => typeof name !== 'string' || snapshot.nameOf(path) === name
  const isWanted = name === undefined ? createAppliedTest(built) : () => true
  const sources = [
    ...built
      .filter(isAsked)
      .flatMap(target => target.gaps.filter(gap => isWanted(gap, target)))
      .flatMap(gap => remoteSourceOf(gap) ?? []),
    ...charts.filter(isAsked).flatMap(({ chart }) => chart.missingSources),
  ]
  return distinctBy(sources, keyOfSource)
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
