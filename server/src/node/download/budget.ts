/**
 * All downloads of one run share a total limit. A limit per download is not enough, because a repository can refer to a
 * thousand sources.
 */
import { INPUT_LIMITS } from '../../base/limits.ts'

export interface DownloadBudget {
  /** Counts bytes that take memory or space on the disk. It throws if the budget is used up. */
  spend(bytes: number): void
}

export class OverBudgetError extends Error {}

export function createDownloadBudget(limit: number = INPUT_LIMITS.download.totalBytes): DownloadBudget {
  let spent = 0
  return {
    spend(bytes) {
      spent += bytes
      if (spent > limit)
        throw new OverBudgetError(`One run downloads at most ${limit / 1_000_000} MB. To continue, run it again.`)
    },
  }
}
