/** Guesses what a word with variables can stand for in a script. This is a text search, and nothing is evaluated. */

import { fileNameOfPath } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { canBecomeText, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { withoutComments } from './named-by-script.ts'
import type { SourceFile } from './source-file.ts'

/** $NAME, ${NAME:-default}, Make's $(NAME), and the output of a command. */
const VARIABLE = /\$+(?:\w+|\{[^}]*\}+|\([^)]*\))/g

const ASSIGNMENT = /(?<![\w$.{-])(\w+) *([:?]?)= *(?=([^;\n]*))/g

/** A loop, or the variables that `read` fills. */
const OTHER_SETTER = /\b(?:for|select) +(\w+)(?: +in\b| *;)|\bread +([^;|&<\n]*)/g

const QUOTED = /"[^"\n]*"|'[^'\n]*'/g

/** Maps each variable that has one plain value to it. Make's `?=` only gives a default. */
const readConstants = memoizeByObject((script: SourceFile): Map<string, string> => {
  const text = withoutComments(script.text())
  const assignments = Map.groupBy(text.matchAll(ASSIGNMENT), ([, name = '']) => name)
  for (const [, looped, read] of text.replace(QUOTED, '').matchAll(OTHER_SETTER))
    for (const name of (looped ?? read ?? '').split(/\s+/)) assignments.delete(name)
  return new Map(
    assignments.entries().flatMap(([name, [[, , operator, written = ''], ...others]]) => {
      const value = /^["']?([\w:.@-]+)["']?\s*$/.exec(written)?.[1]
      return value !== undefined && others.length === 0 && operator !== '?' ? [[name, value] as const] : []
    }),
  )
})

const splitWords = (text: string): string[] => text.split(/[^a-zA-Z\d]+/).filter(word => word !== '')

type ListScripts = () => readonly SourceFile[]

/** Lists the words that the variables and arguments of a script can get: in itself, in a file that it names, or from a caller. */
function listWordsAround(script: SourceFile, listScripts: ListScripts): string[] {
  const name = fileNameOfPath(script.path)
  const named = listScripts().filter(({ path }) => script.text().includes(fileNameOfPath(path)))
  const callers = listScripts().filter(caller => caller.text().includes(name))
  const functions = Array.from(script.text().matchAll(FUNCTION), ([, keyword, plain]) => keyword ?? plain)
  return [
    ...[script, ...named].flatMap(listLines).flatMap(line => SETS_VARIABLE.exec(line)?.[1] ?? []),
    ...listLines(script).filter(line => functions.includes(/[\w-]+/.exec(line)?.[0])),
    ...callers.flatMap(listLines).filter(line => line.includes(name)),
  ].flatMap(splitWords)
}

const listLines = (script: SourceFile): string[] => withoutComments(script.text()).split('\n')

const FUNCTION = /\bfunction +([\w-]+)|^[ \t]*([\w-]+) *\(\)/gm

/** An assignment, a default, a loop, or a variable of a pipeline. */
const SETS_VARIABLE = /(?:(?<![\w.-])\w+ *[:?+]?=|\$\{\w+:?-|\bfor +\w+ +in |^\s*[A-Z_\d]+: )(.*)/

/** Replaces each variable with its constant, or else with a placeholder. */
export const expandConstants = (word: string, script: SourceFile): string =>
  word.replace(VARIABLE, text => readConstants(script).get(text.replace(/[${}()]/g, '')) ?? PLACEHOLDER)

/** A variable without a constant can be anything, which would match every name. So the scripts must have the rest of the value. */
export function canExpandTo(word: string, value: string, script: SourceFile, listScripts: ListScripts): boolean {
  const pattern = expandConstants(word, script)
  if (!pattern.includes(PLACEHOLDER)) return pattern === value
  if (!canBecomeText(pattern, value)) return false
  const known = new Set([
    ...splitWords(pattern),
    ...splitWords(word.replace(/\$[{(]?\w+/g, ' ')),
    ...listWordsAround(script, listScripts),
  ])
  return splitWords(value).every(part => known.has(part))
}
