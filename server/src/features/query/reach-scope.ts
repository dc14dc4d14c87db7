import type { ReachScope } from '../../analyzers/contract/reach.ts'
import type { ManifestIndex } from '../../cluster/cluster.ts'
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
 * Converts a text such as "shop/web" or "web" to a workload filter; undefined matches all workloads. A name without a
 * namespace is first looked up in the namespace that the files are applied to, and otherwise matches in all namespaces.
 */
export function resolveReachScope(
  text: string | undefined,
  cluster: ManifestIndex,
): Omit<ReachScope, 'mostConnections'> {
  if (text === undefined) return { title: '', isIn: () => true }
  const { namespace, kind, name } = parseScope(text)
  const matchesKindAndName = (workload: Pick<Workload, 'kind' | 'name'>) =>
    workload.name === (name ?? workload.name) && workload.kind === (kind ?? workload.kind)
  const scopeNamespace = namespace ?? cluster.workloadsIn(cluster.namespace).find(matchesKindAndName)?.namespace
  return {
    title: name === undefined ? (namespace ?? '') : text,
    isIn: workload => matchesKindAndName(workload) && workload.namespace === (scopeNamespace ?? workload.namespace),
  }
}
