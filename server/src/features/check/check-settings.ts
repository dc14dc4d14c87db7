import type { CheckOptions } from '../../api/problem.ts'
import type { FindOld } from '../../workspace/baseline.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'

export interface CheckSettings extends CheckOptions {
  /** All known files. Without a snapshot, the document is checked in isolation. */
  snapshot?: Snapshot | undefined
  /**
   * True if the snapshot lacks some files or has a different version of the document. Rules then cannot see other
   * objects.
   */
  isIncomplete?: boolean
  /** Lets analyzers skip disabled rules. By default, all rules run and disabled findings are dropped afterwards. */
  isRuleOff?: ((ruleId: string) => boolean) | undefined
  /** Finds an object's previous version. Defaults to a lookup in `baseline`. */
  findOld?: FindOld | undefined
  /** Called if the problems depend on other documents. */
  onCrossDocumentRead?: () => void
}
