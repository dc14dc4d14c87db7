import type { ApiServerVerdict, Preset, ProblemTag, Severity } from '../../api/problem.ts'
import type { ApiRequest } from '../../api/request.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { FixPlan } from '../../yaml/change.ts'
import type { Place } from '../../yaml/path.ts'

/** A search for findings can stop here, because the document then has the problem yaml/too-many-problems. */
export const MAX_FINDINGS = INPUT_LIMITS.documentProblems + 1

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
  /** The kustomization that `at` and the fixes are about, if the cause is there. Default: the checked object. */
  object?: KubernetesObject
  apiServer?: ApiServerVerdict
  related?: RelatedPath[]
  tags?: readonly ProblemTag[]
  fixes?: FixPlan[]
  /** See Problem. */
  request?: string
  target?: string | undefined
  /** The denied requests that cause it, one for each missing verb. Its quick fix allows them. */
  missingRequests?: readonly ApiRequest[]
  needsDownload?: boolean | undefined
  /** For a rule that reports only the worst finding of an object: it is only shown if comments accept those before it. */
  isFallback?: boolean
}
