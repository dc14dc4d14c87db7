/**
 * A chart that nothing else includes is a cluster of its own. If only such charts have changed, the other charts and the
 * plain files need not be loaded. A repository can publish a hundred charts.
 */

import { isManifestFileName } from '../../base/file-names.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize } from '../../base/memoize.ts'
import { VERSIONS, type Versions } from '../../objects/changes.ts'
import { chartFoldersAround, isChartFile } from '../../workspace/charts/find-charts.ts'
import { isKustomization, listPathPrefixes, resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { isEntryFile } from '../../workspace/project.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { SourceFile } from '../../workspace/source-file.ts'
import { findChangedFiles, withoutFiles } from './changed-files.ts'

/**
 * Leaves out the charts without a change, to save work. Returns the same snapshots if a change is outside of the
 * charts, or if anything can install a chart next to other objects.
 */
export function withoutOtherCharts(snapshots: Versions<Snapshot>): Versions<Snapshot> {
  const files = [...new Set([...snapshots.before.files.values(), ...snapshots.after.files.values()])]
  const chartFiles = files.filter(({ path }) => isChartFile(path))
  if (chartFiles.length === 0 || VERSIONS.some(version => snapshots[version].settings.deployments)) return snapshots

  const folders = new Set(chartFiles.map(({ path }) => resolvePath(path, '..')))
  const outermostChartOf = (path: string) => ['', ...listPathPrefixes(path)].find(folder => folders.has(folder))
  const changed = VERSIONS.flatMap(version => findChangedFiles(snapshots, version))
  const isOnlyForHelm = (file: SourceFile) =>
    chartFoldersAround(file.path).some(folder => folders.has(folder)) ||
    (outermostChartOf(file.path) !== undefined && file.objects().length === 0 && file.unreadReason === undefined)
  if (!changed.every(isOnlyForHelm) || files.some(mayInstallChart)) return snapshots

  const declarations = groupBy(
    files.filter(({ path }) => /(?:^|\/)(?:Chart|requirements)\.yaml$/.test(path)),
    ({ path }) => outermostChartOf(path),
  )
  const declaredNames = memoize((folder: string | undefined) => new Set(declarations.get(folder)?.flatMap(namesIn)))
  const chartNames = memoize((folder: string | undefined) => (declarations.get(folder) ?? []).flatMap(chartNameIn))
  const mayDependOn = (parent: string | undefined, child: string | undefined) =>
    chartNames(child).some(name => name === undefined || declaredNames(parent).has(name))

  const charts = [...declarations.keys()]
  const affected = closureOf(
    changed.map(({ path }) => outermostChartOf(path)),
    child => charts.filter(parent => mayDependOn(parent, child)),
  )
  const needed = closureOf(affected, parent => charts.filter(child => mayDependOn(parent, child)))
  return withoutFiles(
    snapshots,
    files.filter(({ path }) => !needed.has(outermostChartOf(path))),
  )
}

const mayInstallChart = (file: SourceFile): boolean =>
  isKustomization(file.path) ||
  (isManifestFileName(file.path) && !file.path.endsWith('/values.yaml') && isEntryFile(file))

/** Every word, and so also the name of each dependency. */
const namesIn = (file: SourceFile): string[] => file.text().match(/[\w.-]+/g) ?? []

/** undefined if the name is written in an unusual way, and so can be any. */
function chartNameIn(file: SourceFile): (string | undefined)[] {
  return isChartFile(file.path) ? [/^name: *["']?([\w.-]+)["']? *\r?$/m.exec(file.text())?.[1]] : []
}

function closureOf<T>(start: Iterable<T>, neighborsOf: (item: T) => readonly T[]): Set<T> {
  const reached = new Set(start)
  for (const item of reached) for (const neighbor of neighborsOf(item)) reached.add(neighbor)
  return reached
}
