/**
 * Helpers for an answer that differs between installations, such as the staging and production overlays of one
 * application. The command line and the editor client share them.
 */

import type { Explanation, InstallationTable, TableRow } from './explanation.ts'
import { titleOfTarget } from './target-names.ts'

/** Finds the table row of an installation, by default of the shown one. */
export const findTableRow = ({ table, shown }: InstallationTable, name = shown?.name): TableRow | undefined =>
  table?.find(({ targets }) => name !== undefined && targets.includes(name))

/**
 * Replaces "depends" in `word` and `outcome.allowed` with the shown installation's verdict, which the reason and the
 * trace explain. The table and the list of all targets are removed. An answer without a table is unchanged.
 */
export function narrowToShown(explanation: Explanation): Explanation {
  const row = findTableRow(explanation)
  if (!row) return explanation
  const { word, likely, extent } = row
  const { table: _, shown: __, otherReasonIn: ___, ...rest } = explanation
  const allowed = word === 'Depends' ? 'depends' : word === 'Allowed'
  return { ...rest, word, likely, extent, targets: [], outcome: { ...rest.outcome, allowed } } as Explanation
}

/** Names the installation that a reason is about, if there is a table: "In overlays/prod: No binding grants it." */
export const attributeToShown = (reason: string, { shown }: InstallationTable): string =>
  shown ? `In ${titleOfTarget(shown.name)}: ${reason}` : reason
