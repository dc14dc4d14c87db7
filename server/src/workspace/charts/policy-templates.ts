/** What features need to try the values of a chart. */

import { buildCallGraph } from '../../helm/call-graph.ts'
import type { ValueSearch } from '../../helm/offered-values.ts'
import type { ChartFile } from '../../helm/types.ts'
import { findTemplateKinds, type InstalledChart } from './install.ts'

export {
  findListValues,
  findSwitchValues,
  nestValues,
  type ValueChange,
  type ValueSearch,
} from '../../helm/offered-values.ts'

/** The templates of a release that can print one of these kinds, also those of its subcharts. */
export function searchInTemplates({ chart, release }: InstalledChart, kinds: readonly string[]): ValueSearch {
  const files = new Set(buildCallGraph(chart.loaded).statements.map(({ file }) => file))
  const templates = [...files].filter(file => !/\/_[^/]*$/.test(file.path) && canPrintKind(file, kinds))
  return { chart, release, templates: new Set(templates) }
}

/** If a template computes its kinds, it is enough that it mentions one. */
export function canPrintKind(template: ChartFile, kinds: readonly string[]): boolean {
  const text = template.text()
  return findTemplateKinds(text)?.some(kind => kinds.includes(kind)) ?? kinds.some(kind => text.includes(kind))
}
