import type { Position } from '../../api/text.ts'
import type { FeatureOptions } from '../../workspace/feature-options.ts'
import type { StreamDocument, YamlDocument, YamlStream } from '../../yaml/document.ts'
import { parseEditedDocument, staysReadable } from '../../yaml/parse-document.ts'
import { documentAt, offsetAt } from '../../yaml/position.ts'
import { completeAtCursor, labelWithoutDash } from './completion/at-cursor.ts'
import { commentCompletions } from './completion/comments.ts'
import type { Completion } from './completion/completion.ts'
import { findCursors } from './completion/cursor.ts'
import { newObjectCompletions } from './completion/new-object.ts'
import { indentFollowingLines } from './completion/snippet.ts'

/** Suggestions at the cursor, in incomplete texts as well; the most likely first. */
export function completeAtPosition(
  uri: string,
  stream: YamlStream,
  position: Position,
  options: FeatureOptions = {},
): Completion[] {
  const place = documentAt(stream, position)
  return place ? completeInDocument(uri, place, position, options) : []
}

/**
 * The completions at a position. Half-typed YAML can be read in several ways, so each reading (a cursor) adds its own.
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
  const before = beforeTyping(place, position)
  const fitting = (completions: Completion[]) => fittingOf(place, before, completions)
  const completionsByLabel = new Map<string, Completion>()
  for (const cursor of findCursors(uri, place, position)) {
    for (const completion of fitting(completeAtCursor(cursor, options))) {
      // What continues an item is not offered again for a new one.
      const word = labelWithoutDash(completion.label)
      if (!completionsByLabel.has(word)) completionsByLabel.set(word, completion)
    }
  }
  return [
    ...completionsByLabel.values(),
    ...fitting(newObjectCompletions(place, position, completionsByLabel.size > 0)),
  ]
}

/** After a "..." line, only "---" can follow. */
const isEnded = (place: StreamDocument, position: Position): boolean =>
  /^\.\.\.\s/m.test(place.document.text.slice(0, offsetAt(place, position)))

/** A word or dash in the wrong column is itself a syntax error, which a suggestion must not keep. */
function beforeTyping({ document, line }: StreamDocument, position: Position): YamlDocument {
  if (countSyntaxErrors(document) === 0) return document
  const [start = 0, end = document.text.length] = document.lineStarts.slice(position.line - line)
  const without = parseEditedDocument(document, { start, end, newText: '' })
  const isOneWord = /^[ -]*[\w./]*\s*$/.test(document.text.slice(start, end))
  return isOneWord && countSyntaxErrors(without) < countSyntaxErrors(document) ? without : document
}

/** An error next to a part of a template is not reported, because the output may repair it. Here it counts too. */
const countSyntaxErrors = ({ problems, guessedFrom }: YamlDocument): number =>
  problems.length + (guessedFrom === undefined ? 0 : 1)

/**
 * The completions that add no syntax error, such as a second value of a key, and no text that kube-apiserver never reads.
 * One of each form shows it for the others.
 */
function fittingOf(place: StreamDocument, before: YamlDocument, completions: readonly Completion[]): Completion[] {
  const known = new Map<string, boolean>()
  return completions.filter(completion => {
    const form = formOf(completion)
    const isFitting = known.get(form) ?? staysReadable(before, textWith(place, completion))
    known.set(form, isFitting)
    return isFitting
  })
}

/** Equal for texts with the same syntax and other words: a key, a key with a value, a list below it, a quoted string. */
const formOf = ({ newText }: Completion): string => [...new Set(newText.match(/: ?|- |[\n[{"']/g))].join('')

/** The document after a completion was accepted. Of several objects, such as a role and its binding, it gets the first. */
function textWith(place: StreamDocument, { range, removes, newText }: Completion): string {
  const { text, lineStarts } = place.document
  const [firstObject = ''] = newText.split(/^---\n/m)
  const start = offsetAt(place, removes?.start ?? range.start)
  const before = text.slice(lineStarts[range.start.line - place.line], offsetAt(place, range.start))
  const written = indentFollowingLines(firstObject, before.search(/[^ ]|$/))
  return text.slice(0, start) + written + text.slice(offsetAt(place, range.end))
}
