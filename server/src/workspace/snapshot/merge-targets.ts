/**
 * Makes one list of the configured and the discovered targets. So overlays/staging is still checked and compared if
 * .whichrule.yaml only names overlays/prod.
 */

import { memoizeByObject } from '../../base/memoize.ts'
import { createReuse } from '../../base/reuse.ts'
import { onceTask, type Task } from '../../base/task.ts'
import { groupAllTargets, without } from '../targets/group.ts'
import { isEntryPoint, isPlain, type Target } from '../targets/target.ts'
import type { GroupedTargets, TargetFiles, Targets } from './find-targets.ts'

/** Finds the configured target that reads all files of a discovered one. */
export const findReader = <T extends TargetFiles>({ files }: TargetFiles, configured: readonly T[]): T | undefined =>
  configured.find(candidate => files.isSubsetOf(candidate.files))

/**
 * A configured target takes the place of the discovered targets that it reads, in the lists and in the groups. The order
 * and the names of targets decide which of them are joined, and a configuration must not change that.
 */
export function mergeTargets(
  { built: builtWithPlain, charts }: Targets,
  discovered: Targets,
  selectedPaths: readonly string[],
): Targets {
  // Only discovery knows whether another target applies a plain file. A target without files is a missing folder.
  // The same holds for the objects of an installer that no definition selects.
  const isUnselected = ({ plan, path }: Target) => plan && !selectedPaths.includes(path)
  const builds = builtWithPlain.filter(target => (!isPlain(target) || target.files.size === 0) && !isUnselected(target))
  const configured = [...builds, ...charts]
  const replace = <T extends TargetFiles>(target: T, replacements: readonly T[]): T[] => {
    const reader = findReader(target, replacements)
    if (reader) return [reader]
    return findReader<TargetFiles>(target, configured) ? [] : [target]
  }
  const names = new Set(builds.map(({ path }) => path))
  const rename = (target: Target) => (names.has(target.path) && !builds.includes(target) ? asFolder(target) : target)
  // An entry point always stays. A change can add an application to it, and it would then seem to be new.
  const replaceBuilt = (targets: readonly Target[]) =>
    [...new Set(targets.flatMap(target => (isEntryPoint(target) ? target : replace(target, builds))))].map(rename)
  const built = replaceBuilt(discovered.built)
  // For example, an overlay that Flux deploys, or that another overlay includes.
  const included = without(builds, built)
  function* group(): Task<GroupedTargets> {
    const { groups, layout } = yield* discovered.grouped()
    const withPlainFiles = included.length > 0 ? yield* groupAllTargets([...included, ...built.filter(isPlain)]) : []
    const ofIncluded = withPlainFiles.filter(members => members.some(target => included.includes(target)))
    const paths = [...built, ...included].map(({ path }) => path)
    return { groups: [...groups.map(replaceBuilt), ...ofIncluded], layout: layout('configured', paths, createReuse) }
  }
  return {
    ...discovered,
    built: [...built, ...included],
    charts: [...new Set([...discovered.charts.flatMap(chart => replace(chart, charts)), ...charts])],
    publishedCharts: discovered.publishedCharts.filter(chart => !findReader(chart, configured)),
    configured,
    onlyConfigured: included,
    grouped: onceTask(group),
  }
}

/** Versions of a target are paired by their path, so the folder "prod/" must differ from the configured target "prod". */
const asFolder = memoizeByObject((target: Target): Target => ({ ...target, path: `${target.path}/` }))
