import { INPUT_LIMITS } from '../base/limits.ts'
import { type Cut, cutDocuments } from './cut.ts'
import type { StreamDocument, YamlDocument, YamlStream } from './document.ts'
import { isJsonObject, leadingJsonObjects } from './json/leading-objects.ts'
import { parseDocument, parseWholeDocument } from './parse-document.ts'
import { readValidYaml } from './read-text.ts'
import { findLargeSchemas, parseAroundSchemas, withShortSchemas } from './schemas.ts'
import { findAlternativeBounds, findDefinitionBounds } from './template/definitions.ts'

/** A document after "..." has to start with "---". */
function addMissingMarkerProblem(document: YamlDocument): YamlDocument {
  const start = document.root?.start ?? 0
  const problem = { message: 'did not find expected <document start>', start, end: document.root?.end ?? start }
  return { ...document, lacksMarker: true, problems: [problem, ...document.problems] }
}

/**
 * Splits a document further at the offsets from `findBounds`, such as the edges of Helm `define` blocks. Valid YAML is
 * not split, because the match is then inside a string.
 */
function cutAt(findBounds: (text: string) => number[], text: string, cut: Cut): Cut[] {
  const cutText = text.slice(cut.start, cut.end)
  const bounds = findBounds(cutText).map(at => cut.start + at)
  if (bounds.length === 0 || readValidYaml(cutText)) return [cut]
  const starts = [cut.start, ...bounds]
  return starts.map((start, i) => ({ start, end: starts[i + 1] ?? cut.end, marked: cut.marked || i > 0 }))
}

/**
 * Rejoins documents that were split at a "..." line inside a Helm comment. Helm removes the comment before the YAML is
 * parsed.
 */
function joinComments(text: string, cuts: readonly Cut[]): Cut[] {
  const joined: Cut[] = []
  let isOpen = false
  for (const [i, cut] of cuts.entries()) {
    const last = isOpen ? joined.pop() : undefined
    joined.push({ ...(last ?? cut), end: cut.end })
    if (cuts[i + 1]?.marked !== false) isOpen = false
    else for (const [mark] of text.slice(cut.start, cut.end).matchAll(/\{\{(?:- )?\/\*|\*\//g)) isOpen = mark !== '*/'
  }
  return joined
}

/** Parses the documents of a text, reusing the unchanged leading and trailing documents of `before`. */
function readYamlDocuments(text: string, before: readonly StreamDocument[]): YamlDocument[] {
  const cuts = joinComments(text, cutDocuments(text))
    .flatMap(cut => cutAt(findDefinitionBounds, text, cut))
    .flatMap(cut => cutAt(findAlternativeBounds, text, cut))
  const texts = cuts.map(({ start, end }) => text.slice(start, end))
  const shift = before.length - texts.length
  // Only the first document can omit "---".
  const lacksMarker = (at: number) => at > 0 && !cuts[at]?.marked
  const known = (at: number, number: number): YamlDocument | undefined => {
    const old = before[number]?.document
    if (old?.format !== 'yaml' || old.text !== texts[at]) return undefined
    return (at === 0) === (number === 0) && lacksMarker(at) === (old.lacksMarker === true) ? old : undefined
  }
  let head = 0
  while (head < texts.length && known(head, head)) head++
  let tail = texts.length
  while (tail > head && tail + shift > head && known(tail - 1, tail - 1 + shift)) tail--
  const unchangedDocumentAt = (at: number) => {
    if (at < head) return known(at, at)
    return at >= tail ? known(at, at + shift) : undefined
  }
  return texts.map((documentText, at) => {
    const unchanged = unchangedDocumentAt(at)
    if (unchanged) return unchanged
    const document = parseDocument(documentText, { templates: true })
    return lacksMarker(at) ? addMissingMarkerProblem(document) : document
  })
}

/** Like `readYamlDocuments`, but also handles concatenated JSON objects at the start of the text. */
function readDocuments(text: string, before: readonly StreamDocument[]): YamlDocument[] {
  const objects = leadingJsonObjects(text)
  if (objects.length === 0) return readYamlDocuments(text, before)
  const rest = text.slice(objects.reduce((length, object) => length + object.length, 0))
  if (rest.trim() !== '') return [...objects.map(parseJsonLines), ...readYamlDocuments(rest, [])]
  return objects.with(-1, objects.at(-1) + rest).map(parseJsonLines)
}

/**
 * Parses one leading JSON object. Documents consist of whole lines here, so further text on the object's last line is
 * an error, although kubectl accepts it.
 */
function parseJsonLines(text: string): YamlDocument {
  if (isJsonObject(text)) return parseDocument(text, { format: 'json' })
  const { unread, ...document } = parseDocument(text)
  if (!unread) return document
  return {
    ...document,
    problems: [...document.problems, { message: 'expected a line break after the object', ...unread }],
  }
}

/** The documents of a stream at their positions. */
function place(documents: readonly YamlDocument[]): StreamDocument[] {
  let offset = 0
  let line = 0
  return documents.map((document, index) => {
    const placed = { document, index, offset, line }
    offset += document.text.length
    line += document.lineStarts.length - 1
    return placed
  })
}

/**
 * Parses all documents of a text. A text that is one JSON object becomes a single JSON document. Unchanged documents of
 * the previous version `before` are reused, and keep their identity.
 */
export function parseStream(text: string, before?: YamlStream): YamlStream {
  if (isJsonObject(text)) return { documents: place([parseDocument(text, { format: 'json' })]) }
  return { documents: place(readDocuments(text, before?.documents ?? [])) }
}

/** A text after edits, and the number of lines at its start and at its end that they did not touch. */
export interface EditedLines {
  lines: readonly string[]
  head: number
  tail: number
}

/**
 * Incremental `parseStream`: splits and parses only the documents around the edited lines. This is safe because the
 * text after an untouched "---" line splits in the same way, whatever precedes it.
 */
export function editStream(before: YamlStream, { lines, head, tail }: EditedLines): YamlStream {
  const { documents } = before
  const last = documents.at(-1)
  const count = last ? last.line + last.document.lineStarts.length : 0
  const isMarked = ({ document }: StreamDocument) => /^---[ \t\r\n]/.test(document.text)
  const first = documents.findLast(at => at.line < head && isMarked(at))
  // Comments before the first untouched marker can become a part of its document.
  const next = documents.find(at => at.line >= count - tail && isMarked(at))
  const end = next && documents.find(at => at.index > next.index && isMarked(at))
  const text = lines.slice(first?.line, end && end.line - count).join('')
  if (!first && !end) return parseStream(text, before)
  const [from, to] = [first?.index ?? 0, end?.index ?? documents.length]
  const previousDocuments = documents.map(({ document }) => document)
  return {
    documents: place(
      previousDocuments
        .slice(0, from)
        .concat(readDocuments(text, documents.slice(from, to)), previousDocuments.slice(to)),
    ),
  }
}

/** Returns the number of characters that are parsed eagerly, which excludes deferred CRD schemas. */
export function parsedLength(text: string): number {
  if (!text.includes('openAPIV3Schema')) return text.length
  return cutDocuments(text).reduce((sum, { start, end }) => sum + parsedLengthOfDocument(text.slice(start, end)), 0)
}

function parsedLengthOfDocument(text: string): number {
  const schemas = findLargeSchemas(text)
  const rest = schemas.reduce((length, { start, end }) => length - (end - start), text.length)
  // The check below parses the remaining text, so that text must itself be within the size limit.
  if (rest > INPUT_LIMITS.manifestsLength) return text.length
  return parseAroundSchemas(withShortSchemas(text, schemas), outline =>
    parseWholeDocument(outline, { templates: true }),
  )
    ? rest
    : text.length
}
