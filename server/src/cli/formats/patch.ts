/** Formats patches. Their context stays inside the edited object, and never has a Secret's data, a Helm value or a container's settings. */

import { relative } from 'node:path'
import { FILE_HEADERS_ONLY, formatPatch as formatHunks, type StructuredPatchHunk } from 'diff'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { BYTE_ORDER_MARK } from '../../node/files/decode.ts'
import { formatCommentLine } from '../../output/edit-comments.ts'
import type { TextFile } from '../input/text-file.ts'
import { createPaint } from '../terminal/color.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { compareLines, type PatchLine } from './patch-lines.ts'

export interface FileChange {
  file: TextFile
  text: string
}

const CONTEXT_LINES = 3

/** A line that is empty, separates documents, or only has a key with nothing, a boolean or an empty collection. */
const WITHOUT_VALUE = /^(?:---|[ -]*[\w./-]+:(?: +(?:true|false|null|\[\]|\{\}))?)?\s*$/

const NO_LINE_BREAK = '\\ No newline at end of file'

const NEEDS_FLAG = 'This patch needs "git apply --unidiff-zero", because it leaves out lines that may be secret.'

/** Formats changes as a unified diff that `git apply` accepts in the current folder. A comment names the flag that it needs. */
export function formatPatch(changes: readonly FileChange[], { cwd, color }: Pick<Terminal, 'cwd' | 'color'>): string {
  const files = changes.map(({ file, text }) => {
    const mark = file.byteOrderMark ? BYTE_ORDER_MARK : ''
    const lines = compareLines(file.uri, mark + file.text, mark + text)
    return { file, lines, hunks: createHunks(lines, chooseShownLines(lines)) }
  })
  // The other files are also left out, because only the whole edit was verified.
  const secret = files.find(({ lines }) => lines.some(({ sign, hasSecretData }) => sign === '-' && hasSecretData))
  if (secret)
    return formatCommentLine(`The patch is not shown, because it changes a line of a Secret in ${secret.file.uri}.`)
  const needsFlag = files.some(({ lines, hunks }) => {
    const oldLength = lines.filter(({ sign }) => sign !== '+').length
    return hunks.some(hunk => needsUnidiffZero(hunk, oldLength))
  })
  const paint = createPaint(color)
  const patch = files
    .map(({ file, hunks }) => formatFilePatch(file, hunks, cwd))
    .join('')
    .replace(/^[-+].*/gm, line => paint.result(line.startsWith('+') ? 'match' : 'no-match', line))
  return (needsFlag ? formatCommentLine(NEEDS_FLAG) : '') + patch
}

/** The fields of an edit in JSON. They never have a file's text, because its other lines can have a password. */
export const toJsonEdit = (changes: readonly FileChange[], cwd: string) => ({
  files: changes.map(({ file }) => ({ uri: file.uri })),
  patch: formatPatch(changes, { cwd, color: false }),
})

function formatFilePatch(file: TextFile, hunks: StructuredPatchHunk[], cwd: string): string {
  const name = file.path === undefined ? file.uri : withForwardSlashes(relative(cwd, file.path))
  const names = { oldFileName: file.isNew ? '/dev/null' : `a/${name}`, newFileName: `b/${name}` }
  return formatHunks({ ...names, oldHeader: '', newHeader: '', hunks }, FILE_HEADERS_ONLY)
}

/** Returns the changed lines and their context. */
function chooseShownLines(lines: readonly PatchLine[]): Set<PatchLine> {
  const shown = new Set<PatchLine>()
  for (const [index, line] of lines.entries()) {
    if (line.sign === ' ') continue
    const before = lines.slice(Math.max(index - CONTEXT_LINES, 0), index).reverse()
    const after = lines.slice(index + 1, index + 1 + CONTEXT_LINES)
    for (const each of [line, ...takeContext(line, before), ...takeContext(line, after)]) shown.add(each)
    // `git apply` needs one line after a change.
    const [next] = after
    if (next && (!next.isConfidential || WITHOUT_VALUE.test(next.text))) shown.add(next)
  }
  return shown
}

/** Returns the nearest neighbors that are in the object of a changed line. */
function takeContext(changed: PatchLine, neighbors: readonly PatchLine[]): readonly PatchLine[] {
  const end = neighbors.findIndex(line => line.isConfidential || !line.parts.some(part => changed.parts.includes(part)))
  return end < 0 ? neighbors : neighbors.slice(0, end)
}

/** Makes a hunk of each run of shown lines. */
function createHunks(lines: readonly PatchLine[], shown: ReadonlySet<PatchLine>): StructuredPatchHunk[] {
  const hunks: StructuredPatchHunk[] = []
  const position = { oldStart: 1, newStart: 1 }
  let hunk: StructuredPatchHunk | undefined
  for (const line of lines) {
    const { sign, text } = line
    const [oldLines, newLines] = [Number(sign !== '+'), Number(sign !== '-')]
    hunk = shown.has(line) ? (hunk ?? { ...position, oldLines: 0, newLines: 0, lines: [] }) : undefined
    position.oldStart += oldLines
    position.newStart += newLines
    if (!hunk) continue
    if (hunk.lines.length === 0) hunks.push(hunk)
    hunk.oldLines += oldLines
    hunk.newLines += newLines
    hunk.lines.push(...(text.endsWith('\n') ? [sign + text.slice(0, -1)] : [sign + text, NO_LINE_BREAK]))
  }
  return hunks
}

/**
 * Without --unidiff-zero, Git only applies a hunk that does not end with context at the end of the file. It also takes
 * "-1,0" for the start of the file, although that means "after line 1".
 */
function needsUnidiffZero({ oldStart, oldLines, lines }: StructuredPatchHunk, oldLength: number): boolean {
  if (oldStart === 2 && oldLines === 0) return true
  return oldStart + oldLines <= oldLength && !lines.at(-1)?.startsWith(' ')
}
