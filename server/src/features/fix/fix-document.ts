import type { Fix, Problem } from '../../api/problem.ts'
import type { TextEdit } from '../../api/text.ts'
import type { Task } from '../../base/task.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { rangeOfSpan } from '../../yaml/lines.ts'
import { applyFixes } from './apply-fixes.ts'
import { type FindBrokenBuild, fixTask } from './fix-texts.ts'

/**
 * Returns the edits for all safe fixes of a document, relative to its first line. `check` returns the problems of a
 * text. If the fixes need several passes, the result is a single edit from the first change to the last.
 */
export function* fixDocument(
  document: YamlDocument,
  check: (text: string) => Problem[],
  findBrokenBuild?: FindBrokenBuild,
): Task<TextEdit[]> {
  const before = document.text
  const problems = check(before)
  const fixes = problems.flatMap(({ fixes }) => fixes.filter(fix => fix.safe))
  if (fixes.length === 0) return []
  const uri = problems[0]?.uri ?? ''
  const checkAll = (texts: { text: string }[]) => texts.flatMap(({ text }) => check(text))
  const { texts } = yield* fixTask([{ uri, text: before }], checkAll, { findBrokenBuild })
  const after = texts[0]?.text ?? before
  return findSinglePassEdits(uri, before, fixes, after) ?? differenceOf(document, after)
}

/** Returns the fixes' individual edits if a single pass already produces `after`. */
function findSinglePassEdits(
  uri: string,
  before: string,
  fixes: readonly Fix[],
  after: string,
): TextEdit[] | undefined {
  const { applied, texts } = applyFixes(new Map([[uri, before]]), fixes)
  if (texts.get(uri) !== after) return undefined
  return applied.flatMap(({ edits }) => edits.map(({ range, newText }) => ({ range, newText })))
}

/** The difference between two texts, as one edit of whole lines. */
function differenceOf(document: YamlDocument, after: string): TextEdit[] {
  const { text } = document
  if (text === after) return []
  const shorter = Math.min(text.length, after.length)
  let start = 0
  while (start < shorter && text[start] === after[start]) start++
  start = text.lastIndexOf('\n', start - 1) + 1
  let tail = 0
  while (tail < shorter - start && text[text.length - 1 - tail] === after[after.length - 1 - tail]) tail++
  while (tail > 0 && text[text.length - 1 - tail] !== '\n') tail--
  const range = rangeOfSpan({ document, index: 0, offset: 0, line: 0 }, { start, end: text.length - tail })
  return [{ range, newText: after.slice(start, after.length - tail) }]
}
