import type { FixRisk } from '../api/problem.ts'
import type { Path } from '../yaml/path.ts'

/** An effect of a change that the author has to decide, with the part of the old object that changes. */
export interface Risk {
  would: FixRisk
  at: Path
}
