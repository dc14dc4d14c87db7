import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../context.ts'
import type { ValueSuggestion } from '../../editing.ts'
import type { RbacIndex } from '../rbac-index.ts'

/** `first`, then the namespaces that the files mention, then those that every cluster has. */
export function suggestRbacNamespaces(
  first: readonly string[],
  { roles, bindings, serviceAccounts }: RbacIndex,
  { deployed }: CheckContext,
  isWhole: (text: string) => boolean,
): ValueSuggestion[] {
  const cluster = deployed?.().cluster
  const written = [...(cluster?.namespaces.keys() ?? [])]
  const used = [...roles, ...bindings, ...serviceAccounts].map(({ namespace }) => namespace)
  const working = (cluster?.workloads ?? []).map(({ namespace }) => namespace)
  // "default" is also the namespace of objects that do not set one.
  const mentionedNamespaces = [...written, ...used, ...working].filter(name => name !== 'default')
  return [...first, ...mentionedNamespaces, 'default', 'kube-system']
    .filter(name => isWhole(name) && !hasPlaceholder(name))
    .map(value => ({ value }))
}
