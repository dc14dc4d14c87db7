import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { Suspect } from '../../../objects/changes.ts'

/** The work that is left for the permissions of one cluster. Rules, subjects and workloads multiply. */
export interface Budget {
  /** Takes steps for the comparison of a place. false if they are not left. */
  spend(steps: number, place: () => Suspect | undefined): boolean
  /** The first place that was not compared. */
  exhaustedAt(): Suspect | undefined
}

/** The steps for one permission. Its comparison with a rule of the other version is one more. */
export const STEPS = { breakDown: 40, list: 10 } as const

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
