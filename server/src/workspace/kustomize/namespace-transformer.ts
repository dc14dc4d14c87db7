/** The built-in NamespaceTransformer: kustomize 5.8, plugin/builtin/namespacetransformer and api/filters/namespace. */

import { inDefaultNamespace, inTargetNamespace, isNamespaced } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import { type ObjectName, type Resource, withRenameRecorded, withRoot, withUnknownChange } from '../targets/resource.ts'
import { replaceSubjectAccounts } from './names.ts'
import { canFieldMatter } from './patches.ts'

/** For each value of "setRoleBindingSubjects", the service accounts that get the namespace. */
const MOVED_ACCOUNTS = new Map<string, (account: ObjectName) => boolean>([
  ['defaultOnly', ({ name }) => name === 'default'],
  ['allServiceAccounts', () => true],
  ['none', () => false],
])

/** The transformer handles these itself, whatever "fieldSpecs" says. */
const BUILT_IN_PATHS = ['metadata/namespace', 'subjects', 'subjects/namespace']

/**
 * Moves a resource to the namespace in the transformer's own metadata. `paths` comes from the "fieldSpecs" that select
 * the resource. With "unsetOnly", an existing namespace is kept.
 */
export function applyNamespaceTransformer(
  resource: Resource,
  transformer: StructReader,
  paths: readonly string[],
  folder: string,
): Resource {
  const namespace = transformer.struct('metadata')?.text('namespace') ?? ''
  if (namespace === '' || resource.isInflated) return resource
  const isUnsetOnly = transformer.bool('unsetOnly') === true
  const isMovedAccount = MOVED_ACCOUNTS.get(transformer.text('setRoleBindingSubjects') || 'defaultOnly')
  const renamesNamespace = resource.object.kind === 'Namespace' && paths.includes('metadata/name')
  const furtherPaths = paths.filter(path => !BUILT_IN_PATHS.includes(path) && path !== 'metadata/name')
  if (!isMovedAccount || furtherPaths.some(path => canFieldMatter(resource, path)))
    return withUnknownChange(resource, folder)

  const moved = moveObject(resource.object, namespace, { isUnsetOnly, renamesNamespace })
  const root = replaceSubjectAccounts(moved.root, account =>
    isMovedAccount(account) && !(isUnsetOnly && account.namespace !== '') ? { ...account, namespace } : undefined,
  )
  return withRenameRecorded(resource, withRoot(resource, root))
}

function moveObject(
  object: KubernetesObject,
  namespace: string,
  { isUnsetOnly, renamesNamespace }: { isUnsetOnly: boolean; renamesNamespace: boolean },
): KubernetesObject {
  if (isUnsetOnly) return inDefaultNamespace(object, namespace)
  return isNamespaced(object) || renamesNamespace ? inTargetNamespace(object, namespace) : object
}
