import type { PermissionChange } from '../api/diff.ts'
import type { GrantedRule } from '../api/request.ts'
import { listAnd } from '../base/wording.ts'
import { formatNamespacedName } from '../objects/applied-to.ts'
import { quoteIfNeeded } from './quoting.ts'

/** One permission is one verb on one resource, object or URL. */
export const countPermissions = ({
  verbs = [],
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: GrantedRule) =>
  verbs.length * (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)

/** A reviewer has to see each item, so no list is shortened. */
const listInFull = (items: readonly string[]): string => listAnd(items.map(quoteIfNeeded))

/** "get and list on deployments and replicasets (apps) named web" */
export function permissionsInWords(rule: GrantedRule): string {
  const { verbs = [], apiGroups: [group = ''] = [], resources = [], resourceNames, nonResourceURLs } = rule
  if (verbs.length === 0) return 'unknown permissions'
  const action = verbs.includes('*') ? 'every verb' : listInFull(verbs)
  if (nonResourceURLs)
    return `${action} on the URL${nonResourceURLs.length > 1 ? 's' : ''} ${listInFull(nonResourceURLs)}`
  const isAll = resources.includes('*')
  const of = group === '*' ? ' (any group)' : group !== '' ? ` (${quoteIfNeeded(group)})` : isAll ? ' (core)' : ''
  return `${action} on ${isAll ? 'every resource' : listInFull(resources)}${of}${resourceNames ? ` named ${listInFull(resourceNames)}` : ''}`
}

export function formatSubjectName({ kind, name, namespace }: PermissionChange['subject']): string {
  if (kind === 'ClusterRole') return `everyone with the role ${name}`
  return namespace === undefined ? quoteIfNeeded(name) : formatNamespacedName(namespace, name)
}
