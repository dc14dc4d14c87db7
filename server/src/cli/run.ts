import { toPrintableLine } from '../base/printable.ts'
import {
  collectArguments,
  normalizePathTokens,
  type Token,
  tokenize,
  withPortableSeparators,
} from './arguments/arguments.ts'
import { type Command, CommandError, type ExitStatus } from './arguments/command.ts'
import { formatCommandHelp, formatProgramHelp } from './arguments/help.ts'
import {
  createSuggestion,
  findMistake,
  formatWithDownload,
  guessCommand,
  hideSecretsInWords,
  isUrl,
} from './arguments/near-misses.ts'
import { AmbiguousRevisionError } from './baseline/ambiguous-revision.ts'
import { createCompletionCommand, createHelpCommand, versionCommand } from './commands/about.ts'
import { allowCommand } from './commands/allow.ts'
import { checkCommand } from './commands/check.ts'
import { coverageCommand } from './commands/coverage.ts'
import { diffCommand } from './commands/diff.ts'
import { downloadCommand } from './commands/download.ts'
import { explainCommand } from './commands/explain.ts'
import { lspCommand } from './commands/lsp.ts'
import { permissionsCommand } from './commands/permissions.ts'
import { reachCommand } from './commands/reach.ts'
import { rulesCommand } from './commands/rules.ts'
import { servedCommand } from './commands/served.ts'
import { targetsCommand } from './commands/targets.ts'
import { extractRequest, joinKubectlCommand } from './questions/request-arguments.ts'
import type { Terminal } from './terminal/terminal.ts'

const COMMANDS: readonly Command[] = [
  checkCommand,
  explainCommand,
  allowCommand,
  diffCommand,
  permissionsCommand,
  reachCommand,
  coverageCommand,
  targetsCommand,
  downloadCommand,
  servedCommand,
  rulesCommand,
  lspCommand,
  createCompletionCommand(() => COMMANDS),
  versionCommand,
  createHelpCommand(() => COMMANDS),
]

/** Options that stand for a command. */
const COMMAND_OPTIONS: ReadonlyMap<string, string> = new Map([
  ['--help', 'help'],
  ['-h', 'help'],
  ['--version', 'version'],
  ['-V', 'version'],
  ['-v', 'version'],
])

/** Runs a command line: takes the arguments after the program's name, and returns the exit status. */
export async function runCli(args: string[], terminal: Terminal): Promise<ExitStatus> {
  const words = args.map(word => withPortableSeparators(word, terminal.cwd))
  try {
    const status = await dispatch(words, terminal)
    return terminal.hasFailed() ? 2 : status
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    const { message, details } = error instanceof AmbiguousRevisionError ? error.withCommands(words) : error
    terminal.fail(message, details)
    return 2
  }
}

async function dispatch([word, ...rest]: string[], terminal: Terminal): Promise<ExitStatus> {
  if (word === undefined) throw new CommandError('no command given.', `\n${formatProgramHelp(COMMANDS)}`)
  const command = findCommand(COMMAND_OPTIONS.get(word) ?? word)
  if (!command) throw describeUnknownCommand(word, rest, terminal.cwd)
  if (beforeDashes(rest).some(isHelp)) {
    await terminal.out(formatCommandHelp(command, terminal.width))
    return 0
  }
  const tokens = tokenizeFor(command, rest)
  rejectMistakes(tokens, command)
  if (findUrl(command, rest)) throw suggest('a PATH cannot be a URL.', command, rest)
  const withRequest = takesRequest(command)
    ? extractRequest(tokens, command.name, command.options, terminal.cwd)
    : tokens
  return command.run(collectArguments(normalizePathTokens(withRequest, command, terminal.cwd)), terminal)
}

/** Only suggests a command line that is valid: a corrected option can still have a wrong value. */
function rejectMistakes(tokens: readonly Token[], command: Command): void {
  const { message, corrected } = findMistake(tokens, command) ?? {}
  if (message === undefined) return
  const isValid = corrected && !findMistake(tokenizeFor(command, corrected), command)
  throw isValid ? suggest(message, command, corrected) : new CommandError(message)
}

const findCommand = (word: string | undefined): Command | undefined => COMMANDS.find(({ name }) => name === word)

const takesRequest = ({ options }: Command): boolean => 'request' in options

const tokenizeFor = (command: Command, args: readonly string[]): Token[] =>
  tokenize(takesRequest(command) ? joinKubectlCommand(args, command.options) : args, command.options)

/** Finds a URL that is given as a PATH. In a request, a URL is the destination of a connection. */
function findUrl(command: Command, args: readonly string[]): string | undefined {
  const tokens = tokenizeFor(command, args).filter(token => token.kind !== 'word' || !takesRequest(command))
  return collectArguments(tokens).positionals.find(isUrl)
}

const suggest = (message: string, command: Command, args: readonly string[]): CommandError =>
  createSuggestion(message, formatWithDownload([command.name, ...args], findUrl(command, args)))

function describeUnknownCommand(word: string, rest: readonly string[], cwd: string): CommandError {
  const names = COMMANDS.map(({ name }) => name)
  const [guess, ...args] = guessCommand([word, ...rest], names, cwd) ?? []
  const command = findCommand(guess)
  const [shownWord] = hideSecretsInWords([word])
  // A suggestion with control characters could not be printed as it has to be typed.
  if (!command || toPrintableLine(word) !== word)
    return new CommandError(`unknown command ${shownWord}. Commands: ${names.join(', ')}.`)
  const corrected = findMistake(tokenizeFor(command, args), command)?.corrected ?? args
  return suggest(`"${shownWord}" is not a command.`, command, corrected)
}

const isHelp = (word: string): boolean => word === '--help' || word === '-h'

const beforeDashes = (args: string[]): string[] => (args.includes('--') ? args.slice(0, args.indexOf('--')) : args)
