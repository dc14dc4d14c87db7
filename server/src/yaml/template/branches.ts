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
 * Returns a stand-in for the branch in which a document starts, with one condition for each block that the document
 * continues or ends without opening it.
 */
export function inferInitialBranch(text: string): Branch {
  let depth = 0
  let earlierBlocks = 0
  for (const { kind } of findTemplateParts(text)) {
    if (kind === 'middle' || kind === 'close') earlierBlocks = Math.max(earlierBlocks, 1 - depth)
    if (kind === 'open') depth++
    if (kind === 'close') depth--
  }
  return Array.from({ length: Math.min(earlierBlocks, MAX_DEPTH) }, (_, index) => `if earlier${index}`)
}

/**
 * Returns a function that lists the template conditions around an offset, outermost first: ["if .Values.a"], or ["if
 * .Values.a\nelse"] in its else branch. `initialBranch` is still open at the end of the previous document.
 */
export function createBranchFinder(text: string, initialBranch: Branch): (offset: number) => Branch {
  const conditionStack = [...initialBranch]
  const changes = [{ start: 0, branch: initialBranch }]
  for (const { kind, start, end } of findTemplateParts(text)) {
    if (kind === 'output' || kind === 'silent') continue
    const endedCondition = kind === 'open' ? '' : (conditionStack.pop() ?? '')
    if (kind !== 'close')
      conditionStack.push((endedCondition && `${endedCondition}\n`) + readCode(text.slice(start, end)))
    changes.push({ start, branch: conditionStack.slice(0, MAX_DEPTH) })
  }
  return offset => changes[findLastIndexBefore(changes, offset)]?.branch ?? initialBranch
}
