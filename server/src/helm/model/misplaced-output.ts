/** Detects an action whose output has the wrong indentation, such as `nindent 4` below a `matchLabels:` in column 4. */

import type { Span } from '../../yaml/tree.ts'

/** A line with a key and no value, such as "  - matchLabels:". The group is the text in front of the key. */
const EMPTY_KEY_LINE = /^([ -]*)[\w./-]+:$/

/** The white space in front of a first key, such as the "\n    " of "\n    app: web". */
const SPACE_BEFORE_KEY = /^\s*(?=[\w"][\w./"-]*:\s)/

/** A key alone, such as "app" or "app:". */
const KEY = /^[\w./"-]+:?$/

/**
 * Whether `span` is about keys that an action prints at `outputStart`, and that miss the empty key above them: they continue
 * its line, or are not deeper. The indentation of the action is then wrong, and not the helper or value that it prints.
 */
export function isInMisplacedOutput(text: string, outputStart: number, span: Span): boolean {
  const emptyKeyColumn = findEmptyKeyColumn(text.slice(0, outputStart).trimEnd())
  if (emptyKeyColumn === undefined) return false
  const [space] = SPACE_BEFORE_KEY.exec(text.slice(outputStart)) ?? []
  if (space === undefined) return false
  const indentation = lastLineOf(text.slice(0, outputStart + space.length))
  const continuesLine = indentation.trim() !== ''
  if (continuesLine) return true
  // The output can also be meant as siblings of the empty key, so the problems inside their values stay where they are.
  const isOuterKey = text.endsWith(`\n${indentation}`, span.start) && KEY.test(text.slice(span.start, span.end))
  return indentation.length <= emptyKeyColumn && isOuterKey
}

/** Returns the column of the key that a text ends with, if it does. */
const findEmptyKeyColumn = (text: string): number | undefined =>
  text.endsWith(':') ? EMPTY_KEY_LINE.exec(lastLineOf(text))?.[1]?.length : undefined

const lastLineOf = (text: string): string => text.slice(text.lastIndexOf('\n') + 1)
