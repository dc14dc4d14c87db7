/** Finds helm install and helm upgrade in shell code that is not evaluated. Each variable is unknown. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { type Flag, parseArguments } from '../commands/flags.ts'
import { findSubcommand, nameProgram } from '../commands/programs.ts'
import { Budget, Symbols, toPlaceholders } from '../commands/symbols.ts'
import { blankCommentLines } from '../unevaluated-text.ts'
import { listKeysOfAssignments } from './keys.ts'
import type { WrittenRelease } from './tool.ts'

type WrittenCommand = Omit<WrittenRelease, 'span'>

/** The variables of shells, and the expressions of Azure Pipelines, CircleCI and templates. */
const VARIABLE =
  /\$?\{\{[^{}]*\}\}|\$+\{[^{}]*\}|\$\([^()]*\)|\$\[\[[^[\]]*\]\]|\$+(?:env:)?[\w@*]+|<< ?[\w-]+\.[\w.-]+ ?>>|\ue000/g
const WORD_OR_SEPARATOR = /#.*|(?:"[^"\n]*"|'[^'\n]*'|[^\s;&|])+|[\n;&|]/g
const MESSAGE = /^(?:echo|printf|write-\w+)$/i

/** Lists the words of each command. */
function splitCommands(code: string): string[][] {
  const commands: string[][] = [[]]
  for (const [token] of code.matchAll(WORD_OR_SEPARATOR)) {
    if (/^[\n;&|]$/.test(token)) commands.push([])
    else if (!token.startsWith('#')) commands.at(-1)?.push(token)
  }
  return commands
}

const unquote = (word: string): string => word.replace(/["']/g, '')

/** Returns the arguments after the subcommand, and Helm's global flags. */
function findInstallArguments(words: readonly string[], symbols: Symbols): string[] | undefined {
  const start = words.findIndex(word => nameProgram(word.replace(/^\(/, ''), symbols) === 'helm')
  if (start < 0) return undefined
  const end = words.findIndex((word, at) => at > start && /^\d?[<>]/.test(word))
  const rest = words.slice(start + 1, end < 0 ? undefined : end)
  const at = findSubcommand(rest, symbols)
  return /^(?:install|upgrade)$/.test(rest[at] ?? '') ? rest.toSpliced(at, 1) : undefined
}

function listKeysOfFlag({ name, value }: Flag): string[] {
  if (/^set(?:-\w+)?$/.test(name)) return listKeysOfAssignments(toPlaceholders(value))
  return /^(?:|(?:reset-then-)?reuse-values|post-renderer)$/.test(name) ? [PLACEHOLDER] : []
}

function readCommand(words: readonly string[], symbols: Symbols): WrittenCommand[] {
  if (MESSAGE.test(words[0] ?? '')) return []
  const args = findInstallArguments(words.map(unquote), symbols)
  // A command can be the argument of another one, as with "sh -c".
  if (!args)
    return words
      .filter(word => /^(["']).* .*\1$/.test(word))
      .flatMap(word => splitCommands(word.slice(1, -1)).flatMap(inner => readCommand(inner, symbols)))
  const { flags, name = '', chart } = parseArguments(args, symbols)
  const listValues = (wanted: string) => flags.flatMap(flag => (flag.name === wanted ? toPlaceholders(flag.value) : []))
  const isDryRun = listValues('dry-run').some(value => /^(?:|true|client|server)$/.test(value))
  if (chart === undefined || isDryRun || listValues('repo').length > 0) return []
  return [
    {
      text: symbols.describe(args.join(' ')),
      chart: toPlaceholders(chart),
      name: toPlaceholders(name),
      namespace: listValues('namespace').at(-1),
      valuesFiles: listValues('values').flatMap(paths => paths.split(',')),
      keys: flags.flatMap(listKeysOfFlag),
      postRenderer: ['post-renderer', 'post-renderer-args'].flatMap(listValues),
    },
  ]
}

export function listHelmCommands(code: string): WrittenCommand[] {
  if (!/helm/i.test(code)) return []
  // Without branches and defaults, the work is linear.
  const symbols = new Symbols({}, new Budget(Infinity))
  const marked = blankCommentLines(code)
    .replace(/[\\`^]\r?\n/g, ' ')
    .replace(VARIABLE, text =>
      symbols.create({
        key: text.slice(0, INPUT_LIMITS.helmCommands.valueLength),
        title: `$${/\w+(?=\W*$)/.exec(text.slice(-100))?.[0] ?? ''}`,
      }),
    )
  return splitCommands(marked).flatMap(words => readCommand(words, symbols))
}
