import type { DiffOptions } from '../../api/diff.ts'
import type { Versions } from '../../objects/changes.ts'
import type { Locate } from '../../objects/object.ts'
import type { UnreadChange } from './account.ts'

export interface DiffSettings extends DiffOptions {
  locate?: Versions<Locate>
  /** The changed files that can matter, and that the caller has not put into the snapshots. */
  unreadChanges?: readonly UnreadChange[]
}
