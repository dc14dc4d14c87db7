import { existsSync } from 'node:fs'
import { isAbsolute, relative, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { createWorkTreeFinder, isPathWithin } from '../../node/files/boundary.ts'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { spellAsOnDisk } from '../../node/files/spelling.ts'
import type { Command } from './command.ts'
import { type CliArguments, listSpellings, type Option, type Options, takesValue } from './declaration.ts'

/** An option as it was typed. `declared` is missing if the command does not have it. */
export interface OptionToken {
  kind: 'option'
  index: number
  spelling: string
  value: string | undefined
  /** The value is part of the same word: "--format=json", "-ojson". */
  isInline: boolean
  declared: { name: string; option: Option } | undefined
}

/** `word` is a positional, and `dashes` is the "--" that ends the options. */
export type Token = OptionToken | { kind: 'word' | 'dashes'; index: number; value: string }

/** Splits a command line into options and other words. It accepts anything; near-misses.ts finds the mistakes. */
export function tokenize(args: readonly string[], options: Options): Token[] {
  const entries = Object.entries(options)
  const bySpelling = new Map(
    entries.flatMap(([name, option]) => listSpellings(name, option).map(text => [text, { name, option }] as const)),
  )
  const config = entries.flatMap(([name, option]) => {
    const type = takesValue(option) ? 'string' : 'boolean'
    const names = option.alias ? [name, option.alias] : [name]
    return names.map(long => [long, { type, ...(option.short && { short: option.short }) }] as const)
  })
  const { tokens } = parseArgs({
    // The arrow of a connection would be read as a short option.
    args: args.map(word => (word === '->' ? '→' : word)),
    options: Object.fromEntries(config),
    strict: false,
    tokens: true,
  })
  return tokens.map((token): Token => {
    const { index } = token
    if (token.kind === 'positional') return { kind: 'word', index, value: args[index] ?? token.value }
    if (token.kind === 'option-terminator') return { kind: 'dashes', index, value: '--' }
    const { rawName: spelling, inlineValue: isInline = false } = token
    // kubectl also accepts "-o=json".
    const value = isInline && !spelling.startsWith('--') ? token.value?.replace(/^=/, '') : token.value
    return { kind: 'option', index, spelling, value, isInline, declared: bySpelling.get(spelling) }
  })
}

/** Converts a token back to command-line arguments. */
export function wordsOfToken(token: Token): string[] {
  if (token.kind !== 'option') return [token.value]
  const { spelling, value, isInline } = token
  if (value === undefined) return [spelling]
  return isInline ? [`${spelling}=${value}`] : [spelling, value]
}

/** Splits "a,b" into two values if the option is repeatable and has fixed choices. Other values can contain commas. */
export const splitOptionValue = ({ multiple, choices }: Option, value: string): string[] =>
  multiple && choices ? value.split(',') : [value]

/** Collects option values and positionals from tokens that have already been validated. */
export function collectArguments<T extends Options>(tokens: readonly Token[]): CliArguments<T> {
  const values: Record<string, string | string[] | boolean> = {}
  const lists: Record<string, string[]> = {}
  for (const token of tokens) {
    if (token.kind !== 'option' || !token.declared) continue
    const { name, option } = token.declared
    if (option.multiple) lists[name] = [...(lists[name] ?? []), ...splitOptionValue(option, token.value ?? '')]
    else values[name] = token.value ?? true
  }
  const words = tokens.flatMap(token => (token.kind === 'word' ? [token.value] : []))
  return {
    values: { ...values, ...lists } as CliArguments<T>['values'],
    positionals: [...(lists.filename ?? []), ...words],
  }
}

/** Gives each PATH, and each option that names a path, one spelling, so that the commands can compare paths as texts. */
export const normalizePathTokens = (tokens: readonly Token[], command: Command, cwd: string): Token[] =>
  tokens.map(token =>
    token.value && isPathToken(token, command) ? { ...token, value: normalizePath(token.value, cwd) } : token,
  )

function isPathToken(token: Token, command: Command): boolean {
  if (token.kind !== 'option') return token.kind === 'word' && !command.listWords
  const { isPath = false, isVerbatim = false } = token.declared?.option ?? {}
  return isPath && !isVerbatim
}

/**
 * Spells a path as the disk does, with "/". In the current folder or a repository, it becomes relative, as the paths of configured
 * targets are. Another absolute path, such as /etc/kubernetes, is easier to read as it is.
 */
function normalizePath(word: string, cwd: string): string {
  if (parseFileDescriptor(word) !== undefined || canBeRevision(word, cwd)) return word
  const path = spellAsOnDisk(resolve(cwd, word), cwd)
  const staysAbsolute = isAbsolute(word) && !isPathWithin(cwd, path) && createWorkTreeFinder()(path) === undefined
  const name = staysAbsolute ? path : relative(cwd, path) || '.'
  return withForwardSlashes(AMBIGUOUS_NAME.test(name) ? `./${name}` : name)
}

/** Checks for a word such as "origin/main" or "git:HEAD@{1}", which has to reach Git as it was typed. */
const canBeRevision = (word: string, cwd: string): boolean =>
  !isAbsolute(word) && !word.includes('*') && !existsSync(resolve(cwd, word))

/** Without "./", such a name means standard input, an option, or the revision of --baseline. */
const AMBIGUOUS_NAME = /^-|^git:/

/**
 * Replaces the separators of Windows in a word that names a file, so that a suggested command can repeat the word in any shell.
 * Other words keep their backslashes, such as DOMAIN\user. A named pipe is not probed, because that would connect to it.
 */
export const withPortableSeparators = (word: string, cwd: string): string =>
  /^[^\\].*\\/.test(word) && existsSync(resolve(cwd, word)) ? withForwardSlashes(word) : word

const DESCRIPTOR = /^(?:-|\/dev\/stdin|\/(?:dev|proc\/self)\/fd\/(\d+))$/

/** The open descriptor that an argument means: standard input, or a shell pipe as in `check <(helm template .)`. */
export function parseFileDescriptor(word: string): number | undefined {
  const match = DESCRIPTOR.exec(word)
  return match ? Number(match[1] ?? 0) : undefined
}
