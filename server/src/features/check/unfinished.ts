import type { Problem } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'

/** The lines of a text from `from` up to but not including `to`. */
interface Lines {
  from: number
  to: number
}

/** Finds the problems of a text alone, without other files. */
type CheckText = (text: string) => Task<Problem[]>

/** No text can follow at any column. */
const CLOSED = Number.POSITIVE_INFINITY

/**
 * While a line is typed, only the problems that do not depend on it are shown. One in the same list item, such as a rule,
 * must also exist without the line. One elsewhere must also exist without the whole item. `problems` are those of the current
 * text, with the other files.
 */
export function* findFinishedProblems(
  text: string,
  line: number,
  problems: Problem[],
  check: CheckText,
): Task<Problem[]> {
  // A line that cannot be parsed yet says nothing about the rest of the document.
  if (problems.length === 0 || problems.some(isSyntaxError)) return []
  const lines = text.split(/\r\n|\r|\n/)
  const entry = findBlock(lines, line)
  const item = findEnclosingItem(lines, line) ?? entry
  // At the end of the document, more text can follow at any column. Otherwise it can only follow inside of the item.
  const nextLine = findNextLine(lines, entry)
  const openColumn = nextLine === undefined ? 0 : CLOSED
  const openColumnInItem = nextLine === undefined ? 0 : indentOf(nextLine) + 1

  const isIn = ({ range: { start } }: Problem, block: Lines) => isLineIn(start.line, block)
  const inItem = problems.filter(problem => isIn(problem, item) && !isIn(problem, entry))
  const elsewhere = problems.filter(problem => !isIn(problem, item))
  const kept = new Set([
    ...(yield* keepLasting(inItem, () => removeBlock(lines, entry, openColumnInItem), check)),
    ...(yield* keepLasting(elsewhere, () => removeBlock(lines, item, openColumn), check)),
  ])

  // `check` cannot find what other files cause. That is kept, except on the keys above the line, such as a selector.
  const enclosing = new Set(listEnclosingLines(lines, line))
  const rest = elsewhere.filter(problem => !kept.has(problem) && !enclosing.has(problem.range.start.line))
  const ofTextAlone = new Set(rest.length > 0 ? (yield* check(text)).map(problem => identifyProblem(problem)) : [])
  for (const problem of rest) if (!ofTextAlone.has(identifyProblem(problem))) kept.add(problem)
  return problems.filter(problem => kept.has(problem))
}

/** A text in which the lines of a block are empty. `addedCount` lines follow the block. */
interface ShortenedText {
  text: string
  block: Lines
  addedCount: number
}

/** Template actions represent the text that can still follow, so that rules do not report it as missing. */
function removeBlock(lines: readonly string[], block: Lines, openColumn: number): ShortenedText {
  const added = createContinuationLines(lines, block.from, openColumn)
  const emptied = lines.slice(0, block.to).map((line, i) => (isLineIn(i, block) ? '' : line))
  return { text: [...emptied, ...added, ...lines.slice(block.to)].join('\n'), block, addedCount: added.length }
}

/** The problems that the shortened text also has. */
function* keepLasting(problems: readonly Problem[], shorten: () => ShortenedText, check: CheckText): Task<Problem[]> {
  if (problems.length === 0) return []
  const { text, block, addedCount } = shorten()
  const lasting = new Set((yield* check(text)).map(problem => identifyProblem(problem, block.to, addedCount)))
  return problems.filter(problem => lasting.has(identifyProblem(problem)))
}

const findNextLine = (lines: readonly string[], { to }: Lines): string | undefined =>
  lines.slice(to).find(line => !isLineWithoutContent(line))

const isLineIn = (line: number, { from, to }: Lines): boolean => from <= line && line < to
const isSyntaxError = ({ rule }: Problem): boolean => rule === 'yaml/syntax'

/** The same key for a problem in a text that has `more` additional lines before line `to`. */
const identifyProblem = ({ rule, range: { start } }: Problem, to = 0, more = 0): string =>
  `${rule} ${start.line >= to + more ? start.line - more : start.line}:${start.character}`

const isLineWithoutContent = (line: string): boolean => /^\s*(#|$)/.test(line)
const indentOf = (line: string): number => line.length - line.trimStart().length

/** A line and the deeper ones below it. */
function findBlock(lines: readonly string[], from: number): Lines {
  const indent = indentOf(lines[from] ?? '')
  let to = from + 1
  if (isLineWithoutContent(lines[from] ?? '')) return { from, to }
  for (let i = to; i < lines.length; i++) {
    const line = lines[i] ?? ''
    if (isLineWithoutContent(line)) continue
    if (indentOf(line) <= indent) break
    to = i + 1
  }
  return { from, to }
}

/** The outermost list item around a line, in the line's object: a rule, a subject. */
function findEnclosingItem(lines: readonly string[], line: number): Lines | undefined {
  let item: number | undefined
  for (const at of listEnclosingLines(lines, line)) {
    const text = (lines[at] ?? '').trimStart()
    // An item of a List is an object itself.
    if (/^- +apiVersion:/.test(text)) break
    if (/^-(\s|$)/.test(text)) item = at
  }
  return item === undefined ? undefined : { ...findBlock(lines, item), from: item }
}

/** The line and the lines above that contain it, starting with the innermost. */
function listEnclosingLines(lines: readonly string[], line: number): number[] {
  const around: number[] = []
  let indent = Number.POSITIVE_INFINITY
  for (let i = line; i >= 0 && indent > 0; i--) {
    const text = lines[i] ?? ''
    if (i !== line && isLineWithoutContent(text)) continue
    if (indentOf(text) >= indent) continue
    around.push(i)
    indent = indentOf(text)
  }
  return around
}

/** A template line for each column, from `open` on, at which the text around a line can continue. */
function createContinuationLines(lines: readonly string[], line: number, open: number): string[] {
  const columns = new Set([...listEnclosingLines(lines, line).map(at => indentOf(lines[at] ?? '')), 0])
  return [...columns].filter(column => column >= open).map(column => `${' '.repeat(column)}{{ more }}`)
}
