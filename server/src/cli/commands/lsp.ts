import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'

const OPTIONS = {
  stdio: { description: 'Standard input and output.' },
  'node-ipc': { description: 'The IPC channel of the Node process that forked this one.' },
  socket: { value: 'PORT', description: 'A local port that the editor listens on.' },
  pipe: {
    value: 'NAME',
    isPath: true,
    isVerbatim: true,
    description: 'A pipe or socket file that the editor listens on.',
  },
} as const

export const lspCommand: Command<typeof OPTIONS> = {
  name: 'lsp',
  summary: 'start the language server for editors (--stdio)',
  examples: ['whichrule lsp --stdio'],
  usage: ['OPTION'],
  notes: ['An editor starts this command. docs/editors.md in this package explains the setup.'],
  options: OPTIONS,
  exitStatus: '0 after a normal shutdown, 1 if the editor closed the connection without one, 2 the command failed.',
  run,
}

/** With a transport, bin/whichrule.mjs starts the server instead of the command line. */
function run(): ExitStatus {
  throw new CommandError('lsp is started by an editor and needs a transport: whichrule lsp --stdio.')
}
