/**
 * Rewrites a Go template for helmfile. Helm's engine has other rules for missing keys and for functions such as `get`, and
 * takes a placeholder for true. So fields, conditions and all functions become calls of functions.ts.
 */

import { RenderError } from '../../helm/model/failure.ts'
import type { Source } from '../../helm/model/trace.ts'
import type { Template } from '../../helm/template/execute.ts'
import { type Command, type Operand, type Pipeline, parseTemplate, type Statement } from '../../helm/template/parse.ts'
import type { Span } from '../../yaml/tree.ts'

/** In front of each function's name, so that the engine does not find its own function first. */
export const FUNCTION_PREFIX = 'helmfile '

const NOT_TYPOS = new Set(['isDir', 'isFile', 'env', 'exec', 'readDir'])

export interface CompiledTemplate extends Template {
  definitions: ReadonlyMap<string, Template>
}

interface Compiler {
  id: string
  sites: number
  source: Source
  /** The current statement. */
  span: Span
}

const constant = (value: string): Operand => ({ type: 'constant', value, fields: [] })

const call = (name: string, args: Operand[]): Command => ({
  head: { type: 'function', name: FUNCTION_PREFIX + name, fields: [] },
  args,
})

const group = (...commands: Command[]): Operand => ({
  type: 'pipeline',
  pipeline: { slots: [], isAssignment: false, commands },
  fields: [],
})

/** The site is passed as the item of a list, because only an item has a place. */
function decide(compiler: Compiler, name = 'if'): Command {
  const { id, source, span } = compiler
  const site = { value: `${compiler.sites++} ${id}`, place: { source, key: undefined, value: span } }
  return call(name, [{ type: 'constant', value: [site], fields: [] }])
}

/** Lists what an operand is made of, without calling a function or failing at a missing key. */
function listIngredients(operand: Operand): Operand[] {
  const fields = operand.fields.map(constant)
  if (operand.type === 'function') return [constant(operand.name), ...fields]
  if (operand.type === 'constant') return [operand]
  if (operand.type !== 'pipeline') return [group(call('peek', [{ ...operand, fields: [] }, ...fields]))]
  const parts = operand.pipeline.commands.flatMap(({ head, args }) => [head, ...args].flatMap(listIngredients))
  return [constant('('), ...parts, constant(')'), ...fields]
}

function compileOperand(compiler: Compiler, operand: Operand): Operand {
  if (operand.fields.length > 0)
    return group(call('.', [compileOperand(compiler, { ...operand, fields: [] }), ...operand.fields.map(constant)]))
  if (operand.type === 'pipeline') return { ...operand, pipeline: compilePipeline(compiler, operand.pipeline) }
  if (operand.type !== 'function' || operand.name === 'and' || operand.name === 'or') return operand
  return { ...operand, name: FUNCTION_PREFIX + operand.name }
}

const isOr = (head: Operand): boolean => head.type === 'function' && head.name === 'or'

function compileCommand(compiler: Compiler, { head, args }: Command): Command {
  const compiled = args.map(arg => compileOperand(compiler, arg))
  // Only a method has both fields and arguments.
  if (head.fields.length > 0 && args.length > 0)
    return { head: { ...compileOperand(compiler, { ...head, fields: [] }), fields: head.fields }, args: compiled }
  // `or` returns an unknown argument, and skips the later ones that can also decide it.
  if (isOr(head)) return call('or', [...args.flatMap(listIngredients), group({ head, args: compiled })])
  // `and` would skip an unknown argument.
  const isAnd = head.type === 'function' && head.name === 'and'
  return {
    head: compileOperand(compiler, head),
    args: isAnd ? compiled.map(arg => group({ head: arg, args: [] }, decide(compiler, 'and'))) : compiled,
  }
}

function compilePipeline(compiler: Compiler, pipeline: Pipeline): Pipeline {
  // `a | or b` becomes `or b (a)`, so that it has all of its arguments.
  const commands: Command[] = []
  for (const { head, args } of pipeline.commands) {
    const piped = isOr(head) && commands.length > 0 ? [group(...commands.splice(0))] : []
    commands.push({ head, args: [...args, ...piped] })
  }
  return { ...pipeline, commands: commands.map(command => compileCommand(compiler, command)) }
}

function compileStatements(compiler: Compiler, statements: readonly Statement[]): Statement[] {
  return statements.map(statement => {
    if (!('pipeline' in statement) || !statement.pipeline) return statement
    compiler.span = { start: statement.start, end: statement.end }
    const pipeline = compilePipeline(compiler, statement.pipeline)
    if (!('body' in statement)) return { ...statement, pipeline }
    pipeline.commands.push(decide(compiler, statement.type === 'range' ? 'range' : 'if'))
    const body = compileStatements(compiler, statement.body)
    return { ...statement, pipeline, body, otherwise: compileStatements(compiler, statement.otherwise) }
  })
}

/** `id` tells the conditions of this template from those of others. */
export function compileTemplate(text: string, source: Source, id: string): CompiledTemplate {
  const parsed = parseTemplate(text, NOT_TYPOS)
  if (parsed.error) throw new RenderError(parsed.error.message, 'failure', source.locate(parsed.error.span))
  const compiler = { id, sites: 0, source, span: { start: 0, end: 0 } }
  const compile = (body: Statement[]): Template => ({ body: compileStatements(compiler, body), source })
  const definitions = new Map([...parsed.definitions].map(([name, body]) => [name, compile(body)]))
  return { ...compile(parsed.body), definitions }
}
