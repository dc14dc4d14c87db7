import type { Task } from '../../base/task.ts'
import type { ProblemWithoutFixes } from './problems.ts'

/** The lines of a text from `from` up to but not including `to`. */
interface Lines {
  from: number
  to: number
}

/** Finds the problems of a text alone, without other files. */
type CheckText = (text: string) => Task<ProblemWithoutFixes[]>

/** A value of `openColumn` that means that the text cannot continue at any column. */
const CLOSED = Number.POSITIVE_INFINITY

/**
 * Filters out the problems caused by the line that the user is still typing. A problem in the same list item (such as a
 * rule) is kept if it also occurs without that line. A problem elsewhere is kept if it also occurs without the whole
 * item. `problems` are the current text's problems, checked with the other files.
 */
export function* findFinishedProblems<P extends ProblemWithoutFixes>(
  text: string,
  line: number,
  problems: P[],
  check: CheckText,
): Task<P[]> {
  // While the line does not parse, the rest of the document cannot be judged.
  if (problems.length === 0 || problems.some(isSyntaxError)) return []
  const lines = text.split(/\r\n|\r|\n/)
  const entry = findBlock(lines, line)
  const item = findEnclosingItem(lines, line) ?? entry
  // At the end of the document, more text can follow at any column. Otherwise it can only follow inside of the item.
  const nextLine = findNextLine(lines, entry)
  const continuationColumn = nextLine === undefined ? 0 : CLOSED
  const continuationColumnInItem = nextLine === undefined ? 0 : indentOf(nextLine) + 1

  const isIn = ({ range: { start } }: ProblemWithoutFixes, block: Lines) => isLineIn(start.line, block)
  const problemsInItem = problems.filter(problem => isIn(problem, item) && !isIn(problem, entry))
  const problemsElsewhere = problems.filter(problem => !isIn(problem, item))
  const keptProblems = new Set([
    ...(yield* keepPersistentProblems(
      problemsInItem,
      () => removeBlock(lines, entry, continuationColumnInItem),
      check,
    )),
    ...(yield* keepPersistentProblems(problemsElsewhere, () => removeBlock(lines, item, continuationColumn), check)),
  ])

  // `check` cannot reproduce cross-file problems. Keep those, except on the keys that enclose the line, such as a
  // selector.
  const enclosingLines = new Set(listEnclosingLines(lines, line))
  const unreproducedProblems = problemsElsewhere.filter(
    problem => !keptProblems.has(problem) && !enclosingLines.has(problem.range.start.line),
  )
  const singleFileKeys = new Set(
    unreproducedProblems.length > 0 ? (yield* check(text)).map(problem => identifyProblem(problem)) : [],
  )
  for (const problem of unreproducedProblems)
    if (!singleFileKeys.has(identifyProblem(problem))) keptProblems.add(problem)
  return problems.filter(problem => keptProblems.has(problem))
}

/** A text with the lines of `block` emptied, and `addedCount` placeholder lines inserted after the block. */
interface ShortenedText {
  text: string
  block: Lines
  addedCount: number
}

/**
 * Empties the lines of a block. Inserts template actions as placeholders for text that the user may still type, so that
 * rules do not report it as missing.
 */
function removeBlock(lines: readonly string[], block: Lines, openColumn: number): ShortenedText {
  const added = createContinuationLines(lines, block.from, openColumn)
  const emptied = lines.slice(0, block.to).map((line, i) => (isLineIn(i, block) ? '' : line))
  return { text: [...emptied, ...added, ...lines.slice(block.to)].join('\n'), block, addedCount: added.length }
}

/** Keeps the problems that also occur in the shortened text. */
function* keepPersistentProblems(
  problems: readonly ProblemWithoutFixes[],
  shorten: () => ShortenedText,
  check: CheckText,
): Task<ProblemWithoutFixes[]> {
  if (problems.length === 0) return []
  const { text, block, addedCount } = shorten()
  const lasting = new Set((yield* check(text)).map(problem => identifyProblem(problem, block.to, addedCount)))
  return problems.filter(problem => lasting.has(identifyProblem(problem)))
}

const findNextLine = (lines: readonly string[], { to }: Lines): string | undefined =>
  lines.slice(to).find(line => !isLineWithoutContent(line))

const isLineIn = (line: number, { from, to }: Lines): boolean => from <= line && line < to
const isSyntaxError = ({ rule }: ProblemWithoutFixes): boolean => rule === 'yaml/syntax'

/** Returns a key made of a problem's rule and position, compensating for `more` lines inserted before line `to`. */
const identifyProblem = ({ rule, range: { start } }: ProblemWithoutFixes, to = 0, more = 0): string =>
  `${rule} ${start.line >= to + more ? start.line - more : start.line}:${start.character}`

const isLineWithoutContent = (line: string): boolean => /^\s*(#|$)/.test(line)
const indentOf = (line: string): number => line.length - line.trimStart().length

/** Returns the range of a line and the more deeply indented lines below it. */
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

/** Finds the outermost list item that contains a line within its object, such as a rule or a subject. */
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

/** Returns the line and its ancestors by indentation, innermost first. */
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

/** Creates a "{{ more }}" placeholder line for each enclosing indentation level of at least `open` columns. */
function createContinuationLines(lines: readonly string[], line: number, open: number): string[] {
  const columns = new Set([...listEnclosingLines(lines, line).map(at => indentOf(lines[at] ?? '')), 0])
  return [...columns].filter(column => column >= open).map(column => `${' '.repeat(column)}{{ more }}`)
}
