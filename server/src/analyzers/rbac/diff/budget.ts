import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { Suspect } from '../../../objects/changes.ts'

/** Limits the work of one cluster's permission diff, which grows with the product of rules, subjects and workloads. */
export interface Budget {
  /** Deducts the steps. If too few are left, returns false and records `place` as skipped. */
  spend(steps: number, place: () => Suspect | undefined): boolean
  /** The first place that was not compared. */
  exhaustedAt(): Suspect | undefined
}

/** The cost per permission, in steps. Each comparison with a rule of the other version costs one more step. */
export const STEPS = { breakDown: 40, list: 10 } as const

/**
 * Creates the work limit for one permission diff. `spend` returns false if too few steps are left, and records the
 * first place that was skipped.
 */
export function createBudget(): Budget {
  let stepsLeft: number = INPUT_LIMITS.permissionDiffSteps
  let firstSkipped: Suspect | undefined
  return {
    spend(steps, place) {
      const isAffordable = steps <= stepsLeft
      if (isAffordable) stepsLeft -= steps
      else firstSkipped ??= place()
      return isAffordable
    },
    exhaustedAt: () => firstSkipped,
  }
}
