import type { Range } from '../api/text.ts'
import type { Change } from '../yaml/change.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { editsForChanges } from '../yaml/edit/edit.ts'
import { deref } from '../yaml/fields.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import { nodeAt } from '../yaml/locate.ts'
import { parseStream } from '../yaml/parse/stream.ts'
import { applySpanEdits } from '../yaml/span-edit.ts'
import type { Node } from '../yaml/tree.ts'
import { listConfiguredExpectations } from './expectations.ts'

/**
 * Appends "REQUEST => ANSWER" to the list "expect" of a configuration or of one of its targets, unless it is there
 * already. Returns the new text and the expectation's range in it; undefined if the text cannot be edited.
 */
export function addExpectationToConfig(
  given: string,
  expectation: string,
  target?: string,
): { text: string; range: Range } | undefined {
  const text = findExpectation(given, expectation, target) ? given : appendExpectation(given, expectation, target)
  const range = findExpectation(text, expectation, target)
  return range && { text, range }
}

const normalize = (line: string): string => line.replaceAll(/\s+/g, ' ')

function findExpectation(text: string, line: string, owner: string | undefined): Range | undefined {
  const [first] = parseStream(text).documents
  if (!first || first.document.problems.length > 0) return undefined
  const match = listConfiguredExpectations(first.document).find(
    ({ request, expected, target }) =>
      target === owner && normalize(`${request.text} => ${expected?.text}`) === normalize(line),
  )
  return match?.expected && rangeOfSpan(first, { start: match.request.start, end: match.expected.end })
}

/** Returns the text unchanged if it has a syntax error, or no place for the expectation. */
function appendExpectation(given: string, value: string, target: string | undefined): string {
  const eol = given.includes('\r\n') ? '\r\n' : '\n'
  const isEmpty = isBlank(parseFirst(given)?.root)
  const text = isEmpty ? `${given.replace(/[^\n]$/, `$&${eol}`)}expect:${eol}` : given
  const root = parseFirst(text)?.root
  const ownerPath = target === undefined ? [] : ['targets', target]
  if (deref(nodeAt(root, ownerPath))?.type !== 'mapping') return given
  const path = [...ownerPath, 'expect']
  const list = deref(nodeAt(root, path))
  if (!isBlank(list)) return applyChange(text, { op: 'append', path, value })
  // A new list of strings would be written in brackets, on one line. A list of mappings has a line for each item.
  const placeholder = [{ item: 0 }]
  const creation: Change = list
    ? { op: 'set', path, value: placeholder }
    : { op: 'insert', path: ownerPath, key: 'expect', value: placeholder }
  return applyChange(applyChange(text, creation), { op: 'set', path: [...path, 0], value })
}

const parseFirst = (text: string): YamlDocument | undefined => parseStream(text).documents[0]?.document

const isBlank = (node: Node | undefined): boolean => !node || (node.type === 'scalar' && node.value === null)

function applyChange(text: string, change: Change): string {
  const document = parseFirst(text)
  return document?.problems.length === 0 ? applySpanEdits(text, editsForChanges(document, [change])) : text
}
