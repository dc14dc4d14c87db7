/**
 * Describes how kustomizations use a file, limited to the settings on which all overlays agree. Completion, hovers and
 * renaming need no more, because they work on the names as written. Diagnostics and answers use each overlay's full
 * build instead.
 */
import { inTargetNamespace } from '../../objects/applied-to.ts'
import { changeFieldAt, replaceTexts } from '../../objects/changed-tree.ts'
import { type AddedLabels, createKubernetesObject, type KubernetesObject } from '../../objects/object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { hasPatchDirective, toPartialMapping } from '../project/directives.ts'
import { replaceSubjectAccounts } from './names.ts'

export interface KustomizeUse {
  /** True if the file contains patches, which are partial objects and are never applied directly. */
  isPatch: boolean
  /** The namespace that its objects get; "" if there is none, or if overlays set different ones. */
  namespace: string
  /** The labels that all overlays add. */
  labels: readonly AddedLabels[]
  /**
   * The service accounts of each overlay, as written in their files: "system/manager". As in kustomize, a missing
   * namespace counts as "default".
   */
  accounts: readonly ReadonlySet<string>[]
}

/** Returns undefined for a file that no kustomization includes. */
export type FindKustomizeUse = (uri: string) => KustomizeUse | undefined

/**
 * Moves an object to the namespace that kustomize sets, and marks a patch as a partial object. Returns the same
 * instance if nothing changes.
 */
export function applyKustomizeUse(object: KubernetesObject, use: KustomizeUse | undefined): KubernetesObject {
  const moved = use ? inNamespace(object, use) : object.root
  const isPart = use?.isPatch || hasPatchDirective(object)
  const root = isPart ? toPartialMapping(changeFieldAt(moved, ['metadata', 'name'], maskDummyName)) : moved
  return root === object.root ? object : createKubernetesObject({ ...object, root })
}

/**
 * Replaces a dummy name such as "*" or "NOT_USED" with a placeholder. kustomize ignores the name in a patch that has a
 * target.
 */
const maskDummyName = replaceTexts(name => (/[^a-z\d.:-]/.test(name) ? PLACEHOLDER : name))

/**
 * Moves an object into the namespace of its overlays, together with the subjects that name an account of the same build. If
 * a subject of a ClusterRoleBinding gets a namespace that the files do not show, it is a placeholder.
 */
function inNamespace(object: KubernetesObject, { namespace, accounts }: KustomizeUse): MappingNode {
  const { root, kind } = namespace === '' ? object : inTargetNamespace(object, namespace)
  const fallbackNamespace = kind === 'ClusterRoleBinding' ? PLACEHOLDER : ''
  return replaceSubjectAccounts(root, ({ namespace: subjectNamespace, name }) => {
    const isMoved =
      subjectNamespace === '' ||
      name === 'default' ||
      accounts.some(definedAccounts => definedAccounts.has(`${subjectNamespace}/${name}`))
    return isMoved ? { name, namespace: namespace || subjectNamespace || fallbackNamespace } : undefined
  })
}
