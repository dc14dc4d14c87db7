import type { TextEdit } from '../../api/text.ts'
import { cannotBeDisabled } from '../../features/check/suppression/comment.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt, pathAt } from '../../yaml/locate.ts'
import { BOM } from '../../yaml/scan/characters.ts'
import type { LocatedProblem } from '../diagnostics/problems-at.ts'

/**
 * The comment that disables a problem's rule, on a separate line above the problem, in lines of the document. undefined
 * if a comment is not possible there or would have no effect.
 */
export function createSuppressionEdit({ at, problem }: LocatedProblem): TextEdit | undefined {
  const { document } = at
  const { line } = problem.range.start
  const start = document.lineStarts[line]
  if (cannotBeDisabled(problem.rule) || document.format === 'json' || start === undefined) return undefined
  const path = pathAt(document.root, start)
  const node = deref(nodeAt(document.root, path))
  // A comment there would be part of the string, or of the previous document.
  if (node?.type === 'scalar' && node.start < start && start < node.end) return undefined
  // A byte order mark has to remain the first character.
  const character = start === 0 && document.text.charCodeAt(0) === BOM ? 1 : 0
  const rest = document.text.slice(start + character, document.lineStarts[line + 1])
  if (rest.startsWith('---')) return undefined
  const indent = /^ */.exec(rest)?.[0] ?? ''
  const lineBreak = /\r\n|\r|\n/.exec(document.text)?.[0] ?? '\n'
  const place = { line, character }
  return {
    range: { start: place, end: place },
    newText: `${indent}# whichrule-disable-next-line ${problem.rule} -- ${lineBreak}`,
  }
}
