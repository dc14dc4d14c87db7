import { inTargetNamespace } from '../../objects/applied-to.ts'
import { changedAt, eachItem, type FieldChange, textOfField, withText } from '../../objects/changed-tree.ts'
import type { Build, KubernetesObject } from '../../objects/object.ts'
import { HOLE } from '../../yaml/hole.ts'
import type { MappingNode } from '../../yaml/tree.ts'

/**
 * The object in the namespace that kustomize sets: "" if it sets none, undefined if overlays set different ones. Service accounts that are built together keep their
 * bindings (kustomize, api/filters/nameref). Without a namespace, a subject of a ClusterRoleBinding gets one that the files
 * may not show.
 */
export function inNamespace(
  object: KubernetesObject,
  namespace: string | undefined,
  accounts: Build['accounts'],
): MappingNode {
  const { root, kind } = namespace === '' ? object : inTargetNamespace(object, namespace ?? '')
  if (!kind?.endsWith('RoleBinding')) return root
  const unknown = kind === 'ClusterRoleBinding' ? HOLE : ''
  const bound: FieldChange = subject => {
    if (subject?.type !== 'mapping' || textOfField(subject, 'kind') !== 'ServiceAccount') return subject
    const [written, name] = [textOfField(subject, 'namespace'), textOfField(subject, 'name')]
    const isMoved = written === '' || name === 'default' || accounts.some(own => own.has(`${written}/${name}`))
    const own = isMoved ? (namespace === '' ? written : (namespace ?? '')) || unknown : written
    return own === written ? subject : withText(subject, ['namespace'], own)
  }
  return changedAt(root, ['subjects'], eachItem(bound))
}
