/**
 * A shared budget for all charts of a repository. A limit per rendering is not enough, because a few lines can define
 * thousands of releases.
 */
import { INPUT_LIMITS } from '../base/limits.ts'
import { attemptWithBudget, type Budget, RenderError } from './failure.ts'
import type { ChartFile } from './types.ts'

export type Cost = 'steps' | 'output' | 'unpackedBytes'

export interface RepositoryBudget {
  /** Returns `amount`, capped at the remaining budget. */
  available(cost: Cost, amount: number): number
  /** Spends `amount`. If less is left, spends the remainder and returns false. */
  charge(cost: Cost, amount: number): boolean
  /** The archives that were already charged. Many charts can depend on the same archive. */
  unpacked: Set<ChartFile>
  isExceeded(): boolean
  /**
   * Resets the spent amounts for the next query. Pass `measure` if the files have changed. It returns their total
   * bytes, and is called often.
   */
  renew(measure?: () => number): void
}

export function createRepositoryBudget(): RepositoryBudget {
  let spent = { steps: 0, output: 0, unpackedBytes: 0 }
  let size = () => 0
  let isExceeded = false
  const unpacked = new Set<ChartFile>()

  function available(cost: Cost, amount: number): number {
    const { base, perByte } = INPUT_LIMITS.charts[cost]
    // Measuring reads files, which most repositories never need.
    if (spent[cost] + amount <= base) return amount
    return Math.max(Math.min(amount, base + perByte * size() - spent[cost]), 0)
  }

  return {
    available,
    charge(cost, amount) {
      const paid = available(cost, amount)
      spent[cost] += paid
      isExceeded ||= paid < amount
      return paid === amount
    },
    unpacked,
    isExceeded: () => isExceeded,
    renew(measure) {
      spent = { steps: 0, output: 0, unpackedBytes: 0 }
      unpacked.clear()
      if (measure) size = measure
    },
  }
}

/** How a gap names each limit. */
export const OVER_BUDGET: Record<Cost, string> = {
  steps: 'the charts take too many steps for the size of these files',
  output: 'the charts print too much text for the size of these files',
  unpackedBytes: 'the archives unpack to too many bytes for the size of these files',
}

/** Runs one part of a rendering. Its steps count for that rendering and for the repository. */
export function attemptWithinRepository<T>(
  repository: RepositoryBudget,
  rendering: Budget,
  work: () => T,
): T | RenderError {
  const granted = repository.available('steps', rendering.steps)
  const part = { steps: granted }
  const result = attemptWithBudget(part, work)
  const isRepositoryShort = part.steps < 0 && granted < rendering.steps
  const used = part.steps < 0 ? granted + 1 : granted - part.steps
  repository.charge('steps', used)
  rendering.steps = part.steps < 0 ? -1 : rendering.steps - used
  return isRepositoryShort ? new RenderError(OVER_BUDGET.steps, 'unsupported') : result
}
