/**
 * Rewrites a Go template for helmfile. Helm's engine has other rules for missing keys and for functions such as `get`, and
 * takes a placeholder for true. So fields, conditions and all functions become calls of functions.ts.
 */

import { RenderError } from '../../helm/model/failure.ts'
import type { Source } from '../../helm/model/trace.ts'
import type { Template } from '../../helm/template/execute.ts'
import { type Command, type Operand, type Pipeline, parseTemplate, type Statement } from '../../helm/template/parse.ts'

/** In front of each function's name, so that the engine does not find its own function first. */
export const FUNCTION_PREFIX = 'helmfile '

const NOT_TYPOS = new Set(['isDir', 'isFile', 'env', 'exec', 'readDir'])

export interface CompiledTemplate extends Template {
  definitions: ReadonlyMap<string, Template>
}

interface Compiler {
  id: string
  sites: number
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

const decide = (compiler: Compiler, name = 'if'): Command =>
  call(name, [constant(`${compiler.sites++} ${compiler.id}`)])

function compileOperand(compiler: Compiler, operand: Operand): Operand {
  if (operand.fields.length > 0)
    return group(call('.', [compileOperand(compiler, { ...operand, fields: [] }), ...operand.fields.map(constant)]))
  if (operand.type === 'pipeline') return { ...operand, pipeline: compilePipeline(compiler, operand.pipeline) }
  if (operand.type !== 'function' || operand.name === 'and' || operand.name === 'or') return operand
  return { ...operand, name: FUNCTION_PREFIX + operand.name }
}

function compileCommand(compiler: Compiler, { head, args }: Command): Command {
  const compiled = args.map(arg => compileOperand(compiler, arg))
  // Only a method has both fields and arguments.
  if (head.fields.length > 0 && args.length > 0)
    return { head: { ...compileOperand(compiler, { ...head, fields: [] }), fields: head.fields }, args: compiled }
  // `or` returns an unknown argument, but `and` would skip it.
  const isAnd = head.type === 'function' && head.name === 'and'
  return {
    head: compileOperand(compiler, head),
    args: isAnd ? compiled.map(arg => group({ head: arg, args: [] }, decide(compiler, 'and'))) : compiled,
  }
}

const compilePipeline = (compiler: Compiler, pipeline: Pipeline): Pipeline => ({
  ...pipeline,
  commands: pipeline.commands.map(command => compileCommand(compiler, command)),
})

function compileStatements(compiler: Compiler, statements: readonly Statement[]): Statement[] {
  return statements.map(statement => {
    if (!('pipeline' in statement) || !statement.pipeline) return statement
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
  const compiler = { id, sites: 0 }
  const compile = (body: Statement[]): Template => ({ body: compileStatements(compiler, body), source })
  const definitions = new Map([...parsed.definitions].map(([name, body]) => [name, compile(body)]))
  return { ...compile(parsed.body), definitions }
}
