import type { FixRisk } from '../api/problem.ts'
import type { Path } from '../yaml/path.ts'

/**
 * A side effect of a fix that needs the author's decision, such as granting more. `at` is the affected path in the old
 * object.
 */
export interface Risk {
  would: FixRisk
  at: Path
}
