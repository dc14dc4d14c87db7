/**
 * Limits the total work of rendering all charts in a repository. A separate limit for each Helm release is not enough,
 * because a few lines of configuration can define thousands of releases.
 */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { formatCount } from '../../base/wording.ts'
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
  spentSteps(): number
  /**
   * Resets the spent amounts for the next query. Pass `measure` if the files have changed. It returns their total
   * bytes, and is called often.
   */
  renew(measure?: () => number): void
}

/**
 * Creates the limits on render steps, output and unpacked bytes that all charts of a repository share. Each limit is a
 * base amount plus an allowance per byte of the repository.
 */
export function createRepositoryBudget(): RepositoryBudget {
  let spent = { steps: 0, output: 0, unpackedBytes: 0 }
  let measureRepositoryBytes = () => 0
  let isExceeded = false
  const unpackedArchives = new Set<ChartFile>()

  function available(cost: Cost, amount: number): number {
    const { base, perByte } = INPUT_LIMITS.charts[cost]
    // Measuring reads files, which most repositories never need.
    if (spent[cost] + amount <= base) return amount
    return Math.max(Math.min(amount, base + perByte * measureRepositoryBytes() - spent[cost]), 0)
  }

  return {
    available,
    charge(cost, amount) {
      const chargedAmount = available(cost, amount)
      spent[cost] += chargedAmount
      isExceeded ||= chargedAmount < amount
      return chargedAmount === amount
    },
    unpacked: unpackedArchives,
    isExceeded: () => isExceeded,
    spentSteps: () => spent.steps,
    renew(measure) {
      spent = { steps: 0, output: 0, unpackedBytes: 0 }
      unpackedArchives.clear()
      if (measure) measureRepositoryBytes = measure
    },
  }
}

function formatBudget(cost: Cost, unit: string): string {
  const { base, perByte } = INPUT_LIMITS.charts[cost]
  return `more than ${formatCount(base)} ${unit}, plus ${perByte} for each byte of these files`
}

/** How a gap names each limit. */
export const OVER_BUDGET: Record<Cost, string> = {
  steps: `the charts take ${formatBudget('steps', 'steps')}`,
  output: `the charts have ${formatBudget('output', 'values')}`,
  unpackedBytes: `the archives unpack to ${formatBudget('unpackedBytes', 'bytes')}`,
}

/**
 * Runs `work`, and charges its steps to both budgets. Negative `steps` mean that a budget is exceeded. An error is
 * returned instead of thrown.
 */
export function attemptWithinRepository<T>(
  repositoryBudget: RepositoryBudget,
  renderBudget: Budget,
  work: () => T,
): T | RenderError {
  const grantedSteps = repositoryBudget.available('steps', renderBudget.steps)
  const workBudget = { steps: grantedSteps }
  const result = attemptWithBudget(workBudget, work)
  const hitRepositoryLimit = workBudget.steps < 0 && grantedSteps < renderBudget.steps
  const usedSteps = workBudget.steps < 0 ? grantedSteps + 1 : grantedSteps - workBudget.steps
  repositoryBudget.charge('steps', usedSteps)
  renderBudget.steps = workBudget.steps < 0 ? -1 : renderBudget.steps - usedSteps
  return hitRepositoryLimit ? new RenderError(OVER_BUDGET.steps, 'limit') : result
}
