/** The commands about the program itself. */

import { listOr } from '../../base/wording.ts'
import { type Command, CommandError, type ExitStatus } from '../arguments/command.ts'
import { COMPLETION_SCRIPTS } from '../arguments/completion.ts'
import { formatCommandHelp, formatProgramHelp } from '../arguments/help.ts'
import { createSuggestion, guessCommand } from '../arguments/near-misses.ts'
import { VERSION } from '../arguments/version.ts'
import type { Terminal } from '../terminal/terminal.ts'

type ListCommands = () => readonly Command[]

const SHELLS = [...COMPLETION_SCRIPTS.keys()]

export const createCompletionCommand = (listCommands: ListCommands): Command => ({
  name: 'completion',
  summary: `print the completion script for ${listOr(SHELLS)}`,
  examples: [
    'eval "$(whichrule completion bash)"',
    'source <(whichrule completion zsh)',
    'whichrule completion fish | source',
  ],
  usage: [SHELLS.join('|')],
  notes: [
    'To enable completion permanently, add the example line for your shell to ~/.bashrc, to ~/.zshrc after compinit, or to ~/.config/fish/config.fish.',
  ],
  options: {},
  exitStatus: '0 success, 2 unknown shell.',
  listWords: () => SHELLS,
  run({ positionals: [shell = ''] }, terminal) {
    const formatScript = COMPLETION_SCRIPTS.get(shell)
    if (!formatScript) throw new CommandError(`completion needs a shell: ${listOr(SHELLS)}.`)
    return print(formatScript(listCommands()), terminal)
  },
})

export const createHelpCommand = (listCommands: ListCommands): Command => ({
  name: 'help',
  summary: 'show the examples and options of a command',
  examples: ['whichrule help explain'],
  usage: ['[COMMAND]'],
  options: {},
  exitStatus: '0 success, 2 unknown command.',
  listWords: () => listCommands().map(({ name }) => name),
  run({ positionals: [word] }, terminal) {
    const commands = listCommands()
    if (word === undefined) return print(formatProgramHelp(commands, terminal.width), terminal)
    const command = commands.find(({ name }) => name === word)
    if (command) return print(formatCommandHelp(command, terminal.width), terminal)
    const [guess = ''] =
      guessCommand(
        [word],
        commands.map(({ name }) => name),
        terminal.cwd,
      ) ?? []
    throw createSuggestion(`unknown command ${word}.`, `whichrule help ${guess}`)
  },
})

export const versionCommand: Command = {
  name: 'version',
  summary: 'print the version',
  examples: ['whichrule version'],
  usage: [''],
  options: {},
  exitStatus: '0.',
  run: (_, terminal) => print(`${VERSION}\n`, terminal),
}

async function print(text: string, terminal: Terminal): Promise<ExitStatus> {
  await terminal.out(text)
  return 0
}
