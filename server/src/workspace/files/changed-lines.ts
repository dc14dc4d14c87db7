/** Compares two versions of a text line by line, as the page of a pull request does. */

import { diffArrays } from 'diff'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { splitLines } from '../../yaml/lines.ts'

export interface EditedLine {
  isRemoved: boolean
  /** The 0-based line in each version. In the version that lacks it, that is the place where it would be. */
  before: number
  after: number
  text: string
}

const BLANK_OR_COMMENT = /^\s*(?:$|#|\/\/|---\s*$)/

/** Lists the added and removed lines, without blank lines and comments. */
export function listEditedLines(oldLines: readonly string[], newLines: readonly string[]): EditedLine[] {
  const parts = diffArrays([...oldLines], [...newLines], { maxEditLength: INPUT_LIMITS.editedLines })
  if (!parts) return [...listOneSidedLines(oldLines, newLines, true), ...listOneSidedLines(newLines, oldLines, false)]
  const lines: EditedLine[] = []
  let [before, after] = [0, 0]
  for (const { value, added, removed } of parts)
    for (const text of value) {
      if ((added || removed) && !BLANK_OR_COMMENT.test(text)) lines.push({ isRemoved: removed, before, after, text })
      if (!added) before++
      if (!removed) after++
    }
  return lines
}

function listOneSidedLines(lines: readonly string[], others: readonly string[], isRemoved: boolean): EditedLine[] {
  const known = new Set(others)
  return lines.flatMap((text, line) =>
    known.has(text) || BLANK_OR_COMMENT.test(text) ? [] : { isRemoved, before: line, after: line, text },
  )
}

/** Returns the first added line, or else the first removed one. Lines with `word` are preferred. */
export function findEditedLine(
  { before, after }: Record<'before' | 'after', string>,
  word = '',
): EditedLine | undefined {
  const lines = listEditedLines(splitLines(before), splitLines(after))
  const withWord = lines.filter(({ text }) => text.includes(word))
  const candidates = withWord.length > 0 ? withWord : lines
  return candidates.find(({ isRemoved }) => !isRemoved) ?? candidates[0]
}
