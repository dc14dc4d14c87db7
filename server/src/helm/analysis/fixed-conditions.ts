/**
 * Finds the statements that no value can reach. A helper with two calling conventions starts with `if hasKey . "context"`, and
 * a call with a literal `dict` always takes the same branch.
 */

import { memoize, memoizeUntilDropped } from '../../base/memoize.ts'
import type { LoadedChart } from '../load/load.ts'
import type { ChartFile } from '../model/types.ts'
import { parseTemplateFile } from '../render/plan.ts'
import type { Command, Operand, Pipeline, Statement } from '../template/parse.ts'
import {
  buildCallGraph,
  findCallPath,
  listIncludedNames,
  listOperands,
  type PathToStatement,
  type PlacedStatement,
} from './call-graph.ts'

/** Returns the path to a statement without the calls whose arguments make a helper skip it. It has no templates if all do. */
export function findPossiblePath(chart: LoadedChart, targetStatement: PlacedStatement): PathToStatement {
  const { callersOf, pathTo } = buildCallGraph(chart)
  const helpers = new Set<string>()
  let hasSkippingCall = false
  const path = findCallPath(targetStatement, callee => {
    const { definition = '' } = callee
    helpers.add(definition)
    const callers = callersOf(definition).filter(caller => canRun(caller, callee, definition))
    hasSkippingCall ||= callers.length < callersOf(definition).length
    return callers
  })
  return hasSkippingCall && ![...helpers].some(createHiddenCallTest(chart)) ? path : pathTo(targetStatement)
}

/** Creates a test for the helpers that a computed name, or a text for `tpl`, can include. The call graph lacks these calls. */
const createHiddenCallTest = memoizeUntilDropped((chart: LoadedChart) => {
  const statements = buildCallGraph(chart).statements.map(({ statement }) => statement)
  const hasComputedName = statements.flatMap(listCommands).some(includesComputedName)
  const texts = [...statements.flatMap(listIncludedNames), ...listDataFiles(chart).map(file => file.text())]
  return memoize((name: string) => hasComputedName || texts.some(text => text !== name && text.includes(name)))
})

/** A library's README shows a call of each helper. */
const listDataFiles = ({ files, subcharts }: LoadedChart): ChartFile[] => [
  ...[...files].flatMap(([path, file]) => (path.startsWith('templates/') || path.endsWith('.md') ? [] : file)),
  ...subcharts.flatMap(listDataFiles),
]

const listCommands = (statement: Statement): Command[] =>
  [statement, ...listOperands(statement)].flatMap(part => ('pipeline' in part ? (part.pipeline?.commands ?? []) : []))

/** A name that starts with .Template.BasePath is that of a file, and not of a helper. */
function includesComputedName(command: Command): boolean {
  const [name] = command.args
  if (!isFunction(command, 'include') || textOf(name) !== undefined) return false
  return !innerPipeline(name)?.commands[0]?.args.some(({ fields }) => fields.at(-1) === 'BasePath')
}

/** False if the keys that a caller passes make the first condition of a helper skip the statement `callee`. */
function canRun({ statement: call }: PlacedStatement, callee: PlacedStatement, definition: string): boolean {
  let outermost = callee.parent
  while (outermost?.control.parent) outermost = outermost.control.parent
  // An earlier statement could add a key.
  const first = parseTemplateFile(callee.file)
    .definitions.get(definition)
    ?.find(({ type }) => type !== 'text')
  if (first?.type !== 'if' || first !== outermost?.control.statement) return true
  const keys = findLiteralKeys(call, definition)
  if (!keys || listIncludedNames(call).filter(name => name === definition).length > 1) return true
  return decideByKeys(first.pipeline, keys) !== (outermost.branch === 'otherwise')
}

const callOf = ({ commands: [command, ...further] }: Pipeline): Command | undefined =>
  further.length === 0 ? command : undefined

const isFunction = ({ head }: Command, name: string): boolean =>
  head.type === 'function' && head.name === name && head.fields.length === 0

const textOf = (operand: Operand | undefined): string | undefined =>
  operand?.type === 'constant' && typeof operand.value === 'string' ? operand.value : undefined

const innerPipeline = (operand: Operand | undefined): Pipeline | undefined =>
  operand?.type === 'pipeline' && operand.fields.length === 0 ? operand.pipeline : undefined

/** Returns the keys of the argument, if a statement starts with `include NAME (dict "a" … "b" …)`, or is such a `template`. */
function findLiteralKeys(statement: Statement, name: string): string[] | undefined {
  const argument = findArgument(statement, name)
  const call = argument && callOf(argument)
  if (!call || !isFunction(call, 'dict')) return undefined
  const keys = call.args.filter((_, i) => i % 2 === 0).map(textOf)
  return keys.every(key => key !== undefined) ? keys : undefined
}

function findArgument(statement: Statement, name: string): Pipeline | undefined {
  if (!('pipeline' in statement) || !statement.pipeline) return undefined
  const [first] = statement.pipeline.commands
  if (statement.type === 'template')
    return statement.name === name ? (innerPipeline(callOf(statement.pipeline)?.head) ?? statement.pipeline) : undefined
  return first && isFunction(first, 'include') && textOf(first.args[0]) === name
    ? innerPipeline(first.args[1])
    : undefined
}

/** Evaluates a condition for a "." with these keys. Returns undefined if they do not decide it. */
function decideByKeys(condition: Pipeline | undefined, keys: readonly string[]): boolean | undefined {
  const call = condition && callOf(condition)
  if (!call) return undefined
  const [dict, key] = call.args
  if (isFunction(call, 'hasKey')) {
    const text = textOf(key)
    return dict?.type === 'dot' && dict.fields.length === 0 && text !== undefined ? keys.includes(text) : undefined
  }
  const results = call.args.map(arg => decideByKeys(innerPipeline(arg), keys))
  if (results.includes(undefined)) return undefined
  if (isFunction(call, 'and')) return results.every(Boolean)
  if (isFunction(call, 'or')) return results.some(Boolean)
  return isFunction(call, 'not') ? !results[0] : undefined
}
