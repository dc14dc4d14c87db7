import type { Position } from '../../api/text.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../../yaml/document.ts'
import { parseEditedDocument, staysReadable } from '../../yaml/parse/parse-document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { completeAtCursor, labelWithoutDash } from './completion/at-cursor.ts'
import { placeForCompletion } from './completion/builds.ts'
import { commentCompletions } from './completion/comments.ts'
import type { Completion } from './completion/completion.ts'
import { completeInConfiguration } from './completion/configuration.ts'
import { findCursors } from './completion/cursor.ts'
import { newObjectCompletions } from './completion/new-object.ts'
import { indentFollowingLines } from './completion/snippet.ts'

/** Returns the completions at a position, most likely first. The text can be incomplete YAML. */
export function completeAtPosition(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: FeatureOptions = {},
): Completion[] {
  const place = documentAt(stream, position)
  if (!place) return []
  if (uri.endsWith(`/${CONFIG_FILE}`)) return completeInConfiguration(place, position, options)
  return completeInDocument(uri, place, position, options)
}

/**
 * Returns the completions at a position in one document. Half-typed YAML is ambiguous, so this merges the completions
 * of each interpretation (a `Cursor`).
 */
export function completeInDocument(
  uri: string,
  place: StreamDocument,
  position: Position,
  options: FeatureOptions,
): Completion[] {
  const inComment = commentCompletions(uri, place, position, options)
  if (inComment) return inComment
  if (isEnded(place, position)) return []
  const baselineDocument = beforeTyping(place, position)
  const keepValid = (completions: Completion[]) => keepValidCompletions(place, baselineDocument, completions)
  const completionsByLabel = new Map<string, Completion>()
  for (const cursor of findCursors(uri, place, position)) {
    const completions = placeForCompletion(cursor, options).flatMap(({ object, cluster }) =>
      completeAtCursor({ ...cursor, object }, { ...options, cluster }),
    )
    for (const completion of keepValid(completions)) {
      // The first interpretation wins, so a key that continues an item is not offered again for a new item.
      const word = labelWithoutDash(completion.label)
      if (!completionsByLabel.has(word)) completionsByLabel.set(word, completion)
    }
  }
  return [
    ...completionsByLabel.values(),
    ...keepValid(newObjectCompletions(place, position, completionsByLabel.size > 0)),
  ]
}

/** After a "..." line, only "---" can follow. */
const isEnded = (place: StreamDocument, position: Position): boolean =>
  /^\.\.\.\s/m.test(place.document.text.slice(0, offsetAt(place, position)))

/**
 * Returns the baseline for counting syntax errors. If the half-typed line causes an error, such as a word in the wrong
 * column, the line is removed, so that a completion has to fix that error.
 */
function beforeTyping({ document, line }: StreamDocument, position: Position): YamlDocument {
  if (countSyntaxErrors(document) === 0) return document
  const [start = 0, end = document.text.length] = document.lineStarts.slice(position.line - line)
  const without = parseEditedDocument(document, { start, end, newText: '' })
  const isOneWord = /^[ -]*[\w./]*\s*$/.test(document.text.slice(start, end))
  return isOneWord && countSyntaxErrors(without) < countSyntaxErrors(document) ? without : document
}

/**
 * Counts syntax errors, including an error next to a template action. Diagnostics suppress that error, because the
 * rendered output may be valid.
 */
const countSyntaxErrors = ({ problems, guessedFrom }: YamlDocument): number =>
  problems.length + (guessedFrom === undefined ? 0 : 1)

/**
 * Drops completions that would add a syntax error, such as a second value for a key, or text that kube-apiserver
 * ignores. To save reparsing, only one completion per syntactic shape is tested.
 */
function keepValidCompletions(
  place: StreamDocument,
  baselineDocument: YamlDocument,
  completions: readonly Completion[],
): Completion[] {
  const validityByShape = new Map<string, boolean>()
  return completions.filter(completion => {
    const shape = getSyntaxShape(completion)
    const isValid = validityByShape.get(shape) ?? staysReadable(baselineDocument, applyCompletion(place, completion))
    validityByShape.set(shape, isValid)
    return isValid
  })
}

/**
 * Returns a cache key for a completion's syntactic shape, such as a key, a key with a value, a nested list or a quoted
 * string.
 */
const getSyntaxShape = ({ newText }: Completion): string => [...new Set(newText.match(/: ?|- |[\n[{"']/g))].join('')

/**
 * Returns the document text with a completion applied. If the completion has several objects, such as a role and its
 * binding, only the first is inserted.
 */
function applyCompletion(place: StreamDocument, { range, removes, newText }: Completion): string {
  const { text, lineStarts } = place.document
  const [firstObject = ''] = newText.split(/^---\n/m)
  const start = offsetAt(place, removes?.start ?? range.start)
  const before = text.slice(lineStarts[range.start.line - place.line], offsetAt(place, range.start))
  const written = indentFollowingLines(firstObject, before.search(/[^ ]|$/))
  return text.slice(0, start) + written + text.slice(offsetAt(place, range.end))
}
