/** Checks the setting `assumeEmpty` against the sources that the repository has. */

import type { CheckOptions, Problem } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'
import { type Gap, listAssumedEmpty, listGapNames, remoteSourceOf } from '../../cluster/gap.ts'
import { findUnknownSourceProblems, listAssumeEmptyItems } from '../../config/read-config.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import { nameDependency } from '../../workspace/charts/install.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { nameValuesSources } from '../../workspace/installed/helm-release.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { nameObjectSource } from '../../workspace/targets/source-name.ts'
import { appliedObjects, type Target } from '../../workspace/targets/target.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { loadAllTargets } from '../query/targets.ts'

/** Returns a problem for each entry that matches no source, and the names of the sources that are assumed to be empty. */
export function* checkAssumedSources(
  uri: string,
  document: StreamDocument,
  snapshot: Snapshot,
  options: CheckOptions,
): Task<{ problems: Problem[]; assumedEmpty: string[] }> {
  const entries = listAssumeEmptyItems(document).map(({ text }) => text)
  if (entries.length === 0) return { problems: [], assumedEmpty: [] }
  const targets = yield* loadAllTargets(snapshot, options)
  const gaps = targets.flatMap(target => target.gaps)
  const names = new Set(targets.flatMap(listSourceNames))
  // An entry for a source that is downloaded here is still needed on a machine that cannot get it.
  if (!entries.every(entry => names.has(entry)))
    for (const name of (yield* loadAllTargets(snapshot.withDownloads(undefined), options)).flatMap(listSourceNames))
      names.add(name)
  const problems = findUnknownSourceProblems(uri, document, [...names], gaps.some(mayNameSources))
  return {
    problems: problems.flatMap(problem => applyConfiguredSeverity(problem, options)),
    assumedEmpty: listAssumedEmpty(gaps),
  }
}

/** A repository or remote resource that is not downloaded can have Flux objects and kustomizations of its own. */
const mayNameSources = (gap: Gap): boolean => ['git', 'resources'].includes(remoteSourceOf(gap)?.type ?? '')

/** Lists the names of a target's unread sources, and of those that another state of the download cache would leave unread. */
function listSourceNames(target: Target): string[] {
  const deployers = appliedObjects(target).filter(deployerKindOf)
  return [
    ...listGapNames(target.gaps),
    ...deployers.flatMap(object => [nameObjectSource(object), ...nameValuesSources(object).values()]),
    ...(isChart(target) ? target.chart.dependencies.map(name => nameDependency(name, target.chart)) : []),
  ]
}
