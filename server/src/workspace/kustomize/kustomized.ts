import { inTargetNamespace } from '../../objects/applied-to.ts'
import { changedAt, replaceTexts } from '../../objects/changed-tree.ts'
import { createObject, type KubernetesObject } from '../../objects/object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { asPart, hasDirective } from './directives.ts'
import type { KustomizeUse } from './kustomize-use.ts'
import { changedAccounts } from './names.ts'

/**
 * The object for problems and suggestions: with the names in its file, in the namespace that kustomize sets, and a patch as a part of an
 * object, to which other files may add fields. Returns the same object if nothing changes.
 */
export function kustomized(object: KubernetesObject, use: KustomizeUse | undefined): KubernetesObject {
  const moved = use ? inNamespace(object, use) : object.root
  const root =
    use?.isPatch || hasDirective(object) ? asPart(changedAt(moved, ['metadata', 'name'], withoutPlaceholder)) : moved
  return !use && root === object.root
    ? object
    : createObject({ ...object, root, addedLabels: use?.anyLabels, isPatched: use?.isPatched })
}

/** kustomize ignores the name in a patch with a target, so people write "*" or "NOT_USED". */
const withoutPlaceholder = replaceTexts(name => (/[^a-z\d.:-]/.test(name) ? PLACEHOLDER : name))

/**
 * Service accounts that are built together keep their bindings. Without a namespace, a subject of a ClusterRoleBinding gets
 * one that the files may not show.
 */
function inNamespace(object: KubernetesObject, { namespace, accounts }: KustomizeUse): MappingNode {
  const { root, kind } = namespace === '' ? object : inTargetNamespace(object, namespace)
  const unknown = kind === 'ClusterRoleBinding' ? PLACEHOLDER : ''
  return changedAccounts(root, ({ namespace: written, name }) => {
    const isMoved = written === '' || name === 'default' || accounts.some(own => own.has(`${written}/${name}`))
    return isMoved ? { name, namespace: namespace || written || unknown } : undefined
  })
}
