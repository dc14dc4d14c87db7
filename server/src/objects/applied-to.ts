import { builtInResources, extraResources } from '../kubernetes/resources.ts'
import { deref, fieldOf } from '../yaml/fields.ts'
import { nodeAt } from '../yaml/locate.ts'
import { displayText } from '../yaml/placeholder.ts'
import type { MappingNode } from '../yaml/tree.ts'
import { withTextAt } from './changed-tree.ts'
import { createKubernetesObject, type KubernetesObject } from './object.ts'

/**
 * A sentinel for the unknown namespace that the files are applied to, used for objects without a namespace. It contains
 * spaces, so it cannot collide with a real name.
 */
export const FILES_NAMESPACE = 'the namespace of these files'

/** The reason in `dependsOn` if that namespace matters. */
export const FILES_NAMESPACE_REASON = 'the namespace that these files are applied to'

/** "shop/web", or "web" if the namespace is unknown. Template values are {{…}}. */
export const formatNamespacedName = (namespace: string, name: string): string =>
  displayText(namespace === FILES_NAMESPACE ? name : `${namespace}/${name}`)

/** The object after its file is applied to a namespace. Returns the same object if it has one, or needs none. */
export function applyToNamespace(object: KubernetesObject, namespace: string): KubernetesObject {
  const root = isNamespaced(object) ? withNamespace(object.root, namespace) : object.root
  return root === object.root ? object : createKubernetesObject({ ...object, root })
}

/** Applies a kustomization's `namespace`: overwrites metadata.namespace, or metadata.name for a Namespace. */
export function inTargetNamespace(object: KubernetesObject, namespace: string): KubernetesObject {
  const field = object.kind === 'Namespace' ? 'name' : 'namespace'
  if (field === 'namespace' ? !isNamespaced(object) : namespace === '') return object
  return createKubernetesObject({ ...object, root: withTextAt(object.root, ['metadata', field], namespace) })
}

/** The namespace in the object's file, before a kustomization or an option sets one. */
export function readWrittenNamespace({ outer, path }: KubernetesObject): string | undefined {
  const written = nodeAt(outer.root, [...path, 'metadata', 'namespace'])
  return written?.type === 'scalar' ? written.text : undefined
}

/** Whether the object depends on the namespace that its file is applied to. */
export const dependsOnTargetNamespace = (object: KubernetesObject): boolean =>
  applyToNamespace(object, FILES_NAMESPACE) !== object

const CLUSTER_SCOPED: ReadonlySet<string> = new Set(
  [...builtInResources, ...extraResources].flatMap(({ group, kind, namespaced }) =>
    namespaced ? [] : [`${group}/${kind}`],
  ),
)

export function isNamespaced({ apiVersion, kind }: KubernetesObject): boolean {
  if (apiVersion === undefined || kind === undefined) return false
  const group = apiVersion.slice(0, Math.max(apiVersion.indexOf('/'), 0))
  return !CLUSTER_SCOPED.has(`${group}/${kind}`)
}

function withNamespace(root: MappingNode, namespace: string): MappingNode {
  const metadata = deref(fieldOf(root, 'metadata')?.value)
  const written = metadata?.type === 'mapping' ? deref(fieldOf(metadata, 'namespace')?.value) : undefined
  if (written && !(written.type === 'scalar' && written.text === '')) return root
  return withTextAt(root, ['metadata', 'namespace'], namespace)
}
