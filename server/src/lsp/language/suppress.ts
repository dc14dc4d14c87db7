import type { TextEdit } from '../../api/text.ts'
import { cannotBeDisabled } from '../../features/check/suppression/comment.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt, pathAt } from '../../yaml/locate.ts'
import { BOM } from '../../yaml/scan/characters.ts'
import type { LocatedProblem } from './problems-at.ts'

/**
 * Inserts a comment that disables a problem's rule on a new line above the problem. The edit is in the lines of the
 * document. Returns undefined if a comment is not possible there, or would have no effect.
 */
export function createSuppressionEdit({ streamDocument, problem }: LocatedProblem): TextEdit | undefined {
  const { document } = streamDocument
  const { line } = problem.range.start
  const start = document.lineStarts[line]
  if (cannotBeDisabled(problem.rule) || document.format === 'json' || start === undefined) return undefined
  const path = pathAt(document.root, start)
  const node = deref(nodeAt(document.root, path))
  // Inside a string of several lines, the comment would become part of the string.
  if (node?.type === 'scalar' && node.start < start && start < node.end) return undefined
  // A byte order mark has to remain the first character.
  const character = start === 0 && document.text.charCodeAt(0) === BOM ? 1 : 0
  const lineText = document.text.slice(start + character, document.lineStarts[line + 1])
  // Above a separator, the comment would belong to the previous document.
  if (lineText.startsWith('---')) return undefined
  const indent = /^ */.exec(lineText)?.[0] ?? ''
  const lineBreak = /\r\n|\r|\n/.exec(document.text)?.[0] ?? '\n'
  const place = { line, character }
  return {
    range: { start: place, end: place },
    newText: `${indent}# whichrule-disable-next-line ${problem.rule} -- ${lineBreak}`,
  }
}
