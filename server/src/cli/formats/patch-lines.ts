/** Compares two versions of a file, and finds the object that each line belongs to. */

import { diffArrays } from 'diff'
import { isGoFile } from '../../base/file-names.ts'
import { findLastIndexBefore } from '../../base/search.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { Item, MappingNode, Node, Span } from '../../yaml/tree.ts'
import { listMappings } from '../../yaml/walk.ts'
import { isConfidential } from './confidential.ts'
import { type Field, isSetting, kindOfFields, mentionsSetting } from './settings.ts'

/** A document, or an item of a List. It reaches to the start of the next part. */
interface Part {
  start: number
  isConfidential: boolean
}

interface FileLine {
  /** With its line break. */
  text: string
  part: Part | undefined
  isConfidential: boolean
  hasSecretData: boolean
}

export interface PatchLine {
  sign: ' ' | '-' | '+'
  /** With its line break. */
  text: string
  /** Its parts in the versions that have the line. */
  parts: Part[]
  /** It may have a secret value, so it is only shown if it changes. */
  isConfidential: boolean
  hasSecretData: boolean
}

/** Lists all lines of both versions, in the order of a unified diff. */
export function compareLines(uri: string, before: string, after: string): PatchLine[] {
  const oldLines = readFileLines(uri, before)
  const newLines = splitBeforeAppendedBreak(readFileLines(uri, after), oldLines.at(-1))
  const [oldQueue, newQueue] = [oldLines.values(), newLines.values()]
  const listTexts = (lines: FileLine[]) => lines.map(({ text }) => text)
  return diffArrays(listTexts(oldLines), listTexts(newLines)).flatMap(({ added, removed, value: texts }) =>
    texts.map((text): PatchLine => {
      const oldLine = added ? undefined : oldQueue.next().value
      const newLine = removed ? undefined : newQueue.next().value
      const parts = [oldLine?.part, newLine?.part].filter(part => part !== undefined)
      const changeSign = added ? '+' : '-'
      return {
        sign: added || removed ? changeSign : ' ',
        text,
        parts,
        isConfidential: !!(oldLine?.isConfidential || newLine?.isConfidential),
        hasSecretData: !!oldLine?.hasSecretData,
      }
    }),
  )
}

/**
 * A last line without a line break changes if text is appended, so a diff would quote it. For a confidential line, the
 * line break becomes an added line instead, which gives the same bytes.
 */
function splitBeforeAppendedBreak(lines: FileLine[], oldLastLine: FileLine | undefined): FileLine[] {
  if (!oldLastLine?.isConfidential || oldLastLine.text.endsWith('\n')) return lines
  const index = lines.findLastIndex(({ text }) => text.replace(/\r?\n$/, '') === oldLastLine.text)
  const line = lines[index]
  if (!line || line.text === oldLastLine.text) return lines
  const lineBreak = line.text.slice(oldLastLine.text.length)
  return lines.toSpliced(index, 1, { ...line, text: oldLastLine.text }, { ...line, text: lineBreak })
}

/** Splits a text as Git does, so only at LF. */
function readFileLines(uri: string, fileText: string): FileLine[] {
  const documents = isGoFile(uri) ? [] : parseStream(fileText).documents
  const parts = [{ start: 0, isConfidential: !isGoFile(uri) }, ...documents.flatMap(place => listParts(uri, place))]
  const touchesSecret = createSpanTest(documents.flatMap(listSecretSpans))
  const touchesSetting = createSpanTest(documents.flatMap(listSettingSpans))
  return Array.from(fileText.matchAll(/[^\n]+\n?|\n/g), ({ 0: text, index }) => {
    const last = index + text.length - 1
    const part = parts[findLastIndexBefore(parts, last)]
    const isConfidential = !!part?.isConfidential || touchesSetting(index, last)
    return { text, part, isConfidential, hasSecretData: touchesSecret(index, last) }
  })
}

/** Creates a test for whether a span has any of the offsets from `first` to `last`. */
function createSpanTest(spans: readonly Span[]): (first: number, last: number) => boolean {
  // Spans can be nested, so each one is extended to the furthest end before it.
  let furthestEnd = 0
  const sorted = spans
    .toSorted((a, b) => a.start - b.start)
    .map(({ start, end }) => {
      furthestEnd = Math.max(furthestEnd, end)
      return { start, end: furthestEnd }
    })
  return (first, last) => {
    const span = sorted[findLastIndexBefore(sorted, last)]
    return span !== undefined && span.start <= last && span.end > first
  }
}

/** Lists the values of the fields that `isSetting` names. Aliases are followed, and each node is visited once. */
function listSettingSpans({ document, offset }: StreamDocument): Span[] {
  const settings: Node[] = []
  const places = new Map([[deref(document.root), { parentKey: '', kind: '' }]])
  const add = (child: Node, place: Pick<Field, 'parentKey' | 'kind'>) => {
    if (!places.has(deref(child))) places.set(deref(child), place)
  }
  for (const [node, place] of places) {
    if (node?.type === 'sequence') for (const { value } of node.items) add(value, place)
    if (node?.type !== 'mapping') continue
    const reader = createReader(node, [])
    const kind = kindOfFields(reader.text('kind'), place.kind)
    for (const { key, value } of fieldsOf(node).all) {
      const field = { ...place, key, kind, pointer: reader.text('path'), isScalar: deref(value)?.type === 'scalar' }
      if (isSetting(field)) settings.push(...listUncheckedParts(deref(value) ?? value, field))
      add(value, { parentKey: key, kind })
    }
    // The value of a repeated key is not a field, but it is in the file.
    for (const { value } of node.entries) add(value, { parentKey: '', kind })
  }
  return settings.map(({ start, end }) => ({ start: offset + start, end: offset + end }))
}

/** kube-apiserver's flags, inline patches and the objects in a ConfigMap are checked and edited, so a diff needs their lines. */
function listUncheckedParts(node: Node, { key, kind }: Field): Node[] {
  if (key === 'patch' && node.type === 'scalar' && !mentionsSetting(node.text)) return []
  const isAuditFlag = ({ value }: Item) => value.type === 'scalar' && value.text.startsWith('--audit-')
  if (node.type === 'sequence' && node.items.some(isAuditFlag)) return []
  if (node.type !== 'mapping' || kind !== 'ConfigMap') return [node]
  const isObject = (value: Node) => value.type === 'scalar' && /^apiVersion:/m.test(value.text)
  return node.entries.map(({ value }) => value).filter(value => !isObject(value))
}

function listParts(uri: string, { document, offset }: StreamDocument): Part[] {
  const items = nodeAt(document.root, ['items'])
  const itemStarts = items?.type === 'sequence' ? items.items.map(({ start }) => start) : []
  const part = { isConfidential: isConfidential(uri, document) }
  return [0, ...itemStarts].map(start => ({ ...part, start: offset + start }))
}

/** Lists the values of Secrets and of their generators. A block text is left out, because it can be a policy to edit. */
function listSecretSpans({ document, offset }: StreamDocument): Span[] {
  if (!/secret/i.test(document.text)) return []
  return listMappings(document.root)
    .flatMap(listSecretValues)
    .filter(node => node.type !== 'scalar' || node.style !== 'literal')
    .map(({ start, end }) => ({ start: offset + start, end: offset + end }))
}

function listSecretValues(mapping: MappingNode): Node[] {
  const isSecret = createReader(mapping, []).text('kind') === 'Secret'
  return (isSecret ? ['data', 'stringData'] : ['secretGenerator']).flatMap(key => {
    const node = nodeAt(mapping, [key])
    return node?.type === 'mapping' ? node.entries.map(({ value }) => value) : (node ?? [])
  })
}
