import { compareAscending } from '../../../base/compare.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { withNameLabel } from '../../../cluster/read-namespace.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import type { ReachScope } from '../../contract/reach.ts'
import { createPodEndpoint, type PodEndpoint } from '../evaluate/endpoint.ts'
import { endpointOfWorkload } from '../explain/resolve-ends.ts'

/** Workloads sorted by name: first those in the scope, then the others. */
interface ReachEndpoints {
  workloads: Workload[]
  pods: PodEndpoint[]
  inScope: number
}

export function listReachEndpoints(cluster: ManifestIndex, { isIn }: Pick<ReachScope, 'isIn'>): ReachEndpoints {
  const sortedWorkloads = [...cluster.workloads].sort(byName)
  const workloadsInScope = sortedWorkloads.filter(isIn)
  const workloads = [...workloadsInScope, ...sortedWorkloads.filter(workload => !isIn(workload))]
  return {
    workloads,
    pods: workloads.map(workload => endpointOfWorkload(workload, cluster)),
    inScope: workloadsInScope.length,
  }
}

const byName = (a: Workload, b: Workload): number =>
  compareAscending(a.namespace, b.namespace) || compareAscending(a.name, b.name) || compareAscending(a.kind, b.kind)

/** A pod with a namespace and labels that are not in the files. */
export const OTHER_POD: PodEndpoint = {
  ...createPodEndpoint({ namespace: '', namespaceLabels: withNameLabel(''), labels: new Map(), ports: [] }),
  title: 'pods of other namespaces',
  portsKnown: false,
  unknown: true,
  representsOthers: true,
}

/** "shop/web", with the kind if several have the same name; "web" if the namespace is unknown. */
export function formatUniqueWorkloadTitles(workloads: readonly Workload[]): string[] {
  const count = new Map<string, number>()
  for (const workload of workloads) count.set(plain(workload), (count.get(plain(workload)) ?? 0) + 1)
  return workloads.map(workload => {
    const { namespace, kind, name } = workload
    return (count.get(plain(workload)) ?? 0) > 1 ? formatNamespacedName(namespace, `${kind}/${name}`) : plain(workload)
  })
}

const plain = ({ namespace, name }: Workload): string => formatNamespacedName(namespace, name || '(no name)')
