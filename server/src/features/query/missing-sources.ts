import type { RemoteSource } from '../../api/download.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import type { Task } from '../../base/task.ts'
import { isSwitchedOn } from '../../workspace/deployment.ts'
import { keyOfSource } from '../../workspace/downloads.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

/** What `whichrule download` has to get. The downloads can name further sources. */
export function* findMissingSources(
  snapshot: Snapshot,
  { deployment: name }: ExplainOptions = {},
): Task<RemoteSource[]> {
  const { built, charts } = yield* snapshot.deployments()
  const isAsked = ({ path }: { path: string }) => typeof name !== 'string' || snapshot.nameOf(path) === name
  const sources = [
    ...built
      .filter(deployment => isAsked(deployment) && (isSwitchedOn(deployment) || name !== undefined))
      .flatMap(({ gaps }) => gaps.flatMap(({ remote }) => remote ?? [])),
    ...charts.filter(isAsked).flatMap(({ chart }) => chart.missingSources),
  ]
  return distinctBy(sources, keyOfSource)
}
