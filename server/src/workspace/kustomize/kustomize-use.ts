/**
 * Completion, hovers and renaming work on the text of a file, with the names that are written there. They only need to know
 * on what all overlays agree. Problems and answers are about what each overlay builds instead.
 */
import { inTargetNamespace } from '../../objects/applied-to.ts'
import { changeFieldAt, replaceTexts } from '../../objects/changed-tree.ts'
import { type AddedLabels, createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { hasPatchDirective, toPartialMapping } from './directives.ts'
import { replaceSubjectAccounts } from './names.ts'

export interface KustomizeUse {
  /** The file contains patches: parts of objects, which no cluster receives as they are. */
  isPatch: boolean
  /** The namespace that its objects get; "" if there is none, or if overlays set different ones. */
  namespace: string
  /** The labels that all overlays add. */
  labels: readonly AddedLabels[]
  /** The service accounts of each overlay, as their files name them: "system/manager". For kustomize, no namespace is "default". */
  accounts: readonly ReadonlySet<string>[]
}

/** undefined for a file that no kustomization takes in. */
export type FindKustomizeUse = (uri: string) => KustomizeUse | undefined

/**
 * The object in the namespace that kustomize sets, and a patch as a part of an object, to which other files may add fields.
 * Returns the same object if nothing changes.
 */
export function applyKustomizeUse(object: KubernetesObject, use: KustomizeUse | undefined): KubernetesObject {
  const moved = use ? inNamespace(object, use) : object.root
  const isPart = use?.isPatch || hasPatchDirective(object)
  const root = isPart ? toPartialMapping(changeFieldAt(moved, ['metadata', 'name'], withoutPlaceholder)) : moved
  return root === object.root ? object : createKubernetesObject({ ...object, root })
}

/** kustomize ignores the name in a patch with a target, so people write "*" or "NOT_USED". */
const withoutPlaceholder = replaceTexts(name => (/[^a-z\d.:-]/.test(name) ? PLACEHOLDER : name))

/**
 * Moves an object into the namespace of its overlays, together with the subjects that name an account of the same build. If
 * a subject of a ClusterRoleBinding gets a namespace that the files do not show, it is a placeholder.
 */
function inNamespace(object: KubernetesObject, { namespace, accounts }: KustomizeUse): MappingNode {
  const { root, kind } = namespace === '' ? object : inTargetNamespace(object, namespace)
  const unknown = kind === 'ClusterRoleBinding' ? PLACEHOLDER : ''
  return replaceSubjectAccounts(root, ({ namespace: written, name }) => {
    const isMoved =
      written === '' ||
      name === 'default' ||
      accounts.some(definedAccounts => definedAccounts.has(`${written}/${name}`))
    return isMoved ? { name, namespace: namespace || written || unknown } : undefined
  })
}
