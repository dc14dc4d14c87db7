/**
 * Joins an unquoted request, as in `explain get pods -n shop`, into one string, so that quoted and unquoted requests
 * share a parser.
 */

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { formatCommandLine } from '../../base/shell.ts'
import { isHttpLine } from '../../request/line/http-line.ts'
import { LINE_VERBS } from '../../request/line/verb-line.ts'
import { isErrorText } from '../../request/parse-request.ts'
import { parseFileDescriptor, type Token, tokenize, wordsOfToken } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import type { CliArguments, Options } from '../arguments/declaration.ts'
import { createSuggestion, formatTypedCommand } from '../arguments/near-misses.ts'

/** The parts of a request that "kubectl auth can-i" has as options. */
export const REQUEST_OPTIONS = {
  as: { value: 'USER', description: 'The user, such as alice. A service account is NAMESPACE/NAME.' },
  'as-group': { value: 'GROUP', multiple: true, description: 'A group of the user.' },
  'all-namespaces': { short: 'A', description: 'The request is for all namespaces.' },
  subresource: { value: 'NAME', description: 'The subresource, such as log.' },
  selector: { short: 'l', value: 'K=V,…', description: 'The labels of the requested object.' },
} as const

type RequestValues = CliArguments<typeof REQUEST_OPTIONS>['values']

const REQUEST_NAMES: ReadonlySet<string> = new Set(Object.keys(REQUEST_OPTIONS))

/** Our long options that kubectl also has. After "kubectl", they belong to its command, as all short options do. */
const KUBECTL_OPTIONS: ReadonlySet<string> = new Set(
  [...REQUEST_NAMES, 'namespace', 'filename', 'kustomize', 'output', 'context'].map(name => `--${name}`),
)

/** Joins an unquoted kubectl command into one argument, and keeps Whichrule's own options separate. */
export function joinKubectlCommand(args: readonly string[], options: Options): readonly string[] {
  const tokens = tokenize(args, options)
  const first = tokens.find(token => token.kind === 'word')
  if (first?.value !== 'kubectl') return args
  const ownOptions = tokens.filter(token => token.index > first.index && isOwnOption(token))
  const ownIndexes = new Set(ownOptions.flatMap(token => wordsOfToken(token).map((_, i) => token.index + i)))
  const command = args.filter((_, i) => i >= first.index && !ownIndexes.has(i))
  return [...args.slice(0, first.index), joinWords(command), ...ownOptions.flatMap(wordsOfToken)]
}

const isOwnOption = (token: Token): boolean =>
  token.kind === 'option' && !!token.declared && token.spelling.startsWith('--') && !KUBECTL_OPTIONS.has(token.spelling)

const joinWords = (words: readonly string[]): string =>
  words.map(word => (/^$|[\s"'\\]/.test(word) ? `"${word.replace(/["\\]/g, '\\$&')}"` : word)).join(' ')

const hasName = (token: Token, ...names: string[]): boolean =>
  token.kind === 'option' && names.includes(token.declared?.name ?? '')

/**
 * Rewrites a positional request to the option --request: `get pods -n shop` becomes `--request="get pods -n shop"`.
 * After a quoted request, -n stays a separate option.
 */
export function extractRequest(tokens: readonly Token[], command: string, options: Options, cwd: string): Token[] {
  if (tokens.some(token => hasName(token, 'request', 'requests'))) return [...tokens]
  const words = tokens.filter(token => token.kind === 'word')
  const texts = words.map(({ value }) => value ?? '')
  rejectRedirection(texts, command, cwd)
  rejectCanI(tokens, command)
  const start = findUnquotedRequest(texts, cwd)
  const replace = (requestTokens: readonly Token[], text: string) => [
    ...tokenize([`--request=${text}`], options),
    ...tokens.filter(token => !requestTokens.includes(token)),
  ]
  if (start === undefined) {
    const quotedRequest = words.find(({ value = '' }) => isQuotedRequest(value, cwd))
    return quotedRequest ? replace([quotedRequest], quotedRequest.value ?? '') : [...tokens]
  }
  const path = words.slice(start + 2).find(({ value = '' }) => isCertainPath(value, cwd))
  if (path) {
    const correctedWords = tokens.flatMap(token => [...(token === path ? ['-f'] : []), ...wordsOfToken(token)])
    throw createSuggestion(
      'after a request without quotes, a path needs -f.',
      formatTypedCommand([command, ...correctedWords]),
    )
  }
  const requestTokens = [...words.slice(start), ...tokens.filter(token => hasName(token, 'namespace'))]
  return replace(requestTokens, joinWords(requestTokens.flatMap(wordsOfToken)))
}

const isPath = (word: string, cwd: string): boolean =>
  parseFileDescriptor(word) !== undefined || /\*.|\.(?:ya?ml|json)$/.test(word) || existsSync(resolve(cwd, word))

/** A folder such as "web" can also be the name of an object, but "web/" and "web.yaml" cannot reasonably be. */
const isCertainPath = (word: string, cwd: string): boolean =>
  word === '-' || (/^\.|\/$|\.(?:ya?ml|json)$/.test(word) && existsSync(resolve(cwd, word)))

/** Every request has a space, an arrow or a brace, and is not the name of a file. */
const isQuotedRequest = (word: string, cwd: string): boolean =>
  /\s|.->|.→|^\{"/.test(word) && !existsSync(resolve(cwd, word))

/** The index of the first word of a request without quotes. Paths can come before it. */
function findUnquotedRequest(words: readonly string[], cwd: string): number | undefined {
  const isSource = (i: number) => words[i + 1] === '->' || words[i + 1] === '→'
  const start = words.findIndex((word, i) => LINE_VERBS.has(word) || isSource(i) || !isPath(word, cwd))
  const first = words[start]
  if (first === undefined) return undefined
  if (LINE_VERBS.has(first)) return start
  return start < words.length - 1 && !words.some(word => isQuotedRequest(word, cwd)) ? start : undefined
}

/** A shell reads "web -> db 5432" as "web - 5432", and redirects the output to the file db. */
function rejectRedirection([source = '', dash]: readonly string[], command: string, cwd: string): void {
  if (dash !== '-' || isPath(source, cwd) || isQuotedRequest(source, cwd)) return
  throw new CommandError(
    'the shell has read the ">" of "->" as a redirection, and has created a file. Put the connection in quotes:',
    `  ${formatCommandLine([command, `${source} -> DESTINATION PORT`])}`,
  )
}

/** Suggests the request without kubectl's "auth can-i". */
function rejectCanI(tokens: readonly Token[], command: string): void {
  const words = tokens.filter(token => token.kind === 'word')
  const prefix = words.slice(0, words[0]?.value === 'auth' ? 2 : 1)
  if (prefix.at(-1)?.value !== 'can-i') return
  const meant = tokens.flatMap(token => (prefix.some(word => word === token) ? [] : wordsOfToken(token)))
  throw createSuggestion('a request starts with its verb.', formatTypedCommand([command, ...meant]))
}

/** Converts the request options, such as --as, back to arguments. */
export function listRequestFlags(values: RequestValues): string[] {
  return Object.entries(values).flatMap(([name, value]) => {
    if (!REQUEST_NAMES.has(name)) return []
    return [value].flat().flatMap(text => (typeof text === 'string' ? [`--${name}`, text] : [`--${name}`]))
  })
}

/** HTTP lines have words instead of flags. */
const HTTP_WORDS: ReadonlyMap<string, string> = new Map([
  ['--as', 'as'],
  ['--as-group', 'group'],
])

/** Adds --as and the other options of a request to its text. */
export function withRequestFlags(text: string, { as, ...others }: RequestValues): string {
  const flags = [...(as === undefined ? [] : ['--as', as]), ...listRequestFlags(others)]
  if (flags.length === 0) return text
  if (isErrorText(text) || /^\s*\{|\n./.test(text))
    throw new CommandError(`${flags[0]} cannot be used with an error or a document.`)
  if (isHttpLine(text)) return `${text} ${joinWords(flags.map(flag => HTTP_WORDS.get(flag) ?? flag))}`
  // The words after "--" are the command of "kubectl exec".
  return text.replace(/ -- |$/, end => ` ${joinWords(flags)}${end}`)
}
