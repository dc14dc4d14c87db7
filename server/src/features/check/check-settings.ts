import type { CheckOptions } from '../../api/problem.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'

export interface CheckSettings extends CheckOptions {
  /** Without it, the problems only depend on the document. */
  snapshot?: Snapshot | undefined
  /** Some files are missing from the snapshot, or it has another version of the document. Rules then get no other objects. */
  isIncomplete?: boolean
  /** Default: all rules run, and what is off is dropped afterwards. */
  isRuleOff?: ((ruleId: string) => boolean) | undefined
  /** Default: from `baseline`. */
  findOld?: FindOld | undefined
  /** Called if the problems depend on other documents. */
  onLookUp?: () => void
}
