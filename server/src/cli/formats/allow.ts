/**
 * Formats the output of `allow`. All prose is printed as comments, so that the output can be piped to git apply or
 * kubectl apply.
 */

import type { Allowance, AllowEdit } from '../../api/allow.ts'
import {
  formatAllowedIn,
  formatCommentLine,
  formatCommentSection,
  formatEditTitleComment,
  formatObjectsToApply,
  formatOtherEditsComment,
  formatSideEffectsComment,
} from '../../output/edit-comments.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { type FileChange, formatPatch, toJsonEdit } from './patch.ts'

export const ALLOW_FORMATS = ['text', 'json'] as const

/** Formats the best edit as a patch, followed by notes and alternatives. `changes` are the best edit's file changes. */
export function formatAllowance(
  {
    edits: [bestEdit, ...otherEdits],
    isAllowed,
    allowedIn,
    notes = [],
    advice = [],
    remaining: deniedRequests,
  }: Allowance,
  changes: readonly FileChange[],
  terminal: Terminal,
): string {
  if (isAllowed) {
    const headline = allowedIn ? formatAllowedIn(allowedIn) : 'Already allowed. No edit is needed.'
    return [headline, ...advice, ...notes].map(formatCommentLine).join('')
  }
  const patch = formatPatch(changes, terminal)
  return [
    ...(bestEdit
      ? [formatEditTitleComment(bestEdit) + patch, formatObjectsToApply(bestEdit), formatSideEffectsComment(bestEdit)]
      : []),
    [...advice, ...notes].map(formatCommentLine).join(''),
    formatOtherEditsComment(otherEdits),
    formatCommentSection(
      'No edit allows:',
      deniedRequests.flatMap(({ request, reason }) => [request, `  ${reason}`]),
    ),
  ]
    .filter(Boolean)
    .join('\n')
}

export function formatAllowanceJson(
  allowance: Allowance,
  listChanges: (edit: AllowEdit) => FileChange[],
  { cwd }: Terminal,
): string {
  const edits = allowance.edits.map(edit => ({ ...edit, ...toJsonEdit(listChanges(edit), cwd) }))
  return `${JSON.stringify({ ...allowance, edits })}\n`
}
