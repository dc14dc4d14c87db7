/** Finds the gaps (sources that could not be read) whose policies could cancel a reported connection change. */

import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { canScopeHold, describeGap, type Gap, mayAddObjects, remoteSourceOf } from '../../../cluster/gap.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import { listScalarTexts } from '../../../yaml/walk.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import type { EndClass } from './ends.ts'
import type { Row } from './rows.ts'

/** Helm's convention for the name of a pod's release. */
const RELEASE_LABEL = 'app.kubernetes.io/instance'

const ASSUMPTION = "Assumes that a remote chart's policies only select its own pods."

export interface GapFinder {
  /** The reasons of the gaps that can undo a row. */
  gapsOf(row: Row): string[]
  /** The assumptions made by the calls to `gapsOf` so far. */
  notes(): string[]
}

/**
 * Creates a lookup for the unread sources (gaps), such as remote charts, whose NetworkPolicies could cancel a
 * connection change. A self-contained chart is assumed to select only its own pods; `notes` reports that assumption if
 * it was used.
 */
export function createGapFinder(clusterGaps: readonly Gap[]): GapFinder {
  // A missing dependency of a chart only has policies for its own pods.
  const gaps = clusterGaps.filter(mayAddObjects).filter(({ cause }) => cause.type !== 'dependency')
  const gapsIn = memoize((namespace: string) =>
    namespace === ''
      ? []
      : gaps.filter(({ scope }) => canScopeHold(scope, { kinds: ['NetworkPolicy'], namespaces: [namespace] })),
  )
  const gapsOfPodClass = memoizeByObject(({ members }: EndClass) => [
    ...new Set(members.flatMap(({ pod }) => gapsIn(pod.namespace))),
  ])
  const chartsOfMembers = memoizeByObject(({ members }: EndClass) =>
    members.map(({ pod }) => chartsOf(pod, gapsIn(pod.namespace))),
  )
  let hasDismissedChart = false

  function gapsOfEnds(ends: readonly EndClass[], arePeers: boolean): Gap[] {
    const gapsInNamespaces = new Set(ends.flatMap(gapsOfPodClass))
    if (gapsInNamespaces.size === 0) return []
    const chartLists = ends.flatMap(chartsOfMembers)
    // A chart that isolates a few of the peers does not undo a change for "every pod".
    const charts = new Set(arePeers && chartLists.some(list => list.length === 0) ? [] : chartLists.flat())
    const relevantGaps = [...gapsInNamespaces].filter(gap => !isSelfContained(gap) || charts.has(gap))
    hasDismissedChart ||= relevantGaps.length < gapsInNamespaces.size
    return relevantGaps
  }

  return {
    gapsOf: ({ selectedEnd, pods, change }) =>
      change.openSides
        .flatMap(side => (side === change.side ? gapsOfEnds([selectedEnd], false) : gapsOfEnds(pods, true)))
        .map(describeGap),
    notes: () => (hasDismissedChart ? [ASSUMPTION] : []),
  }
}

/**
 * Checks whether a gap is a remote chart whose policies are assumed to select only its own pods. With a selector in its
 * values, they could select any pod.
 */
const isSelfContained = memoizeByObject(
  (gap: Gap): boolean =>
    remoteSourceOf(gap)?.type === 'chart' &&
    !listScalarTexts(gap.object?.root).some(text => /\b(?:pod|endpoint)Selector\b/.test(text)),
)

/** The remote charts among these gaps that a pod can come from. A workload in the files comes from none. */
function chartsOf({ workload, labels }: PodEndpoint, gaps: readonly Gap[]): Gap[] {
  if (workload) return []
  const charts = gaps.filter(gap => remoteSourceOf(gap)?.type === 'chart')
  const release = labels.get(RELEASE_LABEL)
  const named = charts.filter(chart => release !== undefined && releaseOf(chart) === release)
  return named.length > 0 ? named : charts
}

const releaseOf = ({ object }: Gap): string | undefined =>
  createReader(object?.root, []).struct('metadata')?.text('name')
