/**
 * When a template is parsed without rendering, a YAML list contains the items of all "if" and "else" branches at once.
 * This file finds the combinations of items that can appear together in the rendered output.
 */
import { INPUT_LIMITS } from '../../base/limits.ts'
import { findLastIndexBefore } from '../../base/search.ts'
import type { Entry, Item } from '../tree.ts'
import { type Branch, createBranchFinder } from './branches.ts'
import { createExclusionTest } from './exclusion.ts'
import { findTemplateParts } from './find-parts.ts'

/** A list item or, if `index` is missing, template output that can expand to any items. */
interface Piece {
  start: number
  branch: Branch
  index?: number
}

/**
 * Lists the variants of a templated list as item indexes, one per branch, with other conditions assumed false. If the
 * second of three items is in an "if", the result is [[0, 2], [0, 1, 2]]. A variant stops at the first template output,
 * such as toYaml, because the items from there on are unknown.
 */
export function plainItemLists(text: string, { key, value }: Entry): number[][] {
  if (value.type !== 'sequence') return []
  const pieces = piecesIn(text, key.end, value.items)
  const branches = [...new Map(pieces.map(({ branch }) => [branch.join(), branch])).values()]
  const conditions = [...new Set(branches.flat())]
  if (Math.max(branches.length, conditions.length) > INPUT_LIMITS.alternatives) return []
  const excludes = createExclusionTest()
  const lists = branches.map(takenBranch => {
    const assumedBranches = assumeOthersFalse(takenBranch, conditions, excludes)
    const renderedBranchKeys = new Set(
      branches.filter(branch => !assumedBranches.some(otherBranch => excludes(otherBranch, branch))).map(String),
    )
    return indexesBeforeOutput(pieces.filter(({ branch }) => renderedBranchKeys.has(branch.join())))
  })
  return [...new Map(lists.map(list => [list.join(), list])).values()]
}

/**
 * Lists the items of a list and the template outputs between them in text order, each with its enclosing conditions.
 * Only items have an `index`.
 */
function piecesIn(text: string, from: number, items: readonly Item[]): Piece[] {
  const branchAt = createBranchFinder(text, [])
  const isInItem = (offset: number) => offset < (items[findLastIndexBefore(items, offset)]?.end ?? 0)
  const end = items.at(-1)?.end ?? from
  const outputs = findTemplateParts(text).filter(
    ({ kind, start }) => kind === 'output' && start >= from && start < end && !isInItem(start),
  )
  return [
    ...items.map(({ start }, index) => ({ start, index, branch: branchAt(start) })),
    ...outputs.map(({ start }) => ({ start, branch: branchAt(start) })),
  ].sort((a, b) => a.start - b.start)
}

/**
 * Returns `takenBranch` plus the negation of every condition that can be assumed false without contradicting the
 * earlier assumptions. The negation of "if .a" is written "if .a\nelse".
 */
function assumeOthersFalse(
  takenBranch: Branch,
  conditions: readonly string[],
  excludes: (a: Branch, b: Branch) => boolean,
): Branch[] {
  const assumedBranches = [takenBranch]
  for (const condition of conditions.filter(text => !text.endsWith('\nelse'))) {
    const elseBranch = [`${condition}\nelse`]
    if (!assumedBranches.some(branch => excludes(branch, elseBranch))) assumedBranches.push(elseBranch)
  }
  return assumedBranches
}

function indexesBeforeOutput(pieces: readonly Piece[]): number[] {
  const output = pieces.findIndex(({ index }) => index === undefined)
  return pieces.slice(0, output < 0 ? undefined : output).flatMap(({ index }) => index ?? [])
}
