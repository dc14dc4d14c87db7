/** Finds the ends of one installation's list in the list of another. */

import type { ReachEnd, ReachWorkload } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { resolveNamespace } from '../explain/resolve-ends.ts'
import type { Probe, ProbedReach } from './probe.ts'

export interface Counterpart {
  /** An index into the ends of the other list, followed by `furtherPods`. Undefined if that installation lacks the workload. */
  end: number | undefined
  /** Equal for the same pods, also if they come from different lists. */
  key: string
}

/**
 * Returns the counterpart in `otherList` of each end of `list`. Pods that only a selector describes can be in any
 * installation, so those that `otherList` lacks become its `furtherPods`.
 */
export function findCounterparts(
  list: ProbedReach,
  otherList: ProbedReach,
): { counterparts: Counterpart[]; furtherPods: PodEndpoint[] } {
  const workloads = matchWorkloads(list.ends, otherList.ends)
  const movedPods = list.probe && otherList.probe ? moveSelectorPods(list.probe, otherList.probe, workloads) : []
  const listedPods = new Map(otherList.probe?.pods.flatMap((pod, i) => (pod.workload ? [] : [[keyOfPod(pod), i]])))
  const bySource = Map.groupBy(list.ends.filter(isWorkload), sourceOf)
  const furtherPods: PodEndpoint[] = []
  const counterparts = list.ends.map((end, i): Counterpart => {
    const pod = movedPods[i]
    const index = workloads.get(i) ?? (pod && listedPods.get(keyOfPod(pod)))
    if (index !== undefined) return { end: index, key: `end ${index}` }
    if (pod) return { end: otherList.ends.length + furtherPods.push(pod) - 1, key: keyOfPod(pod) }
    const source = isWorkload(end) ? sourceOf(end) : ''
    return { end: undefined, key: bySource.get(source)?.length === 1 ? source : `${source} ${end.title}` }
  })
  return { counterparts, furtherPods }
}

const keyOfPod = ({ namespace, labels, namespaceLabels, isDnsPortAssumed, representsOthers }: PodEndpoint): string =>
  JSON.stringify([namespace, [...labels].sort(), [...namespaceLabels].sort(), isDnsPortAssumed, representsOthers])

/**
 * Returns the pods of each end as the other installation would have them, and undefined for a workload. They move to
 * another namespace if all workloads of their own do.
 */
function moveSelectorPods(
  probe: Probe,
  otherProbe: Probe,
  workloads: ReadonlyMap<number, number>,
): (PodEndpoint | undefined)[] {
  const movesByNamespace = Map.groupBy(workloads, ([i]) => probe.pods[i]?.namespace)
  const findNamespace = memoize((namespace: string) => {
    const destinations = (movesByNamespace.get(namespace) ?? []).flatMap(([, j]) => otherProbe.pods[j]?.namespace ?? [])
    return destinations.includes(namespace) ? namespace : (destinations[0] ?? namespace)
  })
  return probe.pods.map(pod => {
    if (pod.workload) return undefined
    if (pod.namespace === '') return pod
    const namespace = findNamespace(pod.namespace)
    const resolved = resolveNamespace(namespace, otherProbe.cluster)
    const labelsInFiles = probe.cluster.namespaceLabels(pod.namespace)
    const selectorLabels = [...pod.namespaceLabels].filter(([key, value]) => labelsInFiles.get(key) !== value)
    const namespaceLabels = new Map([...resolved.namespaceLabels, ...selectorLabels])
    return { ...pod, ...(pod.isDnsPortAssumed && resolved), namespace, namespaceLabels }
  })
}

const isWorkload = (end: ReachEnd): end is ReachWorkload => end.type === 'workload'

const sourceOf = ({ uri, range: { start } }: ReachWorkload): string => `${uri} ${start.line} ${start.character}`

const nameOf = ({ name, podLabels }: ReachWorkload): string => JSON.stringify([name, podLabels])

/**
 * What identifies a workload, the strongest first. An overlay can move or rename it, and one template or base can create
 * several workloads.
 */
const WORKLOAD_KEYS: readonly ((end: ReachWorkload) => string)[] = [
  end => `${end.namespace} ${end.kind} ${nameOf(end)}`,
  end => `${sourceOf(end)} ${nameOf(end)}`,
  end => `${sourceOf(end)} ${end.namespace} ${JSON.stringify(end.podLabels)}`,
  end => `${sourceOf(end)} ${JSON.stringify(end.podLabels)}`,
  end => `${end.namespace} ${nameOf(end)}`,
]

/** Pairs the indexes of workloads. A key only pairs them if both lists have equally many with it, which are then in order. */
function matchWorkloads(ends: readonly ReachEnd[], otherEnds: readonly ReachEnd[]): Map<number, number> {
  const matches = new Map<number, number>()
  for (const keyOf of WORKLOAD_KEYS) {
    const groupRemaining = (allEnds: readonly ReachEnd[], matched: ReadonlySet<number>) =>
      Map.groupBy(
        allEnds.flatMap((end, index) => (isWorkload(end) && !matched.has(index) ? { end, index } : [])),
        ({ end }) => keyOf(end),
      )
    const candidatesByKey = groupRemaining(otherEnds, new Set(matches.values()))
    for (const [key, group] of groupRemaining(ends, new Set(matches.keys()))) {
      const candidates = candidatesByKey.get(key) ?? []
      for (const [i, { index }] of group.entries())
        if (candidates[i] && candidates.length === group.length) matches.set(index, candidates[i].index)
    }
  }
  return matches
}
