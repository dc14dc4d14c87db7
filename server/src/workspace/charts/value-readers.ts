/** Finds the template statements that may read a value, from their text alone. */

import { memoizeByObject } from '../../base/memoize.ts'
import {
  type CallGraph,
  isControlStatement,
  listOperands,
  type PlacedStatement,
} from '../../helm/analysis/call-graph.ts'
import type { Operand } from '../../helm/template/parse.ts'

/**
 * Finds the statements that may read one of these values, given as dotted paths. For "rbac.create", these use
 * ".Values.rbac.create" or ".Values.rbac", or the relative ".create" in a file that has "with .Values.rbac".
 */
export function findValueReaders(keys: readonly string[], graph: CallGraph): PlacedStatement[] {
  if (keys.length === 0) return []
  // A subchart's values are nested under its name.
  const subchartKeys = keys.flatMap(key => [key, key.replace(/^[^.]*\./, '')])
  return [
    ...findReadersAmong(graph.ownStatements, keys, graph),
    ...findReadersAmong(listSubchartStatements(graph), subchartKeys, graph),
  ]
}

const listSubchartStatements = memoizeByObject(({ statements, ownStatements }: CallGraph) =>
  statements.slice(ownStatements.length),
)

function findReadersAmong(statements: readonly PlacedStatement[], keys: readonly string[], graph: CallGraph) {
  const changedKeys = new Set(keys)
  const suffixesByPrefix = Map.groupBy(
    [...changedKeys].flatMap(key =>
      listKeyPrefixes(key.split('.')).map(prefix => ({ prefix, rest: key.slice(prefix.length + 1) })),
    ),
    ({ prefix }) => prefix,
  )
  const isChanged = (path: readonly string[]) =>
    suffixesByPrefix.has(path.join('.')) || listKeyPrefixes(path).some(prefix => changedKeys.has(prefix))

  const byFirstKey = indexByFirstKey(statements)
  const directReaders = [...new Set([...changedKeys].flatMap(key => byFirstKey.get(firstKeyOf(key)) ?? []))]
    .sort((a, b) => a.index - b.index)
    .filter(({ path }) => isChanged(path))
    .filter(({ index }, i, reads) => index !== reads[i - 1]?.index)
    .map(({ placed }) => placed)
  const relativeReaders = [...Map.groupBy(directReaders, ({ file }) => file)].flatMap(([file, readers]) => {
    const paths = new Set(readers.flatMap(listValuesPaths).map(path => path.join('.')))
    const suffixes = [...paths].flatMap(path => suffixesByPrefix.get(path) ?? [])
    // In a loop over a map, the first step is the key of an item.
    const skipped = readers.some(({ statement }) => statement.type === 'range') ? [0, 1] : [0]
    const relativePaths = new Set(
      suffixes.flatMap(({ rest }) => skipped.flatMap(count => listKeyPrefixes(rest.split('.').slice(count)))),
    )
    return graph
      .statementsIn(file)
      .filter(placed =>
        listFieldChains(placed).some(fields => fields.length > 0 && relativePaths.has(fields.join('.'))),
      )
  })
  return [...directReaders, ...relativeReaders]
}

const firstKeyOf = (path: string): string => path.replace(/\..*/s, '')

const indexByFirstKey = memoizeByObject((statements: readonly PlacedStatement[]) =>
  Map.groupBy(
    statements.flatMap((placed, index) => listValuesPaths(placed).map(path => ({ placed, index, path }))),
    ({ path }) => firstKeyOf(path[0] ?? ''),
  ),
)

const listFieldChains = ({ statement }: PlacedStatement): string[][] =>
  listOperands(statement).map(({ fields }) => fields)

const listStrings = ({ statement }: PlacedStatement): string[] =>
  listOperands(statement).flatMap(operand =>
    operand.type === 'constant' && typeof operand.value === 'string' ? operand.value : [],
  )

/** Next to all values, as in `index .Values "rbac"` or `dig "rbac" "create" false .Values.AsMap`, each string may be a key. */
const listValuesPaths = memoizeByObject((placed: PlacedStatement): string[][] =>
  listFieldChains(placed).flatMap(fields => {
    if (!fields.includes('Values')) return []
    const path = fields.slice(fields.indexOf('Values') + 1).filter(field => field !== 'AsMap')
    return path.length > 0 ? [path] : listStrings(placed).map(key => [key])
  }),
)

/**
 * Whether a reader only opens a map above the value, as `range .Values.apps` does for "apps.web.image.tag". Other statements then
 * read the value, unless the map is printed whole.
 */
export function onlyOpensMap(reader: PlacedStatement, key: string, graph: CallGraph): boolean {
  const { statement, file } = reader
  const slots = 'pipeline' in statement ? (statement.pipeline?.slots ?? []) : []
  if (!isControlStatement(statement) && slots.length === 0) return false
  const path = listValuesPaths(reader).find(steps => key.startsWith(`${steps.join('.')}.`))
  if (!path || (statement.type === 'range' && key.split('.').length === path.length + 1)) return false
  const printsMap = (placed: PlacedStatement) => {
    const operands = listOperands(placed.statement)
    const isMap = (operand: Operand) =>
      operand.type === 'dot'
        ? findSourceOfDot(placed) === reader
        : operand.type === 'variable' && operand.slot === slots.at(-1)
    return (
      operands.some(operand => operand.type === 'function' && /^to[A-Z]/.test(operand.name)) &&
      operands.some(operand => operand.fields.length === 0 && isMap(operand))
    )
  }
  return !graph.statementsIn(file).some(printsMap)
}

const findSourceOfDot = ({ parent }: PlacedStatement): PlacedStatement | undefined =>
  parent && (parent.control.statement.type === 'if' ? findSourceOfDot(parent.control) : parent.control)

/** Turns ["a", "b"] into ["a", "a.b"]. */
const listKeyPrefixes = (steps: readonly string[]): string[] => steps.map((_, i) => steps.slice(0, i + 1).join('.'))
