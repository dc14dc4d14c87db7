import { CONTROL_LINE, OUTPUT_LINE, PLACEHOLDER } from '../placeholder.ts'
import type { TemplatePart } from './part.ts'

/** A template part that is alone on its line, or on the rest of the line after "key:" or "- ". */
export interface LinePart extends TemplatePart {
  /** The column of its output. */
  column: number
}

/** A text whose template parts are replaced by marks, with the same offsets. */
export interface Masked {
  text: string
  parts: readonly TemplatePart[]
  /** The parts outside of scalars, which the scanner skips. */
  lines: LinePart[]
}

const isBlank = (character: string | undefined): boolean => character === ' ' || character === '\t'
const isLineEnd = (character: string | undefined): boolean =>
  character === undefined || character === '\n' || character === '\r'

function skipBlanks(text: string, from: number): number {
  let i = from
  while (isBlank(text[i])) i++
  return i
}

const ENTRY = /^(?:- |-$|[^\s#[{][^\n\r]*?:(?:[ \t]|$))/

/** The most characters at the start of a line that are examined. */
const MAX_LINE = 500

/** Whether the next line with YAML content is an entry, and deeper than `column`. */
function deeperEntryFollows(text: string, from: number, column: number): boolean {
  for (let i = from; i < text.length; ) {
    const end = text.indexOf('\n', i)
    const lineEnd = end < 0 ? text.length : end
    const start = skipBlanks(text, i)
    const line = text.slice(start, Math.min(lineEnd, start + MAX_LINE)).trimEnd()
    if (line !== '' && !line.startsWith('#') && !line.startsWith('{{') && !line.startsWith('{%')) {
      return start - i > column && ENTRY.test(line)
    }
    // The entries below belong to this output.
    if (Number(/^\{\{.*\bn?indent (\d+)/.exec(line)?.[1]) <= column) return false
    i = lineEnd + 1
  }
  return false
}

/** Parts with only white space between them. */
interface PartGroup {
  parts: TemplatePart[]
  start: number
  end: number
}

function adjacentParts(text: string, parts: readonly TemplatePart[]): PartGroup[] {
  const groups: PartGroup[] = []
  for (const part of parts) {
    const last = groups[groups.length - 1]
    if (last && skipBlanks(text, last.end) >= part.start) {
      last.parts.push(part)
      last.end = part.end
    } else groups.push({ parts: [part], start: part.start, end: part.end })
  }
  return groups
}

/** Whether the group represents whole lines, not a part of a scalar. */
function standsForWholeLines(text: string, { parts, start, end }: PartGroup, lineStart: number): boolean {
  const next = skipBlanks(text, end)
  if (!isLineEnd(text[next]) && text[next] !== '#') return false
  let last = start - 1
  while (last >= lineStart && isBlank(text[last])) last--
  if (last < lineStart) return true
  const newLine = parts.some(part => part.newLine) || parts.every(part => part.kind !== 'output')
  const glued = last === start - 1
  if (text[last] === ':') {
    if (glued) return newLine
  } else if (text[last] !== '-' || glued || (last > lineStart && !isBlank(text[last - 1]))) return false
  return newLine || deeperEntryFollows(text, next, skipBlanks(text, lineStart) - lineStart)
}

/**
 * Masks an include as a mapping key if it must end with one, such as "labels:", and otherwise returns undefined. That
 * is the case if the next entries are indented deeper than its output, and the previous line is a complete entry in the
 * output's column.
 */
function maskAsKey(
  text: string,
  { parts: [part, otherPart], start, end }: PartGroup,
  lineStart: number,
): string | undefined {
  const spaces = (part?.indent ?? -1) - (start - lineStart)
  if (!part || otherPart || spaces < 0 || spaces + 2 > end - start || skipBlanks(text, lineStart) < start)
    return undefined
  const before =
    text
      .slice(Math.max(0, lineStart - MAX_LINE), lineStart)
      .split('\n')
      .at(-2) ?? ''
  const isKey =
    /^( *)\w+: +[\w"'{]/.exec(before)?.[1]?.length === part.indent &&
    !/indent\b/.test(before) &&
    deeperEntryFollows(text, end, part.indent)
  return isKey ? `${' '.repeat(spaces)}${PLACEHOLDER.repeat(end - start - spaces - 1)}:` : undefined
}

function markOf(part: TemplatePart, ofLines: boolean): string {
  if (!ofLines) return PLACEHOLDER
  return part.kind === 'output' ? OUTPUT_LINE : CONTROL_LINE
}

/** Replaces each part by marks of the same length. */
export function maskTemplateParts(text: string, parts: readonly TemplatePart[]): Masked {
  const lines: LinePart[] = []
  let masked = ''
  let reached = 0
  let lineStart = 0
  for (const group of adjacentParts(text, parts)) {
    const between = text.slice(reached, group.start)
    const lineBreak = Math.max(between.lastIndexOf('\n'), between.lastIndexOf('\r'))
    if (lineBreak >= 0) lineStart = reached + lineBreak + 1
    const ofLines = standsForWholeLines(text, group, lineStart)
    const key = ofLines ? maskAsKey(text, group, lineStart) : undefined
    for (const part of group.parts) {
      const glued = ofLines && text[part.start - 1] === ':' ? ' ' : ''
      const marks = key ?? glued + markOf(part, ofLines).repeat(part.end - part.start - glued.length)
      masked += text.slice(reached, part.start) + marks
      reached = part.end
      if (ofLines && !key) lines.push({ ...part, column: part.indent < 0 ? group.start - lineStart : part.indent })
    }
  }
  return { text: masked + text.slice(reached), parts, lines }
}
