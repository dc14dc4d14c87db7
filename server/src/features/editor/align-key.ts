import type { Position, TextEdit } from '../../api/text.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import type { YamlStream } from '../../yaml/document.ts'
import { parseEditedDocument } from '../../yaml/parse/parse-document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { labelWithoutDash } from './completion/at-cursor.ts'
import { completeInDocument } from './completion.ts'

/**
 * Reindents a new key when its colon is typed, as if the key had been accepted as a completion. Editors keep the
 * previous line's indentation, but the next key often belongs to an outer level.
 */
export function alignKey(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: FeatureOptions = {},
): TextEdit | undefined {
  const place = documentAt(stream, position)
  if (!place) return undefined
  const { document } = place
  const end = offsetAt(place, position)
  const start = document.text.lastIndexOf('\n', end - 1) + 1
  const [, oldPrefix, key] = /^( +(?:- +)?)(\w+):$/.exec(document.text.slice(start, end)) ?? []
  if (oldPrefix === undefined || key === undefined) return undefined
  const withoutColon = { ...place, document: parseEditedDocument(document, { start: end - 1, end, newText: '' }) }
  const keyEnd = { line: position.line, character: position.character - 1 }
  const completion = completeInDocument(uri, withoutColon, keyEnd, options).find(
    ({ label }) => labelWithoutDash(label) === key,
  )
  if (!completion) return undefined
  const newPrefix =
    oldPrefix.slice(0, completion.range.start.character) + completion.newText.slice(0, completion.newText.indexOf(key))
  // Never add or remove a dash, because the mistake could be in the key instead.
  if (newPrefix === oldPrefix || newPrefix.includes('-') !== oldPrefix.includes('-')) return undefined
  const at = (character: number): Position => ({ line: position.line, character })
  return { range: { start: at(0), end: at(oldPrefix.length) }, newText: newPrefix }
}
