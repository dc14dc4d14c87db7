import { findLastIndexBefore } from '../../base/search.ts'
import { findTemplateParts } from './find-parts.ts'

/**
 * The conditions and loops around a place, the outermost first, each as its code without brackets: "if .Values.enabled". An
 * "else" follows the earlier parts of its condition, each on its own line.
 */
export type Branch = readonly string[]

/** Limits the work for each part. */
const MAX_DEPTH = 20

const readCode = (part: string): string =>
  part
    .replace(/^(?:<#|..[-~+]?)|(?:[-~+]?[%}\]][}\]]|>)$/g, '')
    .replace(/\s+/g, ' ')
    .trim()

/**
 * Returns a function that looks up the template branch at an offset. `before` is the branch that is still open at the
 * end of the previous document.
 */
export function createBranchFinder(text: string, before: Branch): (offset: number) => Branch {
  const open = [...before]
  const changes = [{ start: 0, branch: before }]
  for (const { kind, start, end } of findTemplateParts(text)) {
    if (kind === 'output' || kind === 'silent') continue
    const ended = kind === 'open' ? '' : (open.pop() ?? '')
    if (kind !== 'close') open.push((ended && `${ended}\n`) + readCode(text.slice(start, end)))
    changes.push({ start, branch: open.slice(0, MAX_DEPTH) })
  }
  return offset => changes[findLastIndexBefore(changes, offset)]?.branch ?? before
}
