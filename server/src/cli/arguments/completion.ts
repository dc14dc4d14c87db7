/**
 * Generates shell completion scripts from the command declarations. The scripts complete a word without starting Node.
 */

import { quoteForShell } from '../../base/shell.ts'
import type { Command } from './command.ts'
import { HELP_OPTION, listSpellings, type Option, takesValue } from './declaration.ts'

export const COMPLETION_SCRIPTS: ReadonlyMap<string, (commands: readonly Command[]) => string> = new Map([
  ['bash', formatBash],
  ['zsh', formatZsh],
  ['fish', formatFish],
])

const optionsOf = ({ options }: Command): [string, Option][] => Object.entries({ ...options, ...HELP_OPTION })

const firstSentence = (text: string): string => text.replace(/\.(?: .*)?$/, '')

function formatBash(commands: readonly Command[]): string {
  return `_whichrule() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} words= options=
  # Bash splits --format=json into three words.
  if [[ $current == = ]]; then current=; elif [[ $previous == = ]]; then previous=\${COMP_WORDS[COMP_CWORD-2]}; fi
  if ((COMP_CWORD == 1)); then
    words='${commands.map(({ name }) => name).join(' ')}'
  else
    case \${COMP_WORDS[1]} in
${commands.map(formatBashCommand).join('\n')}
    esac
  fi
  [[ $current == -* ]] && words=$options
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _whichrule whichrule
`
}

/** If there are no words, Bash completes file names. */
function formatBashCommand(command: Command): string {
  const options = optionsOf(command)
  const valueCases = options
    .filter(([, option]) => takesValue(option))
    .map(([name, option]) => `${listSpellings(name, option).join('|')}) words='${option.choices?.join(' ') ?? ''}' ;;`)
  return `      ${command.name})
        options='${options.flatMap(([name, option]) => listSpellings(name, option)).join(' ')}'
        case $previous in
          ${[...valueCases, `*) words='${command.listWords?.().join(' ') ?? ''}' ;;`].join('\n          ')}
        esac ;;`
}

function formatZsh(commands: readonly Command[]): string {
  return `#compdef whichrule
_whichrule() {
  if ((CURRENT == 2)); then
    local -a names=(
      ${commands.map(({ name, summary }) => quoteForShell(`${name}:${summary}`)).join('\n      ')}
    )
    _describe command names
    return
  fi
  shift words
  ((CURRENT--))
  case $words[1] in
${commands.map(formatZshCommand).join('\n')}
  esac
}
if [[ $funcstack[1] == _whichrule ]]; then _whichrule "$@"; else compdef _whichrule whichrule; fi
`
}

function formatZshCommand(command: Command): string {
  const specs = optionsOf(command).flatMap(([name, option]) =>
    listSpellings(name, option).map(spelling => formatZshOption(spelling, option)),
  )
  const rest = command.listWords ? `*:name:(${command.listWords().join(' ')})` : '*:path:_files'
  return `    ${command.name}) _arguments ${[...specs, rest].map(quoteForShell).join(' \\\n      ')} ;;`
}

function formatZshOption(spelling: string, option: Option): string {
  const name = option.multiple ? `*${spelling}` : spelling
  const description = `[${firstSentence(option.description).replace(/[[\]:]/g, '\\$&')}]`
  if (!takesValue(option)) return name + description
  const otherValues = option.isPath ? '_files' : ' '
  const action = option.choices ? `(${option.choices.join(' ')})` : otherValues
  return `${name}${spelling.startsWith('--') ? '=' : '+'}${description}:value:${action}`
}

function formatFish(commands: readonly Command[]): string {
  const lines = commands.flatMap(command => {
    const inCommand = ['-n', `__whichrule_runs ${command.name}`]
    return [
      ['-n', '__fish_use_subcommand', '-f', '-a', command.name, '-d', command.summary],
      ...(command.listWords ? [[...inCommand, '-f', '-a', command.listWords().join(' ')]] : []),
      ...optionsOf(command).map(([name, option]) => [...inCommand, ...listFishFlags(name, option)]),
    ]
  })
  return `function __whichrule_runs
  set -l words (commandline -opc)
  test "$words[2]" = $argv[1]
end
${lines.map(words => `complete -c whichrule ${words.map(quoteForShell).join(' ')}\n`).join('')}`
}

function listFishFlags(name: string, option: Option): string[] {
  const { choices, isPath, description } = option
  const valueFlags = isPath ? ['-r', '-F'] : ['-x']
  return [
    ...listSpellings(name, option).flatMap(text =>
      text.startsWith('--') ? ['-l', text.slice(2)] : ['-s', text.slice(1)],
    ),
    ...(takesValue(option) ? valueFlags : []),
    ...(choices ? ['-a', choices.join(' ')] : []),
    '-d',
    firstSentence(description),
  ]
}
