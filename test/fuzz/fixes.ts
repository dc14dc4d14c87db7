import assert from 'node:assert/strict'
import type { Fix, Problem } from '../../server/src/index.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { parseStream } from '../../server/src/yaml/parse/stream.ts'
import { findTemplateParts } from '../../server/src/yaml/template/find-parts.ts'
import { withEdits } from '../support/ranges.ts'
import { checkOrThrow } from '../support/strict-check.ts'
import { URI } from './input.ts'

export const problemsOf = (text: string): Problem[] => checkOrThrow([{ uri: URI, text }], { presets: PRESETS })

const isReadable = (text: string): boolean =>
  parseStream(text).documents.every(({ document }) => document.problems.length === 0 && !document.unread)

/**
 * Fails if an edit introduces a syntax error. Edits that remove a template expression are exempt, because they can
 * reveal existing errors that were suppressed near the expression.
 */
export function assertReadable(before: string, after: string, name: string): void {
  const hasLessTemplate = findTemplateParts(after).length < findTemplateParts(before).length
  assert.ok(!isReadable(before) || isReadable(after) || hasLessTemplate, `${name} makes a syntax error`)
}

/** What the API server rejects, drops or does not know, in the words of any rule. Syntax is compared separately. */
const isServerError = ({ rule, apiServer, severity }: Problem): boolean =>
  apiServer !== undefined && severity === 'error' && !rule.startsWith('yaml/')

/** A document has no path for its syntax errors, and only the first is reported: on another line, it is another one. */
const isSamePlace = (one: Problem, other: Problem): boolean =>
  one.document === other.document &&
  one.path === other.path &&
  (one.rule !== 'yaml/syntax' || one.range.start.line === other.range.start.line)

/** The same rule in the same place, as severe as before: a fix may solve the worst part. A list with an entry less has another entry there: then the rule finds one less. */
function remains(problem: Problem, before: readonly Problem[], after: readonly Problem[]): boolean {
  const sameRule = ({ rule, severity }: Problem) => rule === problem.rule && severity === problem.severity
  const isThere = after.some(other => sameRule(other) && isSamePlace(problem, other))
  return isThere && after.filter(sameRule).length >= before.filter(sameRule).length
}

/** Fails unless a fix removes its problem and leaves a text that is as readable as before. */
export function assertFixes(text: string, before: readonly Problem[], problem: Problem, fix: Fix): void {
  const name = `${problem.rule}, ${fix.title}`
  const fixed = withEdits(text, fix.edits)
  const after = problemsOf(fixed)
  assertReadable(text, fixed, name)
  assert.ok(!remains(problem, before, after), `${name}: the problem remains`)
  // A syntax error or a missing "---" hides what the API server rejects elsewhere, so only the changed lines have to be right.
  const isCaused = ({ range }: Problem) =>
    !(problem.rule === 'yaml/syntax' || fix.title === 'Add "---"') ||
    fix.edits.some(edit => edit.range.start.line === range.start.line)
  const isRejected = after.some(one => isServerError(one) && isCaused(one))
  // A text without apiVersion and kind is rejected too, but that is no error if nothing applies the file.
  const wasRejected = before.some(one => isServerError(one) || one.rule === 'apiserver/missing-type-meta')
  assert.ok(wasRejected || !isRejected, `${name}: the API server rejects the fixed text`)
}
