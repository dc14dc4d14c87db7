import { findLastIndexBefore } from '../../base/search.ts'
import type { TemplatePart } from './part.ts'

/** From here on, the text belongs to one branch of a condition or loop, or to none (id 0). */
interface Region {
  start: number
  id: number
  loop: boolean
}

export interface Regions {
  /** The innermost branch that contains an offset. */
  at(offset: number): Region
}

/**
 * Matches each "if" or "range" with its "else" and "end", and returns a lookup for the innermost branch at an offset.
 * Each branch has a unique id; 0 means outside of all branches. An unclosed branch extends to the end of the text.
 */
export function pairTemplateRegions(parts: readonly TemplatePart[]): Regions {
  const regions: Region[] = [{ start: 0, id: 0, loop: false }]
  const branchStack: Region[] = []
  let lastId = 0
  let renumberedCount = 0
  for (const { start, end, kind, loop } of parts) {
    if (kind === 'output' || kind === 'silent') continue
    // Ends a branch from a previous document, which contains everything before it.
    if (kind !== 'open' && branchStack.length === 0) {
      for (; renumberedCount < regions.length; renumberedCount++)
        if (regions[renumberedCount]?.id === 0) (regions[renumberedCount] as Region).id = ++lastId
    }
    const endedBranch = kind === 'open' ? undefined : branchStack.pop()
    if (kind === 'close') {
      const enclosingBranch = branchStack[branchStack.length - 1]
      regions.push({ start: end, id: enclosingBranch?.id ?? 0, loop: enclosingBranch?.loop ?? false })
    } else {
      const region = { start, id: ++lastId, loop: loop || (endedBranch?.loop ?? false) }
      branchStack.push(region)
      regions.push(region)
    }
  }
  return { at: offset => regions[Math.max(findLastIndexBefore(regions, offset), 0)] as Region }
}
