import type { ApiServerVerdict, Preset, ProblemTag, Severity } from '../api/problem.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { FixPlan } from '../yaml/change.ts'
import type { Place } from '../yaml/path.ts'

/** The maximum for one rule and object, far more than are listed. A small file can have hundreds of thousands. */
export const MAX_FINDINGS = 1_000

/** A preset that is off by default. */
export type OptionalPreset = Exclude<Preset, 'recommended'>

/** A related place, in the same object or in another one. */
export interface RelatedPath {
  at: Place
  message: string
  object?: KubernetesObject
}

/** A problem before it has ranges: all places are paths in its object. */
export interface Finding {
  rule: string
  severity: Severity
  /** Set if a recommended rule only reports this with another preset. */
  preset?: OptionalPreset
  message: string
  at: Place
  apiServer?: ApiServerVerdict
  related?: RelatedPath[]
  tags?: readonly ProblemTag[]
  fixes?: FixPlan[]
  /** See Problem. */
  request?: string
}
