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
 * fields yet. The keys are omitted if they were already suggested from the schema.
 */
export function newObjectCompletions(
  place: StreamDocument,
  position: Position,
  hasSchemaCompletions: boolean,
): Completion[] {
  const { text, root: node } = place.document
  const at = offsetAt(place, position)
  const before = text.slice(place.document.lineStarts[position.line - place.line] ?? at, at)
  const after = /^[^\r\n]*/.exec(text.slice(at))?.[0] ?? ''
  const root = deref(node)
  if (!/^\w*$/.test(before) || !/^\w*\s*$/.test(after) || root?.type === 'sequence') return []
  const mapping = root?.type === 'mapping' ? root : undefined
  const missingKeys = findMissingHeaderKeys(mapping, ({ start, end }) => start <= at && at <= end)
  if (missingKeys === undefined) return []
  const range = {
    start: { line: position.line, character: position.character - before.length },
    end: { line: position.line, character: position.character + after.trimEnd().length },
  }
  const keys = hasSchemaCompletions
    ? []
    : missingKeys.map(
        (key): Completion => ({ label: key, kind: 'field', range, newText: `${key}: `, hasNext: () => true }),
      )
  return [...keys, ...templates(headerOf(mapping), missingKeys).map(completion => ({ ...completion, range }))]
}

/**
 * Returns the whole-object snippets that match the header, without the header lines that already exist. Returns [] if
 * only "kind" exists, because apiVersion would end up below it.
 */
function templates(header: WrittenHeader, missingKeys: readonly string[]): Omit<Completion, 'range'>[] {
  if (missingKeys.length === 1 && missingKeys[0] === 'apiVersion') return []
  const existingKeys = ['apiVersion', 'kind'].filter(key => !missingKeys.includes(key))
  return [...findAnalyzersForHeader(header)]
    .flatMap(analyzer => analyzer.editing.templates)
    .filter(({ snippet }) =>
      findApiVersionsForHeader(header).some(apiVersion => snippet.includes(`apiVersion: ${apiVersion}\n`)),
    )
    .map(({ label, documentation, snippet }) => {
      const lines = snippet.split('\n').filter(line => !existingKeys.some(key => line.startsWith(`${key}:`)))
      const remainingSnippet = lines.join('\n')
      return {
        label,
        kind: 'snippet',
        documentation,
        newText: snippetToPlainText(remainingSnippet),
        snippet: remainingSnippet,
      }
    })
}

function headerOf(root: MappingNode | undefined): WrittenHeader {
  const textOf = (key: string): string | undefined => {
    const value = root && deref(fieldOf(root, key)?.value)
    return value?.type === 'scalar' ? value.text : undefined
  }
  return { apiVersion: textOf('apiVersion'), kind: textOf('kind') }
}
