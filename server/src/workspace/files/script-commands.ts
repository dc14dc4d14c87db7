/** Reads what the commands of a script do with manifests. This is a text search, and nothing is evaluated. */

import { folderOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { HELP_TEXT } from '../../installers/unevaluated-text.ts'
import { canMeanPath, withoutComments } from './named-by-script.ts'
import { isInsideFolder, listPathPrefixes } from './paths.ts'
import type { SourceFile } from './source-file.ts'

/** Lists a script's commands, without comments and line continuations. */
const listCommands = (script: SourceFile): string[] =>
  script
    .text()
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .map(line => withoutComments(line))

/** Whether a command names a file, or a folder above it. A folder with further steps after it is a pattern, such as k8s/*.yaml. */
export function namesPath(command: string, path: string): boolean {
  const words = command.split(/[\s"'`=<>;,|&()]+/).map(word => word.replace(/\/[^/]*\*.*|\/+$/, ''))
  return listPathPrefixes(path).some(prefix => words.some(word => canMeanPath(word, prefix.split('/'))))
}

export const APPLY = /\b(?:kubectl|oc|\$[{(]?KUBECTL[})]?)\b.*\b(?:apply|create|replace)\b/i

/** Skaffold and Tilt list their manifests, and then run kubectl. */
const APPLIES_LIST = /^apiVersion: *skaffold\/|\bk8s_yaml\(/m

const CONTEXT = /(?:--context[= ]|use-context +)(\S+)/

const APPLIES_NOTHING = /^\W*(?:echo|printf|rm)\b|\b(?:kubectl|oc)\b.*\b(?:delete|diff|get)\b(?!.*\|)/

/** Lists the lines that run kubectl, with their continuation lines and their offsets. */
export const listKubectlCommands = memoizeByObject((script: SourceFile): { start: number; text: string }[] =>
  (/kubectl/i.test(script.text())
    ? [
        ...script
          .text()
          .replace(HELP_TEXT, text => text.replace(/./g, ' '))
          .matchAll(/(?:.*\\\r?\n)*.+/g),
      ]
    : []
  )
    .map(({ 0: written, index }) => ({ start: index, text: withoutComments(written.replace(/\\\r?\n/g, ' ')) }))
    .filter(({ text }) => /kubectl/i.test(text) && !APPLIES_NOTHING.test(text)),
)

/**
 * Lists the commands by which a script can apply manifests, in one text for each kubectl context. A path can reach kubectl through
 * a variable, a loop or a function, so the lines without kubectl count for every context.
 */
export const listApplyCommands = memoizeByObject((script: SourceFile): string[] => {
  if (!APPLY.test(script.text()) && !APPLIES_LIST.test(script.text())) return []
  const commands = listCommands(script).filter(command => !APPLIES_NOTHING.test(command))
  const byContext = new Map<string, string>()
  let current = ''
  for (const command of commands) {
    const context = CONTEXT.exec(command)?.[1]?.replace(/["'{}()]/g, '') ?? current
    if (command.includes('use-context')) current = context
    if (APPLY.test(command)) byContext.set(context, `${byContext.get(context) ?? ''} ${command.replace(CONTEXT, '')}`)
  }
  const shared = withoutAlternatives(
    commands.filter(command => !APPLY.test(command) && !CONTEXT.test(command)).join(' '),
  )
  return byContext.size > 0 ? Array.from(byContext.values(), text => `${text} ${shared}`) : [shared]
})

const ASSIGNMENT = /(?<![\w-])(\w+)=[^\s;]+/g

/** A variable that is set twice usually picks an environment. */
function withoutAlternatives(code: string): string {
  const assignments = Map.groupBy(code.matchAll(ASSIGNMENT), ([, name]) => name)
  return code.replace(ASSIGNMENT, (text, name: string) => (assignments.get(name)?.length === 1 ? text : ''))
}

/** Whether the commands of a script apply a file. With `-R -f .`, that is any file below the script. */
export const appliesPath = (commands: string, script: string, path: string): boolean =>
  namesPath(commands, path) ||
  (/\s(?:-R|--recursive)/.test(commands) &&
    /\s(?:-R?f|--filename)[ =]["']?\.\/?["']?(?!\S)/.test(commands) &&
    isInsideFolder(path, /(?:^|\/)\./.test(script) ? '' : folderOfPath(script)))

export interface ReplacedWord {
  word: string
  command: string
  /** The path of the script. */
  script: string
}

/** The expression s/WORD/ of sed, with any delimiter. */
const SUBSTITUTION = /(?<![\w/.-])s([/|#,@!~;+])([\w-]{3,})\1/g

export const listReplacedWords = memoizeByObject((script: SourceFile): ReplacedWord[] =>
  (/\bg?sed /.test(script.text()) ? listCommands(script) : [])
    .filter(command => /\bg?sed\b/.test(command))
    .flatMap(command =>
      Array.from(command.matchAll(SUBSTITUTION), ([, , word = '']) => ({ word, command, script: script.path })),
    ),
)

/**
 * Another word than one in capitals is valid as it is, so it only counts if the result goes straight to kubectl. One in capitals
 * also counts if sed gets its files from a variable.
 */
export function isReplacedIn({ word, command }: ReplacedWord, path: string): boolean {
  const isInCapitals = /^[\d_-]*[A-Z][^a-z]*$/.test(word)
  const operands = command.replace(/(["']?)\bs([/|#,@!~;+])[\w-]+\2.*?\2g?\1?/g, '')
  if (namesPath(operands, path)) return isInCapitals || APPLY.test(command)
  const readsVariable = /\bg?sed\b[^|>]*\s["']?\$|\bcat +["']?\$|\b(?:xargs|-exec) +g?sed\b/.test(operands)
  return isInCapitals && (readsVariable || APPLY.test(command)) && !/[\w-]\.(?:ya?ml|json)\b/.test(operands)
}

/** Matches what stands before the path that a command writes: a redirection, tee, or an option for the output. */
const BEFORE_OUTPUT = /(?:(?<![>\w<=-])>|\btee|\s-o|--output(?:-file)?)[ =]*["']?$/

/** Whether a line of a script writes the file at this path anew. $OUT/rbac.yaml can be anywhere, so a name alone is not enough. */
export const writesPath = (line: string, path: string): boolean =>
  Array.from(line.matchAll(/[^\s"'`=<>;|&]+/g)).some(
    ({ 0: word, index }) =>
      canMeanPath(word, path.split('/')) && !/[$%][^/]*\/[^/]*$/.test(word) && BEFORE_OUTPUT.test(line.slice(0, index)),
  )
