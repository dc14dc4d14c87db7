/** Guesses what a word with variables can stand for in a script. This is a text search, and nothing is evaluated. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { canBecomeText, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { withoutComments } from './named-by-script.ts'
import type { SourceFile } from './source-file.ts'

/** $NAME, ${NAME:-default}, Make's $(NAME), and the output of a command. */
const VARIABLE = /\$+(?:\w+|\{[^}]*\}+|\([^)]*\))/g

const ASSIGNMENT = /(?:^|[;&|({])[ \t]*(?:(?:export|local|readonly) +)?(\w+) *([:?]?)= *([^;\n]*)/gm

/** Maps each variable that has one plain value to it. Make's `?=` only gives a default. */
const readConstants = memoizeByObject((script: SourceFile): Map<string, string> => {
  const assignments = Map.groupBy(withoutComments(script.text()).matchAll(ASSIGNMENT), ([, name = '']) => name)
  return new Map(
    assignments.entries().flatMap(([name, [[, , operator, written = ''], ...others]]) => {
      const value = /^["']?([\w:.@-]+)["']?\s*$/.exec(written)?.[1]
      return value !== undefined && others.length === 0 && operator !== '?' ? [[name, value] as const] : []
    }),
  )
})

const splitWords = (text: string): string[] => text.split(/[^a-zA-Z\d]+/).filter(word => word !== '')

type ListScripts = () => readonly SourceFile[]

/** Lists the words of a script, and of the lines of other scripts that name it. */
function listWordsAround(script: SourceFile, listScripts: ListScripts): Set<string> {
  const name = fileNameOfPath(script.path)
  const calls = listScripts()
    .filter(caller => caller.text().includes(name))
    .flatMap(caller => caller.text().split('\n'))
    .filter(line => line.includes(name))
  return new Set([script.text(), ...calls].map(withoutComments).flatMap(splitWords))
}

/**
 * A variable without a constant can be anything, which would match every name. So the script or one of its callers must have
 * the rest of the value, as a default, an argument or the item of a loop.
 */
export function canExpandTo(word: string, value: string, script: SourceFile, listScripts: ListScripts): boolean {
  const pattern = word.replace(VARIABLE, text => readConstants(script).get(text.replace(/[${}()]/g, '')) ?? PLACEHOLDER)
  if (!pattern.includes(PLACEHOLDER)) return pattern === value
  if (!canBecomeText(pattern, value)) return false
  const known = listWordsAround(script, listScripts).union(new Set(splitWords(pattern)))
  return splitWords(value).every(part => known.has(part))
}
