import type { RunRule } from '../../analyzers/contract/context.ts'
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
  /** True if the user has passed the file by its name. */
  isNamed?: boolean
  /** Skips the rules that are off, and catches the exceptions of the others. */
  runRule?: RunRule | undefined
  /** Finds an object's previous version. Defaults to a lookup in `baseline`. */
  findOld?: FindOld | undefined
  /** Called if the problems depend on other documents. */
  onCrossDocumentRead?: () => void
}
