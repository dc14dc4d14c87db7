import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { ValueSuggestion } from '../../contract/editing.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/** Suggests `preferredNamespaces`, then the namespaces that the files mention, then those that every cluster has. */
export function suggestRbacNamespaces(
  preferredNamespaces: readonly string[],
  { roles, bindings, serviceAccounts }: RbacIndex,
  { deployed }: CheckContext,
  isFinishedValue: (text: string) => boolean,
): ValueSuggestion[] {
  const cluster = deployed?.().cluster
  const definedNamespaces = [...(cluster?.namespaces.keys() ?? [])]
  const rbacNamespaces = [...roles, ...bindings, ...serviceAccounts].map(({ namespace }) => namespace)
  const workloadNamespaces = (cluster?.workloads ?? []).map(({ namespace }) => namespace)
  // "default" is also the namespace of objects that do not set one.
  const mentionedNamespaces = [...definedNamespaces, ...rbacNamespaces, ...workloadNamespaces].filter(
    name => name !== 'default',
  )
  return [...preferredNamespaces, ...mentionedNamespaces, 'default', 'kube-system']
    .filter(name => isFinishedValue(name) && !hasPlaceholder(name))
    .map(value => ({ value }))
}
