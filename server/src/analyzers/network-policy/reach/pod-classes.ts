import type { ReachDraft } from '../../contract/reach.ts'
import type { PodEndpoint } from '../evaluate/endpoint.ts'
import { getOrAdd } from '../evaluate/policy-set.ts'
import { ACCOUNT_KEY } from '../model/cilium/labels.ts'
import type { Distinctions } from './distinctions.ts'

/** Pods that no selector, block or port name can tell apart. */
export interface PodClass {
  /** The index of the class, in order of first appearance. */
  number: number
  /** One of the pods, as a peer. It has no name and no node, because the pods of a class are different pods. */
  pod: PodEndpoint
  /** The same pod, as policies select it. */
  selectedEnd: PodEndpoint
}

/** Gives a sample pod a service account that no Cilium selector names, unless the pod was created from such a selector. */
export const withUnselectedAccount = (pod: PodEndpoint): PodEndpoint => ({
  ...pod,
  labels: new Map([[ACCOUNT_KEY, ''], ...pod.labels]),
})

/**
 * Returns the equivalence class of each pod, in the order of `pods`. Unknown pods and namespaces are treated as having
 * only their known labels. Otherwise nearly every verdict would be "depends".
 */
export function classifyPods(pods: readonly PodEndpoint[], distinctions: Distinctions): PodClass[] {
  const known = new Map<string, PodClass>()
  return pods.map(({ type, ...given }) => {
    // If a literal begins with a spread, V8 gives each object a shape of its own, and these are read millions of times.
    const pod = { type, ...given, podName: undefined, hostIPs: [], unknown: false, isNamespaceUnknown: false }
    const selectedEnd = given.unknown ? { ...pod, openKeys: distinctions.openKeys({ type, ...given }) } : pod
    return getOrAdd(known, distinctions.key(selectedEnd), { number: known.size, pod, selectedEnd })
  })
}

/**
 * Returns a group number for each endpoint of the reachability matrix. Endpoints share a group if they have the same
 * namespace, row, column and traffic with outside addresses. The diagonal must contain the verdict between two
 * different pods.
 */
export function groupPodClasses(
  matrix: ReachDraft['matrix'],
  inScopeCount: number,
  classes: readonly PodClass[],
  outsideTrafficOf: (podClass: PodClass) => unknown,
): number[] {
  const groupsByKey = new Map<string, number>()
  // Endpoints of one class have the same row and column, so cache by class: inside the scope (`own`) and outside it.
  const groupCaches = { own: new Map<PodClass, number>(), around: new Map<PodClass, number>() }
  return classes.map((podClass, i) => {
    const groups = i < inScopeCount ? groupCaches.own : groupCaches.around
    const group = groups.get(podClass) ?? groupAt(i, podClass)
    groups.set(podClass, group)
    return group
  })

  function groupAt(i: number, podClass: PodClass): number {
    const column = i < inScopeCount ? matrix.map(row => row[i]) : matrix.slice(0, inScopeCount).map(row => row[i])
    const { namespace } = podClass.pod
    const key = JSON.stringify([i < inScopeCount, namespace, outsideTrafficOf(podClass), matrix[i], column])
    const groupNumber = groupsByKey.get(key) ?? groupsByKey.size
    groupsByKey.set(key, groupNumber)
    return groupNumber
  }
}
