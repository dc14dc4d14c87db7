/**
 * An exact depth-first search for the requests that reach an audit rule, which means that no earlier rule matches them.
 * Rules are first flattened into "boxes", which list the accepted values of each request attribute ("part"), such as
 * the verb. The search picks a value for one attribute at a time, and drops the boxes that do not accept that value.
 *
 * Two kinds of pruning keep the search small. If several values leave the same boxes, only one value is explored. Once
 * a box is certain to match, all later boxes are dropped, because the first match wins.
 *
 * Diffs, example requests and the safety checks of fixes use this search. `shadowing/` has a cheaper check for
 * unreachable rules, which runs on every keystroke.
 */
import { INPUT_LIMITS } from '../../../../base/limits.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import type { AuditRule } from '../../model/model.ts'
import { boxMatchesPart, type MatchBox, type Part } from './boxes.ts'

/** A node of the search: a request whose attributes are partly assigned. */
export interface SearchState {
  request: RequestAttributes
  /** The boxes that can still match, for each policy. */
  alive: readonly (readonly MatchBox[])[]
  /** The boxes in `alive` whose rules the visitor wants. */
  wanted: readonly MatchBox[]
}

/** The requests among which to search. */
export interface RequestSpace {
  start: RequestAttributes
  parts: readonly Part[]
  /** Yields a copy of the request for each value of `part` that the boxes can distinguish, best example first. */
  choices(part: Part, state: SearchState): Iterable<RequestAttributes>
  /** Whether the request, with this part chosen last, is in the space. */
  contains(part: Part, request: RequestAttributes): boolean
  /**
   * Returns a deduplication key. Requests with different keys are explored separately even if they match the same
   * boxes, because their remaining attributes or their events can differ.
   */
  keyOf(request: RequestAttributes): string
}

export interface RequestVisitor {
  /** Whether the requests that a rule decides are of interest. It can become false during the search. */
  isWanted(rule: AuditRule): boolean
  /** `rules` has the deciding rule of each policy, if there is one. */
  visit(request: RequestAttributes, rules: readonly (AuditRule | undefined)[]): void
}

/** The approximate cost of choosing a value, measured in box comparisons. */
const CHOICE_COST = 15

/**
 * Visits one example of each kind of request that the audit policies can tell apart, if a rule that passes `isWanted`
 * decides it. A box is a rule flattened to one set of values per request attribute (`part`). The depth-first search
 * assigns one attribute at a time, and drops the boxes that stop matching. Returns false if it reaches its limit.
 */
export function visitDistinctRequests(
  policies: readonly (readonly MatchBox[])[],
  space: RequestSpace,
  { isWanted, visit }: RequestVisitor,
): boolean {
  const isWantedBox = (box: MatchBox) => isWanted(box.rule)
  const boxIds = new Map(policies.flat().map((box, number) => [box, number]))
  const visitedStates = new Set<string>()
  let comparisons = 0

  function search(depth: number, request: RequestAttributes, boxesByPolicy: SearchState['alive']): boolean {
    const wantedBoxes = boxesByPolicy.flatMap(boxes => boxes.filter(isWantedBox))
    if (wantedBoxes.length === 0) return true
    const [part, ...laterParts] = space.parts.slice(depth)
    if (part === undefined) {
      const rules = boxesByPolicy.map(([first]) => first?.rule)
      visit(request, rules)
      return true
    }
    for (const nextRequest of space.choices(part, { request, alive: boxesByPolicy, wanted: wantedBoxes })) {
      if (comparisons > INPUT_LIMITS.auditComparisons) return false
      const isOfInterest = wantedBoxes.some(box => boxMatchesPart(box, part, nextRequest) && isWantedBox(box))
      comparisons +=
        CHOICE_COST + (isOfInterest ? boxesByPolicy.reduce((sum, { length }) => sum + length, 0) : wantedBoxes.length)
      if (!isOfInterest || !space.contains(part, nextRequest)) continue
      const nextBoxesByPolicy = boxesByPolicy.map(boxes => remainingBoxes(boxes, part, laterParts, nextRequest))
      // The possible groups depend on the user.
      const requestKey = part === 'user' ? nextRequest.user : space.keyOf(nextRequest)
      const key = JSON.stringify([depth, requestKey, nextBoxesByPolicy.map(boxes => boxes.map(box => boxIds.get(box)))])
      if (visitedStates.has(key)) continue
      visitedStates.add(key)
      if (!search(depth + 1, nextRequest, nextBoxesByPolicy)) return false
      if (!wantedBoxes.some(isWantedBox)) break
    }
    return true
  }
  return search(0, space.start, policies)
}

/**
 * Returns the boxes that match `part`. Stops after the first box without conditions on the `later` parts, because it
 * shadows the rest.
 */
function remainingBoxes(boxes: readonly MatchBox[], part: Part, later: readonly Part[], request: RequestAttributes) {
  const left: MatchBox[] = []
  for (const box of boxes) {
    if (!boxMatchesPart(box, part, request)) continue
    left.push(box)
    if (later.every(laterPart => box[laterPart] === undefined)) break
  }
  return left
}
