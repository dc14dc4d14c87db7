/** Recognizes RoleBindings that name a built-in Role outside of its namespace. Such a binding grants nothing. */

import { once } from '../../../base/memoize.ts'
import { isDns1123Label } from '../../../kubernetes/names.ts'
import { NEWEST } from '../../../kubernetes/version.ts'
import { hasUnknownChanges, isTemplateOutput, isWrittenLiterally } from '../../../objects/object.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import { defaultRolesAt } from './default-roles.ts'
import type { AnyBinding, IndexedBinding } from './model.ts'

const builtInRolesByName = once(() => {
  const roles = [...defaultRolesAt(NEWEST).values()].flatMap(({ model }) =>
    model.kind === 'Role' ? model.metadata : [],
  )
  return Map.groupBy(roles, ({ name }) => name)
})

/** The namespaces that have the built-in Role of a binding. Returns [] if the binding is in one of them, or may be. */
export function listNamespacesOfBuiltInRole({ kind, roleRef, metadata }: AnyBinding): string[] {
  const roles = kind === 'RoleBinding' && roleRef.kind === 'Role' ? builtInRolesByName().get(roleRef.name) : undefined
  if (!roles || !isDns1123Label(metadata.namespace)) return []
  const namespaces = roles.map(({ namespace }) => namespace)
  return namespaces.includes(metadata.namespace) ? [] : namespaces
}

/** A chart is rendered for the namespace "default" if nothing says where it is installed, so that is not certain. */
export function isCertainlyMisplaced({ object, model }: Pick<IndexedBinding, 'object' | 'model'>): boolean {
  if (listNamespacesOfBuiltInRole(model).length === 0 || hasUnknownChanges(object)) return false
  if (!isTemplateOutput(object) || model.metadata.namespace !== 'default') return true
  const node = nodeAt(object.document.root, [...model.metadata.path, 'namespace'])
  return node !== undefined && isWrittenLiterally(object, node)
}
