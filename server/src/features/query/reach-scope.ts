import type { ReachScope } from '../../analyzers/reach.ts'
import type { ManifestCluster } from '../../cluster/cluster.ts'
import type { Workload } from '../../cluster/workload.ts'

/** "shop/web", "shop/Deployment/web", "shop/*"; without a namespace "web" and "Deployment/web", as only kinds are capitalized. */
export function parseScope(text: string): { namespace?: string; kind?: string; name?: string } {
  const parts = text.split('/')
  const name = parts.pop()
  const kind = parts.length > 1 || /^[A-Z]/.test(parts[0] ?? '') ? parts.pop() : undefined
  return { namespace: parts.length > 0 ? parts.join('/') : undefined, kind, name: name === '*' ? undefined : name }
}

/**
 * Finds the workloads that the user has named. Without a namespace, a name is in that of the files, or else in all that
 * have it.
 */
export function resolveReachScope(
  text: string | undefined,
  cluster: ManifestCluster,
): Omit<ReachScope, 'mostConnections'> {
  if (text === undefined) return { title: '', isIn: () => true }
  const { namespace, kind, name } = parseScope(text)
  const isNamed = (workload: Pick<Workload, 'kind' | 'name'>) =>
    workload.name === (name ?? workload.name) && workload.kind === (kind ?? workload.kind)
  const home = namespace ?? cluster.workloadsIn(cluster.namespace).find(isNamed)?.namespace
  return {
    title: name === undefined ? (namespace ?? '') : text,
    isIn: workload => isNamed(workload) && workload.namespace === (home ?? workload.namespace),
  }
}
