/** Statically finds the chart conditions that depend on the release's name or namespace. */

import type { Operand, Statement } from '../template/parse.ts'
import { isControlStatement, listOperands } from './call-graph.ts'

const readsReleaseField = ({ fields }: Operand, names: readonly string[]): boolean =>
  fields.some((field, i) => field === 'Release' && names.includes(fields[i + 1] ?? ''))

export const readsReleaseNameOrNamespace = (statement: Statement): boolean =>
  listOperands(statement).some(operand => readsReleaseField(operand, ['Name', 'Namespace']))

const readsReleaseName = (statement: Statement): boolean =>
  listOperands(statement).some(operand => readsReleaseField(operand, ['Name']))

/**
 * Whether both branches of a condition only print a name that is built from the release's name. The "fullname" helper of
 * `helm create` has such a condition.
 */
export function onlyDecidesName(statement: Statement): boolean {
  if (!isControlStatement(statement)) return false
  return [statement.body, statement.otherwise].every(branch => {
    const printing = branch.filter(inner => inner.type !== 'text' || inner.text.trim() !== '')
    return printing.length > 0 && printing.every(inner => inner.type === 'action' && readsReleaseName(inner))
  })
}
