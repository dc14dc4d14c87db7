/** Evaluates connections that a list does not have, because only the policies of another installation name their ends. */

import type { Reach, ReachAddresses, ReachVerdict } from '../../../api/reach.ts'
import { once } from '../../../base/memoize.ts'
import { runSync } from '../../../base/task.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { API_SERVER } from '../evaluate/api-server.ts'
import type { AddressEndpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { decideMeshPorts } from '../evaluate/istio/ports.ts'
import { listNamedAddressEnds, OTHER_NODES } from '../evaluate/named-ends.ts'
import { directionOfSide, type TrafficSide } from '../evaluate/selection.ts'
import { rulesForDirection } from '../model/model.ts'
import { findPodDistinctions } from './distinctions.ts'
import { evaluateClassPairs } from './pairs.ts'
import { classifyPods } from './pod-classes.ts'
import { createSideTable } from './sides.ts'
import { createVerdictTable } from './verdicts.ts'

/** A list as `computeNetworkReach` returns it. The probe is not part of the public result. */
export type ProbedReach = Reach & { probe?: Probe }

export interface Probe {
  cluster: ManifestIndex
  evaluator: Evaluator
  /** The pods of each end of the list. */
  pods: readonly PodEndpoint[]
  /** Adds the doubts that the list has about such pods. */
  addDoubts(pod: PodEndpoint): PodEndpoint
}

/** The indexes are those of a list's ends, followed by the further pods. The numbers of rules and policies mean nothing. */
export interface ProbedVerdicts {
  /** Equal for pods that the policies cannot tell apart. */
  classOf(end: number): number | undefined
  between(from: number, to: number): ReachVerdict | undefined
  outside(end: number, side: TrafficSide): { addresses: readonly ReachAddresses[]; verdicts: readonly ReachVerdict[] }
  withNamedEnd(end: number, side: TrafficSide, named: AddressEndpoint): ReachVerdict | undefined
}

/** Evaluates each connection on first use. It has tables of its own, so that the list does not change. */
export function probeConnections(probe: Probe, furtherPods: readonly PodEndpoint[]): ProbedVerdicts {
  const { evaluator } = probe
  const [sides, table] = [createSideTable(), createVerdictTable(true)]
  const getClasses = once(() => {
    const pods = [...probe.pods, ...furtherPods].map(probe.addDoubts)
    return classifyPods(pods, findPodDistinctions(pods, evaluator.index, probe.cluster))
  })
  const getPairs = once(() => runSync(evaluateClassPairs(getClasses(), 0, { ...probe, sides, verdicts: table })))
  return {
    classOf: end => getClasses()[end]?.number,
    between(from, to) {
      const [source, destination] = [getClasses()[from], getClasses()[to]]
      return source && destination && table.verdicts[getPairs().between(source, destination)]
    },
    outside(end, side) {
      const pods = getClasses()[end]
      return { addresses: pods ? getPairs().outside(pods, side) : [], verdicts: table.verdicts }
    },
    withNamedEnd(end, side, named) {
      const pod = getClasses()[end]?.selectedEnd
      if (!pod) return undefined
      const [from, to] = side === 'egress' ? [pod, named] : [named, pod]
      const numberSide = (each: TrafficSide) => sides.numberSide(each, evaluator.side(each, from, to))
      const ingress = sides.addMesh(
        numberSide('ingress'),
        decideMeshPorts(from, to, { cluster: probe.cluster, evaluator }),
      )
      return table.verdicts[table.numberOf(numberSide('egress'), ingress)]
    },
  }
}

/** Lists the DNS names and nodes that an end's addresses can have. */
export function listNamedEndsOf({ evaluator, pods }: Probe, end: number, side: TrafficSide): AddressEndpoint[] {
  const policies = pods[end] ? evaluator.policies(side, pods[end]) : []
  const rules = policies.flatMap(({ indexed }) => rulesForDirection(indexed.policy, directionOfSide(side)))
  return [...listNamedAddressEnds(rules), API_SERVER, OTHER_NODES]
}
