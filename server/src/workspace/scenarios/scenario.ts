import type { KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'

/** Something that the files do not decide. */
export interface Assumption {
  /** What an answer depends on: "whether overlays/prod is applied". */
  reason: string
  /** The case in which the answer is right: "overlays/prod is applied". A gap has none. */
  condition?: string
  /** Why it is not known, if the condition does not say so. */
  note?: string
  /** A download can close one of the gaps that it is about. */
  needsDownload?: boolean
}

/** One cluster that the files can describe, or a choice between several. */
export type Scenario = { cluster: Cluster } | Choice

export interface Choice {
  /** Without `isRanked`, the most likely case comes first, and the last one is what is left if nothing is assumed. */
  cases: readonly Case[]
  /** No case is more likely than another, so the answer with the highest weight is shown. */
  isRanked?: boolean
}

export interface Case {
  scenario(): Scenario
  /** What leads to this case and not to the other one, which is given by its index. */
  assume(otherIndex: number, deciding: () => readonly KubernetesObject[]): Assumption
}
