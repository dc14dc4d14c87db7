import { type ParseArgsConfig, parseArgs } from 'node:util'
import { findNearestWord } from '../kubernetes/nearest.ts'
import { CommandError } from './command.ts'

type Options = NonNullable<ParseArgsConfig['options']>

/** Parses the options and paths of a command line. Throws a CommandError that names the wrong word. */
export function parseCliArguments<T extends Options>(args: string[], options: T) {
  rejectOdd(args, options)
  try {
    return parseArgs({ args, options, allowPositionals: true, strict: true })
  } catch (error) {
    throw new CommandError(firstSentence(error))
  }
}

function rejectOdd(args: string[], options: Options): void {
  const { tokens } = parseArgs({ args, options, allowPositionals: true, strict: false, tokens: true })
  for (const token of tokens) {
    if (token.kind !== 'option') continue
    const option = Object.hasOwn(options, token.name) ? options[token.name] : undefined
    if (!option) throw new CommandError(`unknown option ${token.rawName}.${hint(token.name, options)}`)
    const takesValue = option.type === 'string'
    if (takesValue && token.value === undefined) throw new CommandError(`${token.rawName} needs a value.`)
    if (!takesValue && token.value !== undefined) throw new CommandError(`${token.rawName} does not take a value.`)
  }
}

function hint(name: string, options: Options): string {
  const guess = findNearestWord(name, Object.keys(options))
  return guess === undefined ? '' : ` Did you mean --${guess}?`
}

/** parseArgs explains at length; its first sentence names the problem. */
function firstSentence(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  return `${message.split(/\.\s|\n/, 1)[0]?.replace(/\.$/, '')}.`
}
