import { findNearestWord } from '../../kubernetes/nearest.ts'
import { type Rejected, requestProblem } from './problem.ts'
import type { Word } from './words.ts'

/** Flags by each of their spellings ("--namespace", "-n"); `name` is the long one. */
export type FlagTable = ReadonlyMap<string, FlagSpec>

interface FlagSpec {
  name: string
  takes: 'value' | 'nothing'
}

/** The words of a line: flags and other arguments. */
export interface Arguments {
  positional: Word[]
  flags: ReadonlyMap<string, readonly Word[]>
  /** The words after "--". */
  rest: Word[]
}

/**
 * Parses a flag specification such as "-n --namespace NAME, -A --all-namespaces". An uppercase word means that the flag
 * takes a value.
 */
export function parseFlagTable(text: string): FlagTable {
  const table = new Map<string, FlagSpec>()
  for (const flag of text.split(',')) {
    const words = flag.trim().split(/\s+/)
    const spellings = words.filter(word => word.startsWith('-'))
    const spec: FlagSpec = {
      name: spellings.at(-1) ?? '',
      takes: spellings.length < words.length ? 'value' : 'nothing',
    }
    for (const spelling of spellings) table.set(spelling, spec)
  }
  return table
}

/** Reads "--name value", "--name=value", "-nvalue", "-it" and "--" as command-line tools do. */
export function parseFlags(words: readonly Word[], table: FlagTable, endOffset: number): Arguments | Rejected {
  const positional: Word[] = []
  const flags = new Map<string, Word[]>()
  for (let i = 0; i < words.length; i++) {
    const word = words[i] as Word
    if (word.text === '--') return { positional, flags, rest: words.slice(i + 1) }
    if (word.quoted || !word.text.startsWith('-') || word.text === '-') positional.push(word)
    else {
      const flagResult = readFlag(word, words[i + 1], table, endOffset)
      if ('problem' in flagResult) return flagResult
      for (const { name, value } of flagResult.given) {
        const values = flags.get(name)
        if (values) values.push(value)
        else flags.set(name, [value])
      }
      if (flagResult.tookNext) i++
    }
  }
  return { positional, flags, rest: [] }
}

/** The number of flags and their values before the first other word. */
export function countLeadingFlags(words: readonly Word[], table: FlagTable, end: number): number | Rejected {
  let at = 0
  for (let word = words[0]; word && !word.quoted && word.text.startsWith('-'); word = words[at]) {
    const read = readFlag(word, words[at + 1], table, end)
    if ('problem' in read) return read
    at += read.tookNext ? 2 : 1
  }
  return at
}

interface ParsedFlags {
  given: { name: string; value: Word }[]
  tookNext: boolean
}

/** Parses one flag, whose value may be the next word. A missing value is reported at `endOffset`. */
function readFlag(word: Word, nextWord: Word | undefined, table: FlagTable, endOffset: number): ParsedFlags | Rejected {
  const equalsIndex = word.text.indexOf('=')
  const spelling = equalsIndex < 0 ? word.text : word.text.slice(0, equalsIndex)
  const inlineValue =
    equalsIndex < 0
      ? undefined
      : { ...word, text: word.text.slice(equalsIndex + 1), offset: word.offset + equalsIndex + 1 }
  const spec = table.get(spelling)
  if (!spec)
    return readShortFlags(word, nextWord, table, endOffset) ?? requestProblem(word.offset, unknownFlag(spelling, table))
  if (spec.takes === 'nothing' || inlineValue) {
    return { given: [{ name: spec.name, value: inlineValue ?? { ...word, text: 'true' } }], tookNext: false }
  }
  if (!nextWord) return requestProblem(endOffset, `"${spelling}" needs a value.`)
  return { given: [{ name: spec.name, value: nextWord }], tookNext: true }
}

/** Parses combined short flags: "-it" is "-i -t", and "-nshop" is "-n shop". Returns undefined if a flag is unknown. */
function readShortFlags(
  word: Word,
  nextWord: Word | undefined,
  table: FlagTable,
  endOffset: number,
): ParsedFlags | Rejected | undefined {
  if (word.text.startsWith('--')) return undefined
  const parsedFlags: ParsedFlags['given'] = []
  for (let i = 1; i < word.text.length; i++) {
    const spec = table.get(`-${word.text[i]}`)
    if (!spec) return undefined
    const value = { ...word, text: word.text.slice(i + 1), offset: word.offset + i + 1 }
    if (spec.takes === 'nothing') parsedFlags.push({ name: spec.name, value: { ...word, text: 'true' } })
    else if (value.text !== '') return { given: [...parsedFlags, { name: spec.name, value }], tookNext: false }
    else if (!nextWord) return requestProblem(endOffset, `"-${word.text[i]}" needs a value.`)
    else return { given: [...parsedFlags, { name: spec.name, value: nextWord }], tookNext: true }
  }
  return { given: parsedFlags, tookNext: false }
}

function unknownFlag(spelling: string, table: FlagTable): string {
  const suggestion = findNearestWord(spelling, table.keys())
  return `Unknown flag "${spelling}".${suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`}`
}

/** If a flag is repeated, the last value counts. */
export const flagValue = ({ flags }: Arguments, name: string): string | undefined => flags.get(name)?.at(-1)?.text

/** "--watch" and "--watch=true", not "--watch=false". */
export function isBooleanFlagOn({ flags }: Arguments, name: string): boolean {
  const text = flags.get(name)?.at(-1)?.text
  return text !== undefined && text !== 'false'
}
