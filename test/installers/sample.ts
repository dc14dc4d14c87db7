import type { Cell } from './cells.ts'

/** At least one cell for each cause of a false "No change" that the matrix has found. */
export const REGRESSION_CELLS = [
  // A values file in the folder is read through $values.
  'argo-multi-apart/on-in-file/folder',
  'argo-multi-alone/on-in-file/inside',
  // No entry point reaches the release of a local chart.
  'release-local-flux/on-inline/folder',
  // A changed line or value depends on the cluster.
  'release-local-flux/binding-behind-lookup/whole',
  'release-local-flux/only-template-behind-upgrade/whole',
  'chart/on-in-file-behind-upgrade/whole',
  // The ApplicationSet is not evaluated.
  'set-patched-multi/version/whole',
  // Two helmCharts items have the same chart.
  'helmcharts-remote-twice/on-inline/whole',
  // A ConfigMap has the variables for a source that is not read.
  'flux-remote/variable-from/whole',
  // The removed Application looks like the topmost one in its folder.
  'argo-path-root/removed/folder',
  // A chart moves to another namespace, and its dependency is not downloaded.
  'argo-umbrella-alone/moved/whole',
  // The folder has the ConfigMap of a release that is elsewhere.
  'release-remote-apart/on-in-config-map/folder',
]

export const DIMENSIONS = ['installer', 'change', 'call'] as const

/** Selects the regression cells, the harmless cells, and a real change for each installer, change and call that is still missing. */
export function selectSample(cells: Cell[]): Cell[] {
  const candidates = cells.filter(({ change }) => !change.isHarmless)
  const sample = candidates.filter(({ id }) => REGRESSION_CELLS.includes(id))
  for (const dimension of DIMENSIONS) {
    for (const { names } of candidates) {
      const hasName = (cell: Cell): boolean => cell.names[dimension] === names[dimension]
      if (!sample.some(hasName)) sample.push(findLeastCovered(candidates.filter(hasName), sample))
    }
  }
  return [...sample, ...cells.filter(({ change }) => change.isHarmless)]
}

/** Preferring rare names spreads the sample over all changes and calls. */
function findLeastCovered(candidates: Cell[], sample: Cell[]): Cell {
  const countSharedNames = ({ names }: Cell): number =>
    sample.flatMap(cell => DIMENSIONS.filter(dimension => cell.names[dimension] === names[dimension])).length
  return candidates.reduce((best, cell) => (countSharedNames(cell) < countSharedNames(best) ? cell : best))
}
