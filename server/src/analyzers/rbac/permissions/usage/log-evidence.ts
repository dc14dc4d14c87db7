/** What a log and the files around it can prove. */

import type { KubernetesObject } from '../../../../objects/object.ts'
import type { LogSpan } from '../../../../request/document/log-summary.ts'
import type { FindDroppingRule } from '../../../contract/usage.ts'
import type { AdmissionCheck } from './hidden-uses.ts'
import type { LoggedUses } from './logged-uses.ts'

export interface LogEvidence {
  log: LoggedUses
  findDroppingRule: FindDroppingRule
  /** The users that are named in lines which could not be read. */
  damagedUsers: ReadonlySet<string>
  /** The periods that the log covers. They do not overlap. */
  spans: readonly LogSpan[]
  /** Someone has sent a get or a list. */
  hasReads: boolean
  admissionChecks: readonly AdmissionCheck[]
  /** Why no permission at all can be unused. */
  doubt: string | undefined
}

/** Whether no file says in which namespace an object is, so that it can be in any, and in several. */
export type IsUnplaced = (object: KubernetesObject) => boolean
