/** All words are comments, so that git apply accepts a patch, and kubectl apply accepts objects. */
import { relative } from 'node:path'
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff'
import type { Allowance, AllowEdit } from '../../api/allow.ts'
import { withSlashes } from '../../node/files/configuration.ts'
import { BYTE_ORDER_MARK } from '../../node/files/decode.ts'
import { blocksOf } from '../../output/diff/plan.ts'
import { paintFor } from '../color.ts'
import { printable } from '../printable.ts'
import type { Terminal } from '../terminal.ts'
import type { TextFile } from '../text-file.ts'

export const ALLOW_FORMATS = ['text', 'json'] as const

export interface FileChange {
  file: TextFile
  text: string
}

const comment = (text: string): string => `# ${printable(text)}\n`

const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : [title, ...lines.map(line => `  ${line}`)].map(comment).join('')

/** `changes` are those of the first edit. */
export function formatAllowance(
  { edits: [best, ...others], isAllowed, notes = [], remaining }: Allowance,
  changes: readonly FileChange[],
  { cwd, color }: Terminal,
): string {
  if (isAllowed) return ['Already allowed. No edit is needed.', ...notes].map(comment).join('')
  const paint = paintFor(color)
  const patch = changes
    .map(change => patchOf(change, cwd))
    .join('')
    .replace(/^[-+].*/gm, line => paint.result(line.startsWith('+') ? 'match' : 'no-match', line))
  const objects = best?.objects && `${comment('Apply these objects, which have no place in the files:')}${best.objects}`
  return [
    best && comment(best.title) + patch,
    objects,
    section('It also changes:', best ? sideEffectsOf(best) : []),
    section(
      'Other edits:',
      others.map(({ title }) => title),
    ),
    section(
      'No edit allows:',
      remaining.flatMap(({ request, reason }) => [request, `  ${reason}`]),
    ),
  ]
    .filter(Boolean)
    .join('\n')
}

function patchOf({ file, text }: FileChange, cwd: string): string {
  const name = file.path === undefined ? file.uri : withSlashes(relative(cwd, file.path))
  const mark = file.byteOrderMark ? BYTE_ORDER_MARK : ''
  const before = file.isNew ? '/dev/null' : `a/${name}`
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY }
  return createTwoFilesPatch(before, `b/${name}`, mark + file.text, mark + text, '', '', options)
}

const sideEffectsOf = ({ alsoOpens }: AllowEdit): string[] =>
  blocksOf(alsoOpens).flatMap(({ titles, lines }) => [
    ...titles,
    ...lines.map(
      ({ sign, text, danger, gap }) => `  ${sign} ${text}${danger ? `  ! ${danger}` : ''}${gap ? `  (${gap})` : ''}`,
    ),
  ])
