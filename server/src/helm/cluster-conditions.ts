/**
 * Statically finds the chart conditions that depend on the cluster, the release or randomness, and not only on values.
 * cluster-reads.ts tracks such reads at render time, but cannot see statements that never run.
 */

import { groupBy } from '../base/group-by.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { type CallGraph, isControlStatement, listOperands, type PlacedStatement } from './call-graph.ts'
import { UNPREDICTABLE_FUNCTION, UPGRADE_FIELDS } from './cluster-reads.ts'
import type { Operand, Statement } from './template/parse.ts'

const RELEASE_FIELDS = ['Name', 'Namespace', 'Revision']

const readsReleaseField = ({ fields }: Operand, names: readonly string[]): boolean =>
  fields.some((field, i) => field === 'Release' && names.includes(fields[i + 1] ?? ''))

const isClusterOperand = (operand: Operand): boolean =>
  operand.fields.includes('Capabilities') ||
  readsReleaseField(operand, RELEASE_FIELDS) ||
  (operand.type === 'function' && UNPREDICTABLE_FUNCTION.test(operand.name))

export const readsReleaseNameOrNamespace = (statement: Statement): boolean =>
  listOperands(statement).some(operand => readsReleaseField(operand, ['Name', 'Namespace']))

const readsReleaseName = (statement: Statement): boolean =>
  listOperands(statement).some(operand => readsReleaseField(operand, ['Name']))

/** Whether a statement asks if the release is an installation or an upgrade, also as in `index .Release "IsUpgrade"`. */
export const readsUpgradeField = (statement: Statement): boolean =>
  listOperands(statement).some(operand =>
    UPGRADE_FIELDS.some(
      name => operand.fields.includes(name) || (operand.type === 'constant' && operand.value === name),
    ),
  )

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

/**
 * Finds the statements that can depend on the cluster, the release or randomness, directly or through a variable or an
 * include.
 */
const findClusterReaders = memoizeByObject((graph: CallGraph): ReadonlySet<PlacedStatement> => {
  const variableKey = ({ file, definition }: PlacedStatement, slot: number) => `${file.path} ${definition} ${slot}`
  const usesByVariable = groupBy(
    graph.statements.flatMap(user =>
      listOperands(user.statement).flatMap(operand =>
        operand.type === 'variable' ? { user, key: variableKey(user, operand.slot) } : [],
      ),
    ),
    ({ key }) => key,
  )
  const assignmentsByControl = groupBy(
    graph.statements.filter(({ statement }) => listSlots(statement).length > 0 || isControlStatement(statement)),
    ({ parent }) => parent?.control,
  )
  const readers = new Set(graph.statements.filter(({ statement }) => listOperands(statement).some(isClusterOperand)))
  for (const reader of readers) {
    const uses = listSlots(reader.statement).flatMap(slot => usesByVariable.get(variableKey(reader, slot)) ?? [])
    const dependents = [
      ...uses.map(({ user }) => user),
      ...(assignmentsByControl.get(reader) ?? []),
      ...(reader.definition === undefined ? [] : graph.callersOf(reader.definition)),
    ]
    for (const dependent of dependents) readers.add(dependent)
  }
  return readers
})

/** The variables that a statement declares or assigns. */
const listSlots = (statement: Statement): readonly number[] =>
  ('pipeline' in statement && statement.pipeline?.slots) || []

/**
 * Checks whether every path to a statement is guarded by a condition that depends on the cluster, the release or
 * randomness.
 */
export function isBehindClusterCondition(targetStatement: PlacedStatement, graph: CallGraph): boolean {
  const readers = findClusterReaders(graph)
  const isGuarded = (placed: PlacedStatement) =>
    listEnclosingConditions(placed).some(control => readers.has(control) && !onlyDecidesName(control.statement))
  const calls = new Set([targetStatement])
  for (const call of calls) {
    if (isGuarded(call)) continue
    if (call.definition === undefined) return false
    for (const caller of graph.callersOf(call.definition)) calls.add(caller)
  }
  return true
}

function listEnclosingConditions(placed: PlacedStatement): PlacedStatement[] {
  const conditions: PlacedStatement[] = []
  for (let { parent } = placed; parent; parent = parent.control.parent) conditions.push(parent.control)
  return conditions
}
