import type { Problem } from '../../api/problem.ts'
import { lineStartsOf } from '../../yaml/lines.ts'
import type { MapOffset } from './apply-fixes.ts'

/**
 * A problem that was reported before the first fix. It is tracked by rule and position, because other fixes can change
 * its message.
 */
interface ProblemToFix {
  uri: string
  rule: string
  /**
   * The possible start offsets in the current text. If text was inserted exactly at the start, both sides of the
   * insertion are listed.
   */
  starts: readonly number[]
}

/** The initially reported problems that have not been fixed yet. */
interface PendingFixes {
  /** Returns the given problems that are still pending. The first call registers all of them. */
  find(problems: readonly Problem[], texts: ReadonlyMap<string, string>): ReadonlySet<Problem>
  /** Removes the fixed problems, and shifts the remaining offsets to follow the edits. */
  next(fixed: readonly Problem[], moves: ReadonlyMap<string, MapOffset>): void
}

/**
 * Tracks which of the original problems are still to be fixed, while fixes move the text. Problems that a fix creates
 * are left alone.
 */
export function createPendingFixes(): PendingFixes {
  let unfixedItems: ProblemToFix[] | undefined
  let itemByProblem = new Map<Problem, ProblemToFix>()
  return {
    find(problems, texts) {
      const currentItems = itemsOf(problems, texts)
      // The first call records the original problems.
      itemByProblem = unfixedItems === undefined ? currentItems : match(currentItems, unfixedItems)
      unfixedItems ??= [...currentItems.values()]
      return new Set(itemByProblem.keys())
    },
    next(fixedProblems, moves) {
      const fixedItems = new Set(fixedProblems.map(problem => itemByProblem.get(problem)))
      unfixedItems = unfixedItems
        ?.filter(item => !fixedItems.has(item))
        .map(item => ({ ...item, starts: item.starts.flatMap(start => moves.get(item.uri)?.(start) ?? [start]) }))
    },
  }
}

function itemsOf(problems: readonly Problem[], texts: ReadonlyMap<string, string>): Map<Problem, ProblemToFix> {
  const lines = new Map(Array.from(texts, ([uri, text]) => [uri, lineStartsOf(text)]))
  return new Map(
    problems.map(problem => {
      const { uri, rule, range } = problem
      const start = (lines.get(uri)?.[range.start.line] ?? 0) + range.start.character
      return [problem, { uri, rule, starts: [start] }]
    }),
  )
}

/** Matches current problems to pending items by file, rule and offset. Each item matches at most one problem. */
function match(
  problems: ReadonlyMap<Problem, ProblemToFix>,
  items: readonly ProblemToFix[],
): Map<Problem, ProblemToFix> {
  const itemsByKey = new Map<string, ProblemToFix[]>()
  for (const item of items) {
    for (const key of keysOf(item)) {
      const sameKeyItems = itemsByKey.get(key)
      if (sameKeyItems) sameKeyItems.push(item)
      else itemsByKey.set(key, [item])
    }
  }
  const matchedItems = new Set<ProblemToFix>()
  const stillPending = new Map<Problem, ProblemToFix>()
  for (const [problem, currentItem] of problems) {
    const item = keysOf(currentItem).flatMap(
      key => itemsByKey.get(key)?.find(pendingProblem => !matchedItems.has(pendingProblem)) ?? [],
    )[0]
    if (!item) continue
    matchedItems.add(item)
    stillPending.set(problem, item)
  }
  return stillPending
}

const keysOf = ({ uri, rule, starts }: ProblemToFix): string[] =>
  starts.map(start => JSON.stringify([uri, rule, start]))
