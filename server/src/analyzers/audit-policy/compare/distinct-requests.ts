/**
 * The one method for "which requests reach this rule". The parts of a request are chosen one after the other, and each
 * choice removes the boxes that no longer match. Choices that leave the same boxes are followed once, and a box that
 * certainly matches replaces all later ones, so there are few classes. The result is exact. Comparisons, examples and the
 * safety of fixes all use it; only `cover/` is separate, because it runs after each key press.
 */
import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import type { AuditRule } from '../model.ts'
import { boxMatchesPart, type MatchBox, type Part } from './boxes.ts'

/** A request of which the first parts are chosen. */
export interface SearchState {
  request: RequestAttributes
  /** The boxes that can still match, for each policy. */
  alive: readonly (readonly MatchBox[])[]
  /** Those of them that are searched for. */
  wanted: readonly MatchBox[]
}

/** The requests among which to search. */
export interface RequestSpace {
  start: RequestAttributes
  parts: readonly Part[]
  /** The request with each value of a part that the boxes can distinguish, the best example first. */
  choices(part: Part, state: SearchState): Iterable<RequestAttributes>
  /** Whether the request, with this part chosen last, is in the space. */
  contains(part: Part, request: RequestAttributes): boolean
  /** Requests with different keys stay apart even in the same boxes: their later parts or their events can differ. */
  keyOf(request: RequestAttributes): string
}

export interface RequestVisitor {
  /** Whether the requests that a rule decides are of interest. It can become false during the search. */
  isWanted(rule: AuditRule): boolean
  /** `rules` has the deciding rule of each policy, if there is one. */
  visit(request: RequestAttributes, rules: readonly (AuditRule | undefined)[]): void
}

/** Choosing a value takes about as long as comparing it with this number of boxes. */
const CHOICE = 15

/**
 * Visits the first request of each class that the policies distinguish, if a wanted rule decides it in one of them.
 * Returns false if there are too many classes to visit all of them.
 */
export function visitDistinctRequests(
  policies: readonly (readonly MatchBox[])[],
  space: RequestSpace,
  { isWanted, visit }: RequestVisitor,
): boolean {
  const isWantedBox = (box: MatchBox) => isWanted(box.rule)
  const numbers = new Map(policies.flat().map((box, number) => [box, number]))
  const seen = new Set<string>()
  let comparisons = 0

  function search(depth: number, request: RequestAttributes, alive: SearchState['alive']): boolean {
    const wanted = alive.flatMap(boxes => boxes.filter(isWantedBox))
    if (wanted.length === 0) return true
    const [part, ...later] = space.parts.slice(depth)
    if (part === undefined) {
      const rules = alive.map(([first]) => first?.rule)
      visit(request, rules)
      return true
    }
    for (const next of space.choices(part, { request, alive, wanted })) {
      if (comparisons > INPUT_LIMITS.auditComparisons) return false
      const isOfInterest = wanted.some(box => boxMatchesPart(box, part, next) && isWantedBox(box))
      comparisons += CHOICE + (isOfInterest ? alive.reduce((sum, { length }) => sum + length, 0) : wanted.length)
      if (!isOfInterest || !space.contains(part, next)) continue
      const left = alive.map(boxes => remainingBoxes(boxes, part, later, next))
      // The possible groups depend on the user.
      const requestKey = part === 'user' ? next.user : space.keyOf(next)
      const key = JSON.stringify([depth, requestKey, left.map(boxes => boxes.map(box => numbers.get(box)))])
      if (seen.has(key)) continue
      seen.add(key)
      if (!search(depth + 1, next, left)) return false
      if (!wanted.some(isWantedBox)) break
    }
    return true
  }
  return search(0, space.start, policies)
}

/** The boxes that match the part, up to the first one that matches whatever the later parts are. */
function remainingBoxes(boxes: readonly MatchBox[], part: Part, later: readonly Part[], request: RequestAttributes) {
  const left: MatchBox[] = []
  for (const box of boxes) {
    if (!boxMatchesPart(box, part, request)) continue
    left.push(box)
    if (later.every(laterPart => box[laterPart] === undefined)) break
  }
  return left
}
