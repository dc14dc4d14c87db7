import type { DiffOptions } from '../../api/diff.ts'
import type { Versions } from '../../objects/changes.ts'
import type { Locate } from '../../objects/object.ts'
import type { UnreadChange } from './account.ts'

export interface DiffSettings extends DiffOptions {
  locate?: Versions<Locate>
  /** Changed files that may be relevant but that the caller did not load into the snapshots. */
  unreadChanges?: readonly UnreadChange[]
}
