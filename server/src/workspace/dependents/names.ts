/** Names the builds that an edit reaches. */

import { mapTask, type Task } from '../../base/task.ts'
import type { InstallableChart } from '../charts/chart-target.ts'
import { resolvePath } from '../files/paths.ts'
import { listUnusedValuesVariants } from '../snapshot/further-values.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import { isEnabled, type Target } from '../targets/target.ts'
import { type Dependents, type FindDependents, listDependentTargets } from './dependents.ts'
import { isInChart } from './references.ts'

interface DependentNames {
  /** The overlays, charts and entry points. */
  targets: string[]
  /** Whether the asked snapshot lacks one of them. */
  hasFurther: boolean
  /** The values files of these charts that no target names. */
  valuesFiles: string[]
}

export function* nameDependents(uris: readonly string[], findDependents: FindDependents): Task<DependentNames> {
  const parts = yield* mapTask(yield* findDependents(uris), dependents => listReaders(dependents, uris))
  const [asked, ...others] = parts
  const hasFurther = others.some(({ paths, dependents }) =>
    paths.some(path => !asked?.paths.some(known => [known, dependents.toOwn(known)].includes(path))),
  )
  const nameAll = (named: typeof parts, list: 'paths' | 'valuesPaths') =>
    [...new Set(named.flatMap(part => part[list].map(part.dependents.snapshot.nameOf)))].sort()
  return {
    targets: nameAll(hasFurther ? others : parts.slice(0, 1), 'paths'),
    hasFurther,
    valuesFiles: nameAll(others.length > 0 ? others : parts, 'valuesPaths'),
  }
}

function* listReaders(dependents: Dependents, uris: readonly string[]) {
  const { snapshot, listOwnUris } = dependents
  const { built, charts } = yield* listDependentTargets(dependents, uris)
  // A values file with rules looks like a manifest without a kind.
  const applied = built.filter(target => isEnabled(target) && target.resources.some(({ object }) => object.kind))
  const variants = (yield* mapTask(charts, ({ chart }) => listUnusedValuesVariants(chart, snapshot))).flat()
  const listPaths = (targets: readonly (Target | InstallableChart)[]) =>
    targets
      .filter(target => uris.flatMap(listOwnUris).some(uri => readsFile(target, resolvePath(uri), snapshot)))
      .map(({ path }) => path)
  return { dependents, paths: listPaths([...applied, ...charts]), valuesPaths: listPaths(variants) }
}

/** A release has all files of its chart's folder, but only reads the values files that it names. */
function readsFile(target: Target | InstallableChart, path: string, { project }: Snapshot): boolean {
  const { charts, isIncluded } = project()
  if (!isInChart(path, { charts: charts.folders }) || charts.isOfChart(path) || isIncluded(path))
    return target.files.has(path)
  if ('definition' in target) return target.definition.values?.some(uri => resolvePath(uri) === path) === true
  const layers = target.releases?.flatMap(({ release }) => [
    ...release.values,
    ...(release.defaults ?? []).map(file => ({ file })),
  ])
  return layers?.length ? layers.some(layer => 'file' in layer && layer.file.path === path) : target.files.has(path)
}
