import type { ReachScope } from '../../analyzers/reach.ts'
import type { ManifestCluster } from '../../cluster/cluster.ts'
import type { Workload } from '../../cluster/workload.ts'

/**
 * Parses a scope such as "shop/web", "shop/Deployment/web", "shop/*", "web" or "Deployment/web". With two parts, a
 * capitalized first part is a kind rather than a namespace.
 */
export function parseScope(text: string): { namespace?: string; kind?: string; name?: string } {
  const parts = text.split('/')
  const name = parts.pop()
  const kind = parts.length > 1 || /^[A-Z]/.test(parts[0] ?? '') ? parts.pop() : undefined
  return { namespace: parts.length > 0 ? parts.join('/') : undefined, kind, name: name === '*' ? undefined : name }
}

/**
 * Resolves a scope to a workload filter. A name without a namespace is first looked up in the namespace that the files
 * are applied to, and otherwise matches in all namespaces.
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
