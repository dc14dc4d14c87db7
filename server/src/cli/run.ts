import { findNearestWord } from '../kubernetes/nearest.ts'
import { createColumn } from '../output/columns.ts'
import { type Command, CommandError, type ExitStatus } from './command.ts'
import { allowCommand } from './commands/allow.ts'
import { checkCommand } from './commands/check.ts'
import { coverageCommand } from './commands/coverage.ts'
import { deploymentsCommand } from './commands/deployments.ts'
import { diffCommand } from './commands/diff.ts'
import { downloadCommand } from './commands/download.ts'
import { explainCommand } from './commands/explain.ts'
import { lspCommand } from './commands/lsp.ts'
import { permissionsCommand } from './commands/permissions.ts'
import { reachCommand } from './commands/reach.ts'
import { rulesCommand } from './commands/rules.ts'
import { servedCommand } from './commands/served.ts'
import type { Terminal } from './terminal.ts'
import { VERSION } from './version.ts'

const COMMANDS: readonly Command[] = [
  checkCommand,
  explainCommand,
  allowCommand,
  diffCommand,
  permissionsCommand,
  reachCommand,
  coverageCommand,
  deploymentsCommand,
  downloadCommand,
  servedCommand,
  rulesCommand,
  lspCommand,
]

const padName = createColumn(COMMANDS.map(({ name }) => name))

const HELP = `whichrule ${VERSION}: find mistakes in Kubernetes policies, and see which rule matches a request.

Usage: whichrule COMMAND [OPTIONS] [PATH…]

Commands:
${COMMANDS.map(({ name, summary }) => `  ${padName(name)} ${summary}`).join('\n')}

  whichrule COMMAND --help   shows help for a command
  whichrule --version        prints the version
`

/** Runs a command line: takes the arguments after the program's name, and returns the exit status. */
export async function runCli(args: string[], terminal: Terminal): Promise<ExitStatus> {
  try {
    const status = await dispatch(args, terminal)
    return terminal.hasFailed() ? 2 : status
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    terminal.fail(error.message, error.details)
    return 2
  }
}

async function dispatch([word, ...rest]: string[], terminal: Terminal): Promise<ExitStatus> {
  if (word === undefined) throw new CommandError('no command given.', `\n${HELP}`)
  if (word === '--version' || word === '-V') return print(`${VERSION}\n`, terminal)
  const wantsHelp = word === 'help' || isHelp(word)
  const name = wantsHelp ? rest[0] : word
  if (name === undefined) return print(HELP, terminal)
  const command = commandOf(name)
  if (wantsHelp || beforeDashes(rest).some(isHelp)) return print(command.help, terminal)
  return command.run(rest, terminal)
}

function commandOf(name: string): Command {
  const command = COMMANDS.find(known => known.name === name)
  if (command) return command
  const names = COMMANDS.map(known => known.name)
  const guess = findNearestWord(name, names)
  const hint = guess === undefined ? `Commands: ${names.join(', ')}.` : `Did you mean ${guess}?`
  throw new CommandError(`unknown command ${name}. ${hint}`)
}

const isHelp = (word: string): boolean => word === '--help' || word === '-h'

const beforeDashes = (args: string[]): string[] => (args.includes('--') ? args.slice(0, args.indexOf('--')) : args)

async function print(text: string, terminal: Terminal): Promise<ExitStatus> {
  await terminal.out(text)
  return 0
}
