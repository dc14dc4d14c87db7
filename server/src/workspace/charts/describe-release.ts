/** Formats a release for the line "Assumes". */

import type { Release } from '../../helm/model/types.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { relativePath, resolvePath, toFolderPrefix } from '../files/paths.ts'

export const shortenChartPath = (path: string, { folder }: Chart): string =>
  path.includes('://') ? relativePath(folder, resolvePath(path)) : path.replace(toFolderPrefix(folder), '')

/**
 * Formats a release as an assumption: "chart shop with values.yaml + prod.yaml, release web, namespace default". `shownSet`
 * has no secret values (see `maskSetArgument`).
 */
export function describeRelease(
  chart: Chart,
  files: readonly string[],
  shownSet: readonly string[],
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
): string {
  const values = ['values.yaml', ...files.map(path => shortenChartPath(path, chart)), ...shownSet]
  return `chart ${chart.name} with ${values.join(' + ')}, release ${name}, namespace ${namespace}`
}

/** Lists what is assumed about a release that an installer leaves open: "chart shop in namespace default". */
export function listAssumptionsOfOpenRelease(
  chart: Chart,
  { name, namespace }: Partial<Record<'name' | 'namespace', string | undefined>>,
  shownSet: readonly string[] = [],
): string[] {
  const parts = [
    ...(shownSet.length > 0 ? [`with ${shownSet.join(' + ')}`] : []),
    ...(name === undefined ? [] : [`as release ${name}`]),
    ...(namespace === undefined ? [] : [`in namespace ${namespace}`]),
  ]
  return parts.length > 0 ? [`chart ${chart.name} ${parts.join(' ')}`] : []
}
