/**
 * Handles a chart whose policies move from a fixed namespace to that of the release. They only worked if the chart was
 * installed in that namespace, so the chart is compared there instead of in "default".
 */

import { canSelectLabels, requiresLabel } from '../../../analyzers/network-policy/reads.ts'
import { ROLES_AND_BINDINGS } from '../../../analyzers/rbac/reads.ts'
import type { Task } from '../../../base/task.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { type ChartTarget, isChart } from '../../../workspace/charts/chart-target.ts'
import { getClusterPart } from '../../../workspace/snapshot/cluster.ts'
import { listNetworkPolicies } from '../../../workspace/target-selection/policies.ts'
import { readObjectName } from '../../../workspace/targets/resource.ts'
import { appliedObjects } from '../../../workspace/targets/target.ts'
import type { Comparison } from '../inputs/comparison.ts'

/** Returns the comparison in the former namespace and a what-if for the assumed one, or else the comparison as it is. */
export function* placeInFormerNamespace(comparison: Comparison): Task<[Comparison, ...Comparison[]]> {
  const [before, after] = [comparison.before[0], comparison.after[0]]
  const isAlone = comparison.before.length === 1 && comparison.after.length === 1
  if (!isAlone || !before || !after || !isChart(before) || !isChart(after)) return [comparison]
  const moved = before.hasOwnNamespace || after.hasOwnNamespace ? [] : listMovedPolicies(before, after)
  const [namespace, ...others] = new Set(moved.map(policy => readObjectName(policy).namespace))
  if (namespace === undefined || others.length > 0 || !areForOwnPods(moved, after, namespace)) return [comparison]
  const placed = yield* after.inNamespace(namespace)
  const placedKeys = new Set(listPolicies(placed).map(policy => identify(policy)))
  // The new namespace may be spelled out too.
  if (!moved.every(policy => placedKeys.has(identify(policy)))) return [comparison]

  // If the chart is installed elsewhere, the former namespace has none of its pods. A default deny there also covered others.
  const unused = listNetworkPolicies(before).filter(
    policy => moved.includes(policy) && requiresLabel(policy) && selectsWorkload(policy, after),
  )
  const elsewhere = { ...before, resources: before.resources.filter(({ object }) => !unused.includes(object)) }
  const name = [comparison.variant?.name ?? [], `namespace ${after.namespace}`].flat().join(' and ')
  return [
    { ...comparison, before: [yield* before.inNamespace(namespace)], after: [placed] },
    { ...comparison, before: [elsewhere], variant: { name, isWhatIf: true } },
  ]
}

const listPolicies = (chart: ChartTarget): KubernetesObject[] => [
  ...listNetworkPolicies(chart),
  ...appliedObjects(chart).filter(({ kind = '' }) => ROLES_AND_BINDINGS.includes(kind)),
]

const identify = (object: KubernetesObject, namespace = readObjectName(object).namespace): string =>
  `${object.kind} ${namespace}/${readObjectName(object).name}`

/** Lists the old versions of the policies that are now in the release's namespace. */
function listMovedPolicies(before: ChartTarget, after: ChartTarget): KubernetesObject[] {
  const oldKeys = new Set(listPolicies(before).map(policy => identify(policy)))
  const keys = new Set(listPolicies(after).map(policy => identify(policy)))
  return listPolicies(before).filter(policy => {
    const movedKey = identify(policy, after.namespace)
    return !keys.has(identify(policy)) && keys.has(movedKey) && !oldKeys.has(movedKey)
  })
}

const listWorkloads = (chart: ChartTarget) => appliedObjects(chart).flatMap(object => getClusterPart(object).workloads)

const selectsWorkload = (policy: KubernetesObject, chart: ChartTarget): boolean =>
  listWorkloads(chart).some(({ labels }) => canSelectLabels(policy, labels))

/** A policy for the pods of another chart, or for pods that stay behind, really leaves them. */
function areForOwnPods(moved: readonly KubernetesObject[], chart: ChartTarget, formerNamespace: string): boolean {
  const workloads = listWorkloads(chart)
  if (workloads.some(({ namespace }) => namespace === formerNamespace)) return false
  const networkPolicies = moved.filter(({ kind = '' }) => !ROLES_AND_BINDINGS.includes(kind))
  if (workloads.length === 0 || networkPolicies.length === 0) return true
  return networkPolicies.some(policy => selectsWorkload(policy, chart))
}
