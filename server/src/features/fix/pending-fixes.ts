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
export interface PendingFixes {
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
  let items: ProblemToFix[] | undefined
  let pending = new Map<Problem, ProblemToFix>()
  return {
    find(problems, texts) {
      const now = itemsOf(problems, texts)
      pending = items === undefined ? now : match(now, items)
      items ??= [...now.values()]
      return new Set(pending.keys())
    },
    next(fixed, moves) {
      const done = new Set(fixed.map(problem => pending.get(problem)))
      items = items
        ?.filter(item => !done.has(item))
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
  const open = new Map<string, ProblemToFix[]>()
  for (const item of items) {
    for (const key of keysOf(item)) {
      const known = open.get(key)
      if (known) known.push(item)
      else open.set(key, [item])
    }
  }
  const taken = new Set<ProblemToFix>()
  const stillPending = new Map<Problem, ProblemToFix>()
  for (const [problem, now] of problems) {
    const item = keysOf(now).flatMap(key => open.get(key)?.find(pendingProblem => !taken.has(pendingProblem)) ?? [])[0]
    if (!item) continue
    taken.add(item)
    stillPending.set(problem, item)
  }
  return stillPending
}

const keysOf = ({ uri, rule, starts }: ProblemToFix): string[] =>
  starts.map(start => JSON.stringify([uri, rule, start]))
