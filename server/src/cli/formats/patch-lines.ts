/** Compares two versions of a file, and finds the object that each line belongs to. */

import { diffArrays } from 'diff'
import { isGoFile } from '../../base/file-names.ts'
import { findLastIndexBefore } from '../../base/search.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { parseStream } from '../../yaml/parse/stream.ts'
import type { MappingNode, Node, Span } from '../../yaml/tree.ts'
import { listMappings } from '../../yaml/walk.ts'
import { isConfidential } from './confidential.ts'

/** A document, or an item of a List. It reaches to the start of the next part. */
interface Part {
  start: number
  isConfidential: boolean
}

interface FileLine {
  /** With its line break. */
  text: string
  part: Part | undefined
  hasSecretData: boolean
}

export interface PatchLine {
  sign: ' ' | '-' | '+'
  /** With its line break. */
  text: string
  /** Its parts in the versions that have the line. */
  parts: Part[]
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
      return { sign: added || removed ? changeSign : ' ', text, parts, hasSecretData: !!oldLine?.hasSecretData }
    }),
  )
}

/**
 * A last line without a line break changes if text is appended, so a diff would quote it. For a confidential line, the
 * line break becomes an added line instead, which gives the same bytes.
 */
function splitBeforeAppendedBreak(lines: FileLine[], oldLastLine: FileLine | undefined): FileLine[] {
  if (!oldLastLine?.part?.isConfidential || oldLastLine.text.endsWith('\n')) return lines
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
  const secrets = documents.flatMap(listSecretSpans).sort((a, b) => a.start - b.start)
  return Array.from(fileText.matchAll(/[^\n]+\n?|\n/g), ({ 0: text, index }) => {
    const last = index + text.length - 1
    const secret = secrets[findLastIndexBefore(secrets, last)]
    const hasSecretData = secret !== undefined && secret.start <= last && secret.end > index
    return { text, part: parts[findLastIndexBefore(parts, last)], hasSecretData }
  })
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
