import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'

const OPTIONS = {
  stdio: { description: 'Communicate over standard input and output.' },
  'node-ipc': { description: 'Communicate over the IPC channel of the parent Node process.' },
  socket: { value: 'PORT', description: 'Connect to a local port that the editor listens on.' },
  pipe: {
    value: 'NAME',
    isPath: true,
    isVerbatim: true,
    description: 'Connect to a pipe or socket file that the editor listens on.',
  },
} as const

export const lspCommand: Command<typeof OPTIONS> = {
  name: 'lsp',
  summary: 'start the language server for editors (--stdio)',
  examples: ['whichrule lsp --stdio'],
  usage: ['OPTION'],
  notes: [
    'An editor starts this command. See "Set up other editors" in Whichrule\'s docs (docs/editors.md in this package).',
  ],
  options: OPTIONS,
  exitStatus: '0 after a normal shutdown, 1 if the editor closed the connection without one, 2 the command failed.',
  run,
}

/** With a transport, bin/whichrule.mjs starts the server instead of the command line. */
function run(): ExitStatus {
  throw new CommandError('lsp is started by an editor and needs a transport: whichrule lsp --stdio.')
}
