import type { Change, FixPlan } from '../../../yaml/change.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../model/model.ts'

/**
 * Moves a RoleBinding to another namespace, unless it would replace a binding there. An account without a namespace
 * would move along, so it gets the binding's old one.
 */
export function moveBindingFix(
  { object, model: { metadata, subjects } }: Pick<IndexedBinding, 'object' | 'model'>,
  namespace: string,
  { bindings }: RbacIndex,
): FixPlan | undefined {
  if (bindings.some(binding => binding.namespace === namespace && binding.model.metadata.name === metadata.name))
    return undefined
  const setNamespace = (path: Change['path'], value: string): Change =>
    nodeAt(object.document.root, [...path, 'namespace'])
      ? { op: 'set', path: [...path, 'namespace'], value }
      : { op: 'insert', path, key: 'namespace', value }
  const localAccounts = subjects.filter(subject => subject.kind === 'ServiceAccount' && subject.namespace === '')
  return {
    title: `Move the binding to ${namespace}`,
    changes: [
      setNamespace(metadata.path, namespace),
      ...localAccounts.map(({ path }) => setNamespace(path, metadata.namespace)),
    ],
  }
}
