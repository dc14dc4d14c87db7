import { formatIp } from '../../../kubernetes/ip.ts'
import type { ReachDraft } from '../../reach.ts'
import type { PodEndpoint } from '../explain/endpoint.ts'
import type { Distinctions } from './distinctions.ts'
import { traitsOf } from './traits.ts'

/** Pods that no selector, block or port name can tell apart. */
export interface PodClass {
  number: number
  /** One of the pods. It has no name, because the pods of a class are different pods. */
  pod: PodEndpoint
  /** Equal for pods for which every name refers to the same ports; starts at 1. */
  names: number
  traits: readonly string[]
}

/** The class of each pod, in the order of `pods`. */
export function classesOf(pods: readonly PodEndpoint[], distinctions: Distinctions): PodClass[] {
  const known = new Map<string, PodClass>()
  const names = new Map<string, number>()
  return pods.map(pod => {
    const ports = JSON.stringify(distinctions.ports(pod))
    const number = names.get(ports) ?? names.size + 1
    names.set(ports, number)
    const { namespace, podIPs, hostNetwork, incomplete } = pod
    const key = JSON.stringify([
      namespace,
      distinctions.labels(pod),
      number,
      podIPs.map(formatIp),
      hostNetwork,
      incomplete,
    ])
    const found = known.get(key) ?? {
      number: known.size,
      pod: { ...pod, podName: undefined },
      names: number,
      traits: traitsOf(pod),
    }
    known.set(key, found)
    return found
  })
}

/**
 * Numbers that are equal for ends of one namespace with equal rows and columns. The diagonal must contain the verdict
 * between two different pods.
 */
export function groupPodClasses(
  matrix: ReachDraft['matrix'],
  inScope: number,
  classes: readonly PodClass[],
  outside: (pods: PodClass) => unknown,
): number[] {
  const known = new Map<string, number>()
  // The ends of a class have the same row and column.
  const ofClass = { own: new Map<PodClass, number>(), around: new Map<PodClass, number>() }
  return classes.map((pods, i) => {
    const groups = i < inScope ? ofClass.own : ofClass.around
    const group = groups.get(pods) ?? groupAt(i, pods)
    groups.set(pods, group)
    return group
  })

  function groupAt(i: number, pods: PodClass): number {
    const column = i < inScope ? matrix.map(other => other[i]) : matrix.slice(0, inScope).map(other => other[i])
    const { namespace } = pods.pod
    const key = JSON.stringify([i < inScope, namespace, outside(pods), matrix[i], column])
    const found = known.get(key) ?? known.size
    known.set(key, found)
    return found
  }
}
