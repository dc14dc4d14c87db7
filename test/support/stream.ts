import type { YamlStream } from '../../server/src/yaml/document.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'

export const streamText = ({ documents }: YamlStream): string => documents.map(({ document }) => document.text).join('')

/** The stream after an edit of its text. */
export function editStream(stream: YamlStream, edit: { start: number; end: number; newText: string }): YamlStream {
  const text = streamText(stream)
  return parseStream(text.slice(0, edit.start) + edit.newText + text.slice(edit.end), stream)
}
