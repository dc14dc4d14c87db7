import type { Position } from '../../../api/text.ts'
import type { StreamDocument } from '../../../yaml/document.ts'
import { deref, fieldOf } from '../../../yaml/fields.ts'
import { offsetAt } from '../../../yaml/position.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import type { Completion } from './completion.ts'
import {
  findAnalyzersForHeader,
  findApiVersionsForHeader,
  findMissingHeaderKeys,
  type WrittenHeader,
} from './header.ts'
import { snippetToPlainText } from './snippet.ts'

/**
 * Suggests the missing header keys (apiVersion and kind) and whole-object snippets, in a document that has no other
 * fields yet. If `isKnown` is set, the keys were already suggested from the schema and are omitted.
 */
export function newObjectCompletions(place: StreamDocument, position: Position, isKnown: boolean): Completion[] {
  const { text, root: node } = place.document
  const at = offsetAt(place, position)
  const before = text.slice(place.document.lineStarts[position.line - place.line] ?? at, at)
  const after = /^[^\r\n]*/.exec(text.slice(at))?.[0] ?? ''
  const root = deref(node)
  if (!/^\w*$/.test(before) || !/^\w*\s*$/.test(after) || root?.type === 'sequence') return []
  const mapping = root?.type === 'mapping' ? root : undefined
  const missing = findMissingHeaderKeys(mapping, ({ start, end }) => start <= at && at <= end)
  if (missing === undefined) return []
  const range = {
    start: { line: position.line, character: position.character - before.length },
    end: { line: position.line, character: position.character + after.trimEnd().length },
  }
  const keys = isKnown
    ? []
    : missing.map((key): Completion => ({ label: key, kind: 'field', range, newText: `${key}: `, hasNext: () => true }))
  return [...keys, ...templates(headerOf(mapping), missing).map(completion => ({ ...completion, range }))]
}

/**
 * Returns the whole-object snippets that match the header, without the header lines that already exist. Returns [] if
 * only "kind" exists, because apiVersion would end up below it.
 */
function templates(header: WrittenHeader, missing: readonly string[]): Omit<Completion, 'range'>[] {
  if (missing.length === 1 && missing[0] === 'apiVersion') return []
  const written = ['apiVersion', 'kind'].filter(key => !missing.includes(key))
  return [...findAnalyzersForHeader(header)]
    .flatMap(analyzer => analyzer.editing.templates)
    .filter(({ snippet }) =>
      findApiVersionsForHeader(header).some(apiVersion => snippet.includes(`apiVersion: ${apiVersion}\n`)),
    )
    .map(({ label, documentation, snippet }) => {
      const lines = snippet.split('\n').filter(line => !written.some(key => line.startsWith(`${key}:`)))
      const left = lines.join('\n')
      return { label, kind: 'snippet', documentation, newText: snippetToPlainText(left), snippet: left }
    })
}

function headerOf(root: MappingNode | undefined): WrittenHeader {
  const textOf = (key: string): string | undefined => {
    const value = root && deref(fieldOf(root, key)?.value)
    return value?.type === 'scalar' ? value.text : undefined
  }
  return { apiVersion: textOf('apiVersion'), kind: textOf('kind') }
}
