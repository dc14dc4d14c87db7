import type { ReachAddresses } from '../../../api/reach.ts'
import { flatMapTask, type Task } from '../../../base/task.ts'
import { isInAmbientMesh, isTunneled, throughTunnel } from '../evaluate/ambient-mesh.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import { createMeshDecisions } from './istio/ingress.ts'
import { createOutsideVerdicts, type ReachContext } from './outside.ts'
import type { PodClass } from './pod-classes.ts'
import type { NumberedSide } from './sides.ts'
import { isCertainDenial } from './verdicts.ts'

/** Looks up the verdicts for pairs of ends, as indexes into the verdict table. */
export interface Pairs {
  between(from: PodClass, to: PodClass): number
  /** Whether one end alone denies the connection for certain. */
  isDenied(from: PodClass, to: PodClass): boolean
  /** The verdict for a pod and itself. */
  loopback(pods: PodClass): number
  outside(pods: PodClass, side: TrafficSide): ReachAddresses[]
  /** Whether a policy isolates the pods as written. */
  isIsolated(side: TrafficSide, pods: PodClass): boolean
}

/**
 * Evaluates egress and ingress between pod classes (sets of pods that the policies treat alike). Pairs that include one
 * of the first `inScopeCount` classes are precomputed, and the rest are evaluated on demand. Verdicts are returned as
 * indexes into `verdicts`.
 */
export function* evaluateClassPairs(
  classes: readonly PodClass[],
  inScopeCount: number,
  context: ReachContext,
): Task<Pairs> {
  const { evaluator, sides, verdicts } = context
  const decideMesh = createMeshDecisions(context)
  const isInMesh = classes.some(({ pod }) => isInAmbientMesh(pod))
  const numberSide = (side: TrafficSide) => (from: Endpoint, to: Endpoint) => {
    const decision = evaluator.side(side, from, to)
    const numbered = sides.numberSide(side, isInMesh && isTunneled(from, to) ? throughTunnel(decision) : decision)
    return side === 'ingress' ? sides.addMesh(numbered, decideMesh(from, to)) : numbered
  }
  const [egress, ingress] = [numberSide('egress'), numberSide('ingress')]
  const verdictOf = (from: Endpoint, to: Endpoint) => verdicts.numberOf(egress(from, to), ingress(from, to))
  // Evaluating one pod's policies against all peers in a batch is several times faster than switching policies for each
  // pair.
  const classesInScope = classes.slice(0, inScopeCount)
  const rows = yield* flatMapTask(classes, ({ number, selectedEnd }) => {
    const peerClasses = number < inScopeCount ? classes : classesInScope
    return [
      {
        egress: peerClasses.map(to => egress(selectedEnd, to.pod)),
        ingress: peerClasses.map(from => ingress(from.pod, selectedEnd)),
      },
    ]
  })
  const egressOf = (from: PodClass, to: PodClass) =>
    rows[from.number]?.egress[to.number] ?? egress(from.selectedEnd, to.pod)
  const ingressOf = (from: PodClass, to: PodClass) =>
    rows[to.number]?.ingress[from.number] ?? ingress(from.pod, to.selectedEnd)
  const listOutsideVerdicts = createOutsideVerdicts(context)
  return {
    between: (from, to) => verdicts.numberOf(egressOf(from, to), ingressOf(from, to)),
    isDenied: (from, to) => isCertainDenial(egressOf(from, to)) || isClosedIngress(ingressOf(from, to)),
    loopback({ selectedEnd }) {
      // Any podName makes both ends the same pod, instead of two replicas.
      const singlePod = { ...selectedEnd, podName: '' }
      return verdictOf(singlePod, singlePod)
    },
    outside: (pods, side) => listOutsideVerdicts(pods.selectedEnd, side),
    isIsolated: (side, { selectedEnd }) => sides.numberPolicies(side, evaluator.policies(side, selectedEnd)).length > 0,
  }
}

/** Lists leave out the UDP and SCTP ports that Istio does not filter. */
const isClosedIngress = (ingress: NumberedSide): boolean =>
  isCertainDenial(ingress) ||
  (ingress.result.isRestrictedByMesh === true && ingress.decision.mayAllow.every(({ protocol }) => protocol !== 'TCP'))
