/** Reads what the commands of a script do with manifests. This is a text search, and nothing is evaluated. */

import { memoizeByObject } from '../../base/memoize.ts'
import { canMeanPath } from './named-by-script.ts'
import { listPathPrefixes } from './paths.ts'
import type { SourceFile } from './source-file.ts'

/** Lists a script's commands, without comments and line continuations. */
const listCommands = (script: SourceFile): string[] =>
  script
    .text()
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .map(line => line.replace(/(?:^|\s)#.*/, ''))

/** Whether a command names a file, or a folder above it. A folder with further steps after it is a pattern, such as k8s/*.yaml. */
export function namesPath(command: string, path: string): boolean {
  const words = command.split(/[\s"'`=<>;,|&()]+/).map(word => word.replace(/\/[^/]*\*.*|\/+$/, ''))
  return listPathPrefixes(path).some(prefix => words.some(word => canMeanPath(word, prefix.split('/'))))
}

const APPLY = /\b(?:kubectl|oc|\$[{(]?KUBECTL[})]?)\b.*\b(?:apply|create|replace)\b/i

const CONTEXT = /(?:--context[= ]|use-context +)(\S+)/

/** Lists the commands by which a script applies manifests, in one text for each kubectl context. A loop counts for its list. */
export const listApplyCommands = memoizeByObject((script: SourceFile): string[] => {
  if (!APPLY.test(script.text())) return []
  const byContext = new Map<string, string>()
  let current = ''
  for (const command of listCommands(script)) {
    const [, context = current] = CONTEXT.exec(command) ?? []
    if (command.includes('use-context')) current = context
    if (APPLY.test(command) || /\bfor \w+ in |\bkustomize\b/.test(command))
      byContext.set(context, `${byContext.get(context) ?? ''} ${command.replace(CONTEXT, '')}`)
  }
  return [...byContext.values()]
})

export interface ReplacedWord {
  word: string
  command: string
}

/** The expression s/WORD/ of sed, with any delimiter. */
const SUBSTITUTION = /(?<![\w/.-])s([/|#,@!~;+])([\w-]{3,})\1/g

export const listReplacedWords = memoizeByObject((script: SourceFile): ReplacedWord[] =>
  (/\bg?sed /.test(script.text()) ? listCommands(script) : [])
    .filter(command => /\bg?sed\b/.test(command))
    .flatMap(command => Array.from(command.matchAll(SUBSTITUTION), ([, , word = '']) => ({ word, command }))),
)

/** A word in capitals is no valid name, so it also counts if the command gets its files from a variable or a pipe. */
export const isReplacedIn = ({ word, command }: ReplacedWord, path: string): boolean =>
  namesPath(command.replace(SUBSTITUTION, ''), path) ||
  (!/[a-z]/.test(word) && !/[\w-]\.(?:ya?ml|json)\b/.test(command))

/** Matches what stands before the path that a command writes: a redirection, tee, or an option for the output. */
const BEFORE_OUTPUT = /(?:(?<![>\w<=-])>|\btee|\s-o|--output(?:-file)?)[ =]*["']?$/

/** Whether a line of a script writes the file at this path anew. */
export const writesPath = (line: string, path: string): boolean =>
  Array.from(line.matchAll(/[^\s"'`=<>;|&]+/g)).some(
    ({ 0: word, index }) => canMeanPath(word, path.split('/')) && BEFORE_OUTPUT.test(line.slice(0, index)),
  )
