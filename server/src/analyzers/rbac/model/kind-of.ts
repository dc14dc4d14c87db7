import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { deref, type Field, fieldOf } from '../../../yaml/fields.ts'
import type { MappingNode } from '../../../yaml/tree.ts'
import type { RbacObject } from './model.ts'
import { RBAC_KINDS } from './names.ts'

type KindName = RbacObject['kind']

const NAMES: readonly string[] = [...RBAC_KINDS, 'ServiceAccount']

/** The intended kind of an object: by its "kind", even if misspelled, otherwise by its fields. */
export function inferRbacKind({ kind, root }: KubernetesObject): KindName {
  if (kind !== undefined) {
    const suggestion = NAMES.includes(kind) ? kind : findNearestWord(kind, NAMES)
    if (suggestion !== undefined) return suggestion as KindName
  }
  if (fieldOf(root, 'roleRef') || fieldOf(root, 'subjects')) {
    return isNamespaced(root) || bindsRole(root) ? 'RoleBinding' : 'ClusterRoleBinding'
  }
  return isNamespaced(root) && !fieldOf(root, 'aggregationRule') ? 'Role' : 'ClusterRole'
}

/** Whether the fields allow only one kind; an object without a namespace may still be namespaced. */
export const isRbacKindCertain = (root: MappingNode): boolean =>
  isNamespaced(root) || bindsRole(root) || fieldOf(root, 'aggregationRule') !== undefined

const isNamespaced = (root: MappingNode): boolean => fieldIn(root, 'metadata', 'namespace') !== undefined

/** Only a RoleBinding can grant a Role. */
function bindsRole(root: MappingNode): boolean {
  const kind = deref(fieldIn(root, 'roleRef', 'kind')?.value)
  return kind?.type === 'scalar' && kind.value === 'Role'
}

function fieldIn(root: MappingNode, outer: string, key: string): Field | undefined {
  const outerNode = deref(fieldOf(root, outer)?.value)
  return outerNode?.type === 'mapping' ? fieldOf(outerNode, key) : undefined
}

/**
 * Detects an RBAC object by fields that no other built-in kind has: `roleRef`, or, in a document with a kind or
 * metadata, `aggregationRule` or `rules[].apiGroups`.
 */
export function looksLikeRbac(root: MappingNode): boolean {
  if (deref(fieldOf(root, 'roleRef')?.value)?.type === 'mapping') return true
  if (!fieldOf(root, 'metadata') && !fieldOf(root, 'kind')) return false
  if (deref(fieldOf(root, 'aggregationRule')?.value)?.type === 'mapping') return true
  const rules = deref(fieldOf(root, 'rules')?.value)
  if (rules?.type !== 'sequence') return false
  return rules.items.some(item => {
    const rule = deref(item.value)
    return rule?.type === 'mapping' && fieldOf(rule, 'apiGroups') !== undefined
  })
}
