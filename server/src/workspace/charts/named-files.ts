import { memoizeByObject } from '../../base/memoize.ts'
import { buildCallGraph, listOperands } from '../../helm/analysis/call-graph.ts'
import { matchesGlob } from '../../helm/functions/pattern.ts'
import type { Chart } from '../../helm/render/chart.ts'
import { listAncestorFolders, toFolderPrefix } from '../files/paths.ts'
import type { Charts } from './find-charts.ts'

/**
 * Checks whether a template of the enclosing chart references a file by path or glob, as in `.Files.Get
 * "files/patch.yaml"`.
 */
export function isNamedByTemplate(path: string, charts: Charts): boolean {
  const chart = listAncestorFolders(path).flatMap(folder => charts.at(folder) ?? [])[0]
  if (!chart) return false
  const pathInChart = path.slice(toFolderPrefix(chart.folder).length)
  return listPathConstants(chart).some(pattern => matchesGlob(pattern, pathInChart))
}

const listPathConstants = memoizeByObject((chart: Chart): string[] =>
  buildCallGraph(chart.loaded)
    .statements.flatMap(({ statement }) => listOperands(statement))
    .flatMap(operand => (operand.type === 'constant' && typeof operand.value === 'string' ? operand.value : []))
    .filter(text => /\/|\.(?:ya?ml|json)$/.test(text)),
)
