import { relative } from 'node:path'
import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { BYTE_ORDER_MARK } from '../../node/files/decode.ts'
import type { TextFile } from '../input/text-file.ts'
import { createPaint } from '../terminal/color.ts'
import type { Terminal } from '../terminal/terminal.ts'

export interface FileChange {
  file: TextFile
  text: string
}

/** Formats changes as a unified diff that `git apply` accepts in the current folder. */
export function formatPatch(changes: readonly FileChange[], { cwd, color }: Terminal): string {
  const paint = createPaint(color)
  return changes
    .map(change => patchOf(change, cwd))
    .join('')
    .replace(/^[-+].*/gm, line => paint.result(line.startsWith('+') ? 'match' : 'no-match', line))
}

function patchOf({ file, text }: FileChange, cwd: string): string {
  const name = file.path === undefined ? file.uri : withForwardSlashes(relative(cwd, file.path))
  const mark = file.byteOrderMark ? BYTE_ORDER_MARK : ''
  const before = file.isNew ? '/dev/null' : `a/${name}`
  const options = { context: 3, headerOptions: FILE_HEADERS_ONLY }
  return createTwoFilesPatch(before, `b/${name}`, mark + file.text, mark + text, '', '', options)
}
