/** Checks the setting `assumeEmpty` against the sources that the repository has. */

import type { CheckOptions, Problem } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'
import { listAssumedEmpty } from '../../cluster/gap.ts'
import { findUnknownSourceProblems, listAssumeEmptyItems } from '../../config/read-config.ts'
import { applyConfiguredSeverity } from '../../rules/severity.ts'
import { isChart } from '../../workspace/charts/chart-target.ts'
import { formatDependencyTitle } from '../../workspace/charts/install.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { formatDeployerTitle } from '../../workspace/gitops/application.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { appliedObjects, type Target } from '../../workspace/targets/target.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { loadAllTargets } from '../query/targets.ts'

/**
 * Returns a problem for each entry that matches no source, and the names of the sources that are assumed to be empty.
 * An entry for a HelmRelease whose chart is downloaded is not reported, because another machine may lack that chart.
 */
export function* checkAssumedSources(
  uri: string,
  document: StreamDocument,
  snapshot: Snapshot,
  options: CheckOptions,
): Task<{ problems: Problem[]; assumedEmpty: string[] }> {
  if (listAssumeEmptyItems(document).length === 0) return { problems: [], assumedEmpty: [] }
  const targets = yield* loadAllTargets(snapshot, options)
  const gaps = targets.flatMap(target => target.gaps)
  const names = [...gaps.flatMap(gap => gap.names ?? []), ...targets.flatMap(listSourceNames)]
  return {
    problems: findUnknownSourceProblems(uri, document, names).flatMap(problem =>
      applyConfiguredSeverity(problem, options),
    ),
    assumedEmpty: listAssumedEmpty(gaps),
  }
}

/** Lists the names of a target's Flux and Argo CD objects, and of a chart's dependencies, whether they were read or not. */
function listSourceNames(target: Target): string[] {
  const deployers = appliedObjects(target).filter(deployerKindOf)
  const applications = deployers.filter(({ kind }) => kind === 'Application')
  return [
    ...deployers.map(formatDeployerTitle),
    ...applications.map(object => `Application ${readObjectName(object).name}`),
    ...(isChart(target) ? target.chart.dependencies.map(name => formatDependencyTitle(name, target.chart)) : []),
  ]
}
