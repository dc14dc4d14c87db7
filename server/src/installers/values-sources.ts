/** The sources of a release's values, and their merged result. */

import { copyDict } from '../helm/model/copy.ts'
import { spendSteps } from '../helm/model/failure.ts'
import { applySetArgument, mergeValueLayers } from '../helm/model/read-values.ts'
import type { ValuesLayer } from '../helm/model/types.ts'
import type { Dict } from '../helm/model/value.ts'
import { attempt } from './attempt.ts'
import type { Unknown } from './plan.ts'

/** What one item of a release adds. */
export interface ValuesSource {
  layer?: ValuesLayer
  /** The content of `layer`, unless that is an argument of --set. */
  values?: Dict
  unknown?: Unknown
  /** One item for each placeholder in `layer`. */
  placeholders?: readonly Unknown[]
  editableFile?: string
}

export function mergeWithinBudget(lower: Dict, upper: Dict): Dict {
  spendSteps((lower.size + upper.size) / 4)
  return mergeValueLayers(lower, upper)
}

/** The values that Helm gets. */
export function mergeSources(sources: readonly ValuesSource[]): Dict {
  const merged = copyDict(
    sources.flatMap(({ values }) => (values ? [values] : [])).reduce(mergeWithinBudget, new Map()),
  )
  for (const { layer } of sources)
    if (layer && 'set' in layer) attempt(() => applySetArgument(merged, layer.set, layer.isString === true))
  return merged
}

export const listPlaceholderSources = (sources: readonly ValuesSource[]): Unknown[] =>
  sources.flatMap(({ placeholders = [] }) => placeholders)
