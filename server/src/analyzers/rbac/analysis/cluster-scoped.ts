import { findResourceInGroup, isKnownGroup, resourcesNamed } from '../../../kubernetes/resources.ts'
import { findVirtualResource } from '../../../kubernetes/well-known.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { withoutSubresource } from '../../access-lists/access-lists.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { PolicyRule } from '../model/model.ts'

/** Names that only authorizers use. They are always checked without a namespace. */
const VIRTUAL = new Set(['users', 'groups', 'uids', 'signers'])

type ListDefinitions = CheckContext['listDefinitions']

/** Whether requests for an item have no namespace, in every group of the rule that has it; false if that is not known. */
export function isClusterScopedItem(
  { apiGroups }: PolicyRule,
  item: string,
  listDefinitions?: ListDefinitions,
): boolean {
  const name = withoutSubresource(item)
  if (name === '*' || hasPlaceholder(item)) return false
  // system:basic-user grants these reviews to everyone, so their scope does not matter.
  if (name.startsWith('selfsubject')) return false
  const namespacedFlags = apiGroups.flatMap(group => scopesIn(group, item, name, listDefinitions))
  return namespacedFlags.length > 0 && namespacedFlags.every(namespaced => !namespaced)
}

function scopesIn(group: string, item: string, name: string, listDefinitions: ListDefinitions): boolean[] {
  if (group === '*') {
    const namespacedFlags = resourcesNamed(name).map(({ namespaced }) => namespaced)
    return namespacedFlags.length > 0 ? namespacedFlags : [true]
  }
  if (findVirtualResource(group, item) && (VIRTUAL.has(item) || item.startsWith('userextras/'))) return [false]
  const resource = findResourceInGroup(group, name)
  if (resource) return [resource.namespaced]
  if (isKnownGroup(group)) return []
  const definitions = listDefinitions?.().filter(crd => crd.group === group && crd.resource === name) ?? []
  return definitions.length > 0 && !hasPlaceholder(group) ? definitions.map(({ namespaced }) => namespaced) : [true]
}

const OBJECT_VERBS: ReadonlySet<string> = new Set(['get', 'update', 'patch', 'delete'])
const BIND: ReadonlySet<string> = new Set(['bind'])
const USE: ReadonlySet<string> = new Set(['use'])

/** The verbs on a cluster-scoped item that are checked in a namespace nevertheless; undefined if there are none. */
export function findNamespacedVerbs({ apiGroups, verbs }: PolicyRule, item: string): ReadonlySet<string> | undefined {
  // The request "get namespaces/shop" has the namespace shop (RequestInfo).
  if (withoutSubresource(item) === 'namespaces' && (apiGroups.includes('') || apiGroups.includes('*')))
    return OBJECT_VERBS
  // "bind" is checked in the namespace of the RoleBinding that is written.
  if (item === 'clusterroles' && verbs.includes('bind')) return BIND
  return item === 'podsecuritypolicies' || item === 'securitycontextconstraints' ? USE : undefined
}
