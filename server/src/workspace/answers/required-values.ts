/** A chart's message about a required value can be a paragraph. The editor shows it once, folded below the answer. */

import type { AnswerProvenance } from '../../api/target.ts'
import { capitalize } from '../../base/wording.ts'
import { describeRequiredValues, type Gap, needsValues, stopMessageOf } from '../../cluster/gap.ts'
import { describeGapAt } from '../snapshot/gap-places.ts'
import type { Snapshot } from '../snapshot/snapshot.ts'
import type { Condition, Row } from './rows.ts'

const REQUIRED_VALUES = "the chart's required values"

export function withoutChartMessage(condition: Condition): Condition {
  const { gaps = [] } = condition
  if (gaps.length === 0 || !gaps.every(needsValues)) return condition
  return { ...condition, reason: REQUIRED_VALUES, unread: `${REQUIRED_VALUES}, which are not set` }
}

/** Moves the messages from the assumptions to the omissions. */
export function foldChartMessages(
  provenance: AnswerProvenance,
  rows: readonly Row<unknown>[],
  snapshot: Snapshot,
): AnswerProvenance {
  const { assumptions, omissions = [] } = provenance
  const allStops = rows.flatMap(({ cluster }) => cluster.targets.flatMap(({ gaps }) => gaps)).filter(needsValues)
  const assumptionOf = (stop: Gap) => describeRequiredValues(stopMessageOf(stop))
  const decisiveStops = rows
    .flatMap(({ conditions }) => conditions.flatMap(({ gaps = [] }) => gaps))
    .filter(needsValues)
  const stops = [...allStops.filter(stop => assumptions.includes(assumptionOf(stop))), ...decisiveStops]
  if (stops.length === 0) return provenance
  const longAssumptions = stops.map(assumptionOf)
  // If the values can change the verdict, a sentence of the answer already says so.
  const shortAssumption = decisiveStops.length > 0 ? [] : describeRequiredValues()
  return {
    ...provenance,
    assumptions: [...new Set(assumptions.flatMap(text => (longAssumptions.includes(text) ? shortAssumption : text)))],
    omissions: [...new Set(stops.map(stop => capitalize(describeGapAt(stop, snapshot)))), ...omissions],
  }
}
