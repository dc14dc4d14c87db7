/** All words are comments, so that git apply accepts a patch, and kubectl apply accepts objects. */
import { relative } from 'node:path'
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff'
import type { Allowance } from '../../api/allow.ts'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { BYTE_ORDER_MARK } from '../../node/files/decode.ts'
import {
  formatCommentLine,
  formatCommentSection,
  formatEditTitleComment,
  formatObjectsToApply,
  formatOtherEditsComment,
  formatSideEffectsComment,
} from '../../output/edit-comments.ts'
import { createPaint } from '../color.ts'
import type { Terminal } from '../terminal.ts'
import type { TextFile } from '../text-file.ts'

export const ALLOW_FORMATS = ['text', 'json'] as const

export interface FileChange {
  file: TextFile
  text: string
}

/** `changes` are those of the first edit. */
export function formatAllowance(
  { edits: [best, ...others], isAllowed, notes = [], advice = [], remaining }: Allowance,
  changes: readonly FileChange[],
  { cwd, color }: Terminal,
): string {
  if (isAllowed) return ['Already allowed. No edit is needed.', ...notes].map(formatCommentLine).join('')
  const paint = createPaint(color)
  const patch = changes
    .map(change => patchOf(change, cwd))
    .join('')
    .replace(/^[-+].*/gm, line => paint.result(line.startsWith('+') ? 'match' : 'no-match', line))
  return [
    ...(best ? [formatEditTitleComment(best) + patch, formatObjectsToApply(best), formatSideEffectsComment(best)] : []),
    [...advice, ...notes].map(formatCommentLine).join(''),
    formatOtherEditsComment(others),
    formatCommentSection(
      'No edit allows:',
      remaining.flatMap(({ request, reason }) => [request, `  ${reason}`]),
    ),
  ]
    .filter(Boolean)
    .join('\n')
}

function patchOf({ file, text }: FileChange, cwd: string): string {
  const name = file.path === undefined ? file.uri : withForwardSlashes(relative(cwd, file.path))
  const mark = file.byteOrderMark ? BYTE_ORDER_MARK : ''
  const before = file.isNew ? '/dev/null' : `a/${name}`
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY }
  return createTwoFilesPatch(before, `b/${name}`, mark + file.text, mark + text, '', '', options)
}
