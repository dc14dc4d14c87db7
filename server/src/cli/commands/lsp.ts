import { parseCliArguments } from '../arguments.ts'
import { type Command, CommandError, type ExitStatus } from '../command.ts'

const HELP = `whichrule lsp: start the language server for editors.

Usage: whichrule lsp --stdio

An editor starts it and communicates with it over standard input and output.
whichrule-language-server --stdio does the same. docs/editors.md explains how to set up editors.

Options:
  --stdio              Standard input and output.
  --node-ipc           The IPC channel of the Node process that forked this one.
  --socket PORT        A local port that the editor listens on.
  --pipe NAME          A pipe or socket file that the editor listens on.
  --help               Show this help.

Exit status: 0 after a normal shutdown, 1 if the editor closed the connection without one, 2 the
command failed.
`

const OPTIONS = {
  stdio: { type: 'boolean' },
  'node-ipc': { type: 'boolean' },
  socket: { type: 'string' },
  pipe: { type: 'string' },
} as const

export const lspCommand: Command = {
  name: 'lsp',
  summary: 'start the language server for editors (--stdio)',
  help: HELP,
  run,
}

/** With a transport, bin/whichrule.mjs starts the server instead of the command line. */
function run(args: string[]): ExitStatus {
  parseCliArguments(args, OPTIONS)
  throw new CommandError('lsp is started by an editor and needs a transport: whichrule lsp --stdio.')
}
