/** Asks for a hover or for completions in one of several files. */
import assert from 'node:assert/strict'
import { runSync } from '../../../server/src/base/task.ts'
import { completeAtPosition } from '../../../server/src/features/editor/completion.ts'
import { type HoverOptions, hoverAt } from '../../../server/src/features/editor/hover.ts'
import type { SourceText } from '../../../server/src/index.ts'
import { fileOfStream, fileOfText } from '../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../server/src/workspace/snapshot/snapshot.ts'
import { parseStream } from '../../../server/src/yaml/parse/stream.ts'
import { cursorIn } from './cursor.ts'

export const textOf = (files: readonly SourceText[], uri: string): string =>
  files.find(file => file.uri === uri)?.text ?? assert.fail(`${uri} is missing`)

/** Returns a file's text with a cursor in it. `markedPart` is a part of the text, with a "|" at the cursor. */
export function markIn(text: string, markedPart: string): string {
  const part = markedPart.replace('|', '')
  assert(text.includes(part), `${part} is not in\n${text}`)
  return text.replace(part, markedPart)
}

/** Returns the Markdown of a hover in files that have been built as they are. */
export function hoverIn(files: readonly SourceText[], uri: string, markedPart: string, options?: HoverOptions): string {
  const { text, position } = cursorIn(markIn(textOf(files, uri), markedPart))
  const stream = parseStream(text)
  const snapshot = createSnapshot(files.map(file => (file.uri === uri ? fileOfStream(uri, stream) : fileOfText(file))))
  return runSync(hoverAt(uri, stream, position, { ...options, snapshot }))?.markdown ?? ''
}

/** Lists the completions in a text that was typed into a file after its last build. */
export function completeIn(files: readonly SourceText[], uri: string, markedText: string): string[] {
  const { text, position } = cursorIn(markedText)
  const snapshot = createSnapshot(files.map(file => fileOfText(file)))
  return completeAtPosition(uri, parseStream(text), position, { snapshot }).map(({ label }) => label)
}
