/**
 * A template's tree contains the list items of all branches at once. This file finds combinations of items that can be
 * rendered together.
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
 * Returns, for each template branch in a list, the indexes of the items that are rendered when that branch is taken and
 * other conditions are false. Each result stops at the first template output, because the items from there on are
 * unknown.
 */
export function plainItemLists(text: string, { key, value }: Entry): number[][] {
  if (value.type !== 'sequence') return []
  const pieces = piecesIn(text, key.end, value.items)
  const branches = [...new Map(pieces.map(({ branch }) => [branch.join(), branch])).values()]
  const conditions = [...new Set(branches.flat())]
  if (Math.max(branches.length, conditions.length) > INPUT_LIMITS.alternatives) return []
  const excludes = createExclusionTest()
  const lists = branches.map(taken => {
    const assumed = assumeOthersFalse(taken, conditions, excludes)
    const printed = new Set(
      branches.filter(branch => !assumed.some(otherBranch => excludes(otherBranch, branch))).map(String),
    )
    return indexesBeforeOutput(pieces.filter(({ branch }) => printed.has(branch.join())))
  })
  return [...new Map(lists.map(list => [list.join(), list])).values()]
}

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
 * Returns `taken` plus the negation of every condition that can be assumed false without contradicting the earlier
 * assumptions.
 */
function assumeOthersFalse(
  taken: Branch,
  conditions: readonly string[],
  excludes: (a: Branch, b: Branch) => boolean,
): Branch[] {
  const assumed = [taken]
  for (const condition of conditions.filter(text => !text.endsWith('\nelse'))) {
    const opposite = [`${condition}\nelse`]
    if (!assumed.some(branch => excludes(branch, opposite))) assumed.push(opposite)
  }
  return assumed
}

function indexesBeforeOutput(pieces: readonly Piece[]): number[] {
  const output = pieces.findIndex(({ index }) => index === undefined)
  return pieces.slice(0, output < 0 ? undefined : output).flatMap(({ index }) => index ?? [])
}
