/** Lets the code in features/ search for the chart values that enable a template. */

import { buildCallGraph } from '../../helm/analysis/call-graph.ts'
import type { ValueSearch } from '../../helm/analysis/offered-values.ts'
import type { InstalledChart } from './install.ts'
import { canPrintKind } from './template-kinds.ts'

export {
  findListValues,
  findToggleValues,
  nestValues,
  type ValueChange,
  type ValueSearch,
} from '../../helm/analysis/offered-values.ts'

/** Creates a value search over the templates that can print one of these kinds, including subchart templates. */
export function searchInTemplates(
  { chart, release }: Pick<InstalledChart, 'chart' | 'release'>,
  kinds: readonly string[],
): ValueSearch {
  const files = new Set(buildCallGraph(chart.loaded).statements.map(({ file }) => file))
  const templates = [...files].filter(file => canPrintKind(file, kinds))
  return { chart, release, templates: new Set(templates), kinds }
}

export const formatCutSearch = ({ name }: InstalledChart['chart']): string =>
  `Not tried: further values of the chart ${name}, because the search took too many steps`
