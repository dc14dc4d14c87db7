/** Finds the mistakes in a command line, and the command that was probably meant. */

import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { hideCredentials } from '../../base/hide-credentials.ts'
import { formatCommandLine, quoteForShell } from '../../base/shell.ts'
import { listOr } from '../../base/wording.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { LINE_VERBS } from '../../request/line/verb-line.ts'
import { maskSetArgument } from '../../workspace/charts/chart-target.ts'
import { type OptionToken, splitOptionValue, type Token, wordsOfToken } from './arguments.ts'
import { type Command, CommandError } from './command.ts'
import { listSpellings, type Options, takesValue } from './declaration.ts'

/** The names that other tools have for our commands. The first row that matches is used. */
const COMMAND_HABITS: readonly [typed: RegExp, meant: string][] = [
  [/^(?:can-i|why|trace|query)$/, 'explain'],
  [/^(?:who-can|whocan|who|rbac|access)$/, 'permissions'],
  [/^(?:lint|validate|verify|scan|test|audit|analyze|apply)$/, 'check'],
  [/^fix$/, 'check --fix'],
  [/^grant$/, 'allow'],
  [/^(?:build|template|render)$/, 'served'],
  [/^(?:graph|connections)$/, 'reach'],
  [/^completions$/, 'completion'],
]

interface OptionHabit {
  typed: readonly string[]
  /** Replaces the option, if the command has its first word. An empty list removes the option. */
  meant?: readonly string[]
  reason?: string
  /** Another option that the suggestion must not have, because the typed option was meant to disable it. */
  disables?: string
}

/** The options of other tools. The first row that fits the command is used. */
const OPTION_HABITS: readonly OptionHabit[] = [
  { typed: ['-R', '-r', '--recursive'], meant: [], reason: 'Folders are always read recursively.' },
  { typed: ['-q', '--quiet'], meant: ['--severity', 'error'] },
  { typed: ['-q', '--quiet'], meant: [], reason: 'Unlike in kubectl, the exit status does not tell a denial.' },
  { typed: ['--diff'], meant: ['--dry-run'] },
  {
    typed: ['--dry-run'],
    meant: [],
    disables: '--write',
    reason: 'Only "check --fix" and "allow --write" change your files.',
  },
  { typed: ['-A', '--all-namespaces', '--all'], meant: [], reason: 'All namespaces are always read.' },
  { typed: ['--context', '--external'], reason: 'This command only reads files. Save the objects to a file first.' },
  { typed: ['--list', '--short', '--client', '--stat', '--summary'], meant: [] },
  { typed: ['--no-color', '--no-colors'], meant: [], reason: 'A pipe gets no colors, and NO_COLOR=1 disables them.' },
  { typed: ['--exit-code'], meant: [], reason: '"diff" exits with 1 for any change, unless --fail-on is given.' },
  { typed: ['--exit-zero', '--no-fail', '--soft-fail'], meant: ['--fail-on', 'never'] },
  { typed: ['-C', '--dir', '--path'], meant: ['--filename'] },
  {
    typed: ['--from', '--to', '--port', '--src', '--dst'],
    reason: 'Give a connection in quotes: whichrule explain "shop/web -> shop/db 5432"',
  },
  { typed: ['--as'], meant: ['--read-as'] },
  { typed: ['--user', '--serviceaccount'], meant: ['--as'] },
  { typed: ['--group'], meant: ['--as-group'] },
  { typed: ['--json'], meant: ['--format', 'json'] },
  { typed: ['--output-format'], meant: ['--format'] },
  { typed: ['--strict'], meant: ['--fail-on', 'warning'] },
  { typed: ['--ignore'], meant: ['--exclude'] },
  { typed: ['--file'], meant: ['--filename'] },
  { typed: ['--kube-version', '--k8s-version', '--version'], meant: ['--kubernetes-version'] },
  { typed: ['-v'], meant: ['--verbose'] },
  { typed: ['--fix', '--apply'], meant: ['--write'] },
  { typed: ['--write'], meant: ['--fix'] },
]

/** kubectl's output formats, and the closest of ours. */
const CHOICE_HABITS: ReadonlyMap<string, string> = new Map([
  ['yaml', 'json'],
  ['wide', 'text'],
  ['table', 'text'],
  ['patch', 'text'],
  ['diff', 'text'],
  ['md', 'markdown'],
])

interface Mistake {
  message: string
  /** The words that replace the token; missing if there is no guess. */
  meant?: readonly string[] | undefined
  disables?: string | undefined
}

/** An error that ends with a command to paste. */
export const createSuggestion = (message: string, line: string): CommandError =>
  new CommandError(`${message} Did you mean:`, `  ${line}`)

/**
 * Finds a mistake in the options. `corrected` is the command line with all mistakes fixed; it is absent if any mistake
 * has no likely fix.
 */
export function findMistake(tokens: readonly Token[], { name, options }: Command) {
  const mistakes = tokens.map(token =>
    token.kind === 'option' ? (checkOption(token, name, options) ?? findSecondValue(token, tokens)) : undefined,
  )
  const uncorrectable = mistakes.find(mistake => mistake && !mistake.meant)
  if (uncorrectable) return { message: uncorrectable.message }
  const first = mistakes.find(mistake => mistake !== undefined)
  const corrected = tokens
    .flatMap((token, i) => mistakes[i]?.meant ?? wordsOfToken(token))
    .filter(word => !mistakes.some(mistake => mistake?.disables === word))
  return first && { message: first.message, corrected }
}

/** An option that takes one value would otherwise drop the first one in silence. */
function findSecondValue({ spelling, value, declared }: OptionToken, tokens: readonly Token[]): Mistake | undefined {
  if (!declared || declared.option.multiple) return undefined
  const first = tokens.find(token => token.kind === 'option' && token.declared?.name === declared.name)
  if (first?.value === undefined || first.value === value) return undefined
  return {
    message: `${spelling} takes one value, but got ${hideUrlCredentials(first.value)} and ${hideUrlCredentials(value ?? '')}. Run the command once for each.`,
  }
}

/**
 * Validates one command-line option. Returns an error message, with the corrected words (`meant`) if it can guess them.
 */
function checkOption(token: OptionToken, command: string, options: Options): Mistake | undefined {
  const { spelling, value, declared: declaration, isInline } = token
  if (!declaration) return guessOption(token, command, options)
  const { name, option } = declaration
  // "-format" is parsed as -f with the value "ormat".
  const joinedName = `${spelling.slice(1)}${value}`
  if (isInline && Object.hasOwn(options, joinedName))
    return { message: `-${joinedName} needs two dashes.`, meant: [`--${joinedName}`] }
  if (!takesValue(option)) {
    if (value === undefined) return undefined
    return { message: `${spelling} does not take a value.`, meant: value === 'true' ? [spelling] : undefined }
  }
  if (value === undefined || (!isInline && /^-./.test(value))) return { message: `${spelling} needs a value.` }
  // A URL as a PATH gets a suggestion with curl instead.
  if (option.isPath && name !== 'filename' && value.includes('://'))
    return { message: `${spelling} needs a local path, not a URL.` }
  const { choices } = option
  if (!choices || splitOptionValue(option, value).every(part => choices.includes(part))) return undefined
  const guess = findNearestWord(CHOICE_HABITS.get(value) ?? value, choices)
  return { message: `${spelling} ${value}: use ${listOr(choices)}.`, meant: guess ? [spelling, guess] : undefined }
}

/** Suggests a replacement for an unknown option: the equivalent of another tool's option, or the nearest spelling. */
function guessOption({ spelling, value }: OptionToken, command: string, options: Options): Mistake {
  const message = `unknown option ${spelling}.`
  const knownSpellings = Object.entries(options).flatMap(([name, option]) => listSpellings(name, option))
  const values = value === undefined ? [] : [value]
  const otherToolOption = OPTION_HABITS.find(
    ({ typed, meant: [first] = [] }) =>
      typed.includes(spelling) && (first === undefined || knownSpellings.includes(first)),
  )
  if (otherToolOption) {
    const { meant, reason, disables } = otherToolOption
    const replacement = meant?.length === 1 ? [...meant, ...values] : meant
    return { message: reason ? `${message} ${reason}` : message, meant: replacement, disables }
  }
  const names = knownSpellings.filter(text => text.startsWith('--')).map(text => text.slice(2))
  const typed = spelling.slice(2)
  const guess = findNearestWord(typed, names) ?? names.find(name => typed.length > 2 && name.startsWith(typed))
  if (guess === undefined) return { message: `${message} "whichrule ${command} --help" lists the options.` }
  return { message, meant: [`--${guess}`, ...values] }
}

/** Guesses the intended command line when the first argument is not a command. */
export function guessCommand(args: readonly string[], names: readonly string[], cwd: string): string[] | undefined {
  const [word = '', ...rest] = args
  if (word === 'auth') return guessCommand(rest, names, cwd)
  if (word === 'can-i' && rest.includes('--list')) return ['permissions', ...rest]
  if (word.startsWith('-')) return moveCommandFirst(args, names)
  const habit = COMMAND_HABITS.find(([typed]) => typed.test(word))
  if (habit) return [...habit[1].split(' '), ...rest]
  if (LINE_VERBS.has(word) || word === 'kubectl' || word === 'can') return ['explain', ...args]
  if (existsSync(resolve(cwd, word))) return ['check', ...args]
  if (/\s|->/.test(word)) return ['explain', ...args]
  if (/[./*]/.test(word)) return ['check', ...args]
  const nearest = findNearestWord(word, names) ?? names.find(name => word.length > 2 && name.startsWith(word))
  return nearest === undefined ? undefined : [nearest, ...rest]
}

/** kubectl accepts options before the command. */
function moveCommandFirst(args: readonly string[], names: readonly string[]): string[] | undefined {
  const name = args.find(word => names.includes(word))
  if (name !== undefined) return [name, ...args.toSpliced(args.indexOf(name), 1)]
  return args.length > 1 || args[0] === '-' ? ['check', ...args] : undefined
}

export const isUrl = (word: string): boolean => /^https?:\/\//.test(word)

/** Hides the credentials of a URL argument, because errors end up in CI logs. A quoted request is left as typed. */
const hideUrlCredentials = (word: string): string => (/^\S*:\/\/\S*$/.test(word) ? hideCredentials(word) : word)

/** Matches --set and Helm's similar options, also with a typo at the end. The group is the argument after "=". */
const SET_OPTION = /^--?set[\w-]*(?:=(.*))?$/s

/** Hides what can be secret in the words of a command line: the credentials of URLs, and the values of --set. */
export const hideSecretsInWords = (words: readonly string[]): string[] =>
  words.map((word, i) => {
    const previous = SET_OPTION.exec(words[i - 1] ?? '')
    const argument = previous && previous[1] === undefined ? word : SET_OPTION.exec(word)?.[1]
    return argument ? word.slice(0, -argument.length) + maskSetArgument(argument) : hideUrlCredentials(word)
  })

/** Formats a command line that repeats the user's words. */
export const formatTypedCommand = (words: readonly string[]): string => formatCommandLine(hideSecretsInWords(words))

/** Formats a suggested command line. If a PATH is a URL, the suggestion pipes it in with curl. */
export function formatWithDownload(args: readonly string[], url: string | undefined): string {
  if (url === undefined) return formatTypedCommand(args)
  const pipedArgs = args.map(word => (word.endsWith(url) ? word.replace(url, '-') : word))
  return `curl -fsSL ${quoteForShell(hideCredentials(url))} | ${formatWithDownload(pipedArgs, undefined)}`
}
