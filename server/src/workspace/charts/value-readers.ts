/** Finds the template statements that may read a value, from their text alone. */

import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { type CallGraph, listOperands, type PlacedStatement } from '../../helm/analysis/call-graph.ts'

/**
 * Finds the statements that may read one of these values, given as dotted paths. For "rbac.create", these use
 * ".Values.rbac.create" or ".Values.rbac", or the relative ".create" in a file that has "with .Values.rbac".
 */
export function findValueReaders(keys: readonly string[], graph: CallGraph): PlacedStatement[] {
  if (keys.length === 0) return []
  // Also try each key without its first segment, because a subchart's values are nested under its name.
  const changedKeys = new Set(keys.flatMap(key => [key, key.replace(/^[^.]*\./, '')]))
  const suffixesByPrefix = groupBy(
    [...changedKeys].flatMap(key =>
      listKeyPrefixes(key.split('.')).map(prefix => ({ prefix, rest: key.slice(prefix.length + 1) })),
    ),
    ({ prefix }) => prefix,
  )
  const isChanged = (path: readonly string[]) =>
    suffixesByPrefix.has(path.join('.')) || listKeyPrefixes(path).some(prefix => changedKeys.has(prefix))

  const directReaders = graph.statements.filter(placed => listValuesPaths(placed).some(isChanged))
  const relativeReaders = [...groupBy(directReaders, ({ file }) => file)].flatMap(([file, readers]) => {
    const paths = new Set(readers.flatMap(listValuesPaths).map(path => path.join('.')))
    const suffixes = [...paths].flatMap(path => suffixesByPrefix.get(path) ?? [])
    const relativePaths = new Set(suffixes.flatMap(({ rest }) => listKeyPrefixes(rest.split('.'))))
    return graph
      .statementsIn(file)
      .filter(placed =>
        listFieldChains(placed).some(fields => fields.length > 0 && relativePaths.has(fields.join('.'))),
      )
  })
  return [...directReaders, ...relativeReaders]
}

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
 * Whether a reader only opens a map above the value, as `range .Values.apps` does for "apps.web.image.tag", and its file
 * neither names a further step of the key nor prints a whole map.
 */
export function onlyOpensMap(reader: PlacedStatement, key: string, graph: CallGraph): boolean {
  const { statement, file } = reader
  if (statement.type === 'template' || (statement.type === 'action' && statement.pipeline.slots.length === 0))
    return false
  const path = listValuesPaths(reader).find(steps => key.startsWith(`${steps.join('.')}.`))
  if (!path) return false
  const rest = key.split('.').slice(path.length)
  if (statement.type === 'range' && rest.length === 1) return false
  const words = new Set(
    graph.statementsIn(file).flatMap(placed => [...listFieldChains(placed).flat(), ...listStrings(placed)]),
  )
  return !rest.some(step => words.has(step)) && !PRINTS_WHOLE_MAP.test(file.text())
}

const PRINTS_WHOLE_MAP = /\bto\w+ +(?:\.|\$\w+)[ )|}]|[ {(](?:\.|\$\w+) *\| *to[A-Z]/

/** Turns ["a", "b"] into ["a", "a.b"]. */
const listKeyPrefixes = (steps: readonly string[]): string[] => steps.map((_, i) => steps.slice(0, i + 1).join('.'))
