import type { Problem } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'

/** The lines of a text from `from` up to but not including `to`. */
interface Lines {
  from: number
  to: number
}

/**
 * The problems that do not depend on the line that is being written. Those in the same list item (a rule, a peer) also
 * have to exist without the line, and those elsewhere without the whole item. More text can follow at the end of the
 * document or item, so it is read like a template that can add to it. `problems` are the problems of the current text with
 * the other files, and `check` finds those of a text alone.
 */
export function* findFinishedProblems(
  text: string,
  line: number,
  problems: Problem[],
  check: (text: string) => Task<Problem[]>,
): Task<Problem[]> {
  if (problems.length === 0) return problems
  const lines = text.split(/\r\n|\r|\n/)
  const entry = blockAt(lines, line)
  const item = itemAround(lines, line) ?? entry
  const next = lineAfter(lines, entry)
  const open = next === undefined ? 0 : Number.POSITIVE_INFINITY
  const textWithout = (block: Lines, more: readonly string[]) =>
    [
      ...lines.map((line, i) => (isLineIn(i, block) ? '' : line)).slice(0, block.to),
      ...more,
      ...lines.slice(block.to),
    ].join('\n')
  /** Those that are also problems without some lines. This checks a whole text. */
  function* without(block: Lines, from: number, problems: readonly Problem[]): Task<Problem[]> {
    if (problems.length === 0) return []
    const more = openLines(lines, block.from, from)
    const left = yield* check(textWithout(block, more))
    const keys = new Set(left.map(problem => problemKey(problem, block.to, more.length)))
    return problems.filter(problem => keys.has(problemKey(problem)))
  }
  // A line that cannot be parsed yet hides the problems elsewhere.
  const isBroken = problems.some(isSyntax)
  const currentProblems = isBroken ? yield* check(textWithout(entry, openLines(lines, entry.from, open))) : problems
  const isIn = ({ range: { start } }: Problem, block: Lines) => isLineIn(start.line, block)
  const inItem = currentProblems.filter(problem => isIn(problem, item) && !isIn(problem, entry))
  const elsewhere = currentProblems.filter(problem => !isIn(problem, item))
  const kept = new Set([
    ...(yield* without(entry, next === undefined ? 0 : indentOf(next) + 1, inItem)),
    ...(yield* without(item, open, elsewhere)),
  ])
  // Problems that only exist because of other files are kept, except for a selector that is being written.
  const around = new Set(linesAround(lines, line))
  const others = isBroken
    ? []
    : elsewhere.filter(problem => !kept.has(problem) && !around.has(problem.range.start.line))
  const alone = new Set(others.length > 0 ? (yield* check(text)).map(problem => problemKey(problem)) : [])
  for (const problem of others) if (!alone.has(problemKey(problem))) kept.add(problem)
  return currentProblems.filter(problem => kept.has(problem))
}

/**
 * The lines whose missing and empty parts mean nothing yet: all of a document while the last part is being written,
 * otherwise only the line itself.
 */
export function createUnfinishedLineTest(text: string, writing: number): (line: number) => boolean {
  const lines = text.split(/\r\n|\r|\n/)
  const isLast = lineAfter(lines, blockAt(lines, writing)) === undefined
  return line => isLast || line === writing
}

const lineAfter = (lines: readonly string[], { to }: Lines): string | undefined =>
  lines.slice(to).find(line => !isLineWithoutContent(line))

const isLineIn = (line: number, { from, to }: Lines): boolean => from <= line && line < to
const isSyntax = ({ rule }: Problem): boolean => rule === 'yaml/syntax'

/** The same key for a problem in a text that has `more` additional lines before line `to`. */
const problemKey = ({ rule, range: { start } }: Problem, to = 0, more = 0): string =>
  `${rule} ${start.line >= to + more ? start.line - more : start.line}:${start.character}`

const isLineWithoutContent = (line: string): boolean => /^\s*(#|$)/.test(line)
const indentOf = (line: string): number => line.length - line.trimStart().length

/** A line and the deeper ones below it. */
function blockAt(lines: readonly string[], from: number): Lines {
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
function itemAround(lines: readonly string[], line: number): Lines | undefined {
  let item: number | undefined
  for (const at of linesAround(lines, line)) {
    const text = (lines[at] ?? '').trimStart()
    // An item of a List is an object itself.
    if (/^- +apiVersion:/.test(text)) break
    if (/^-(\s|$)/.test(text)) item = at
  }
  return item === undefined ? undefined : { ...blockAt(lines, item), from: item }
}

/** The line and the lines above that contain it, starting with the innermost. */
function linesAround(lines: readonly string[], line: number): number[] {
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
function openLines(lines: readonly string[], line: number, open: number): string[] {
  const columns = new Set([...linesAround(lines, line).map(at => indentOf(lines[at] ?? '')), 0])
  return [...columns].filter(column => column >= open).map(column => `${' '.repeat(column)}{{ more }}`)
}
