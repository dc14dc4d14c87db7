import type { PermissionChange } from '../../api/diff.ts'
import type { GrantedRule } from '../../api/request.ts'
import { formatNamespacedName } from '../../objects/applied-to.ts'
import { COMPLETE, formatPermission } from './permission-words.ts'
import { quoteIfNeeded } from './quoting.ts'

/** Why a permission is dangerous. */
export interface Danger {
  /** Follows the word "can": "read Secrets". */
  text: string
  /** For a privilege escalation, its position in the table of escalations. The strongest has 0. */
  rank?: number
  /** It only may be dangerous, because its role or one of its values is unknown. */
  isUnknown?: true
  /** It is dangerous only because all users get it, so workloads do not inherit the danger. */
  isForAllUsers?: true
}

export const UNKNOWN_DANGER: Danger = { text: 'do whatever the unknown role or value may allow', isUnknown: true }

/** One permission is one verb on one resource, object or URL. */
export const countPermissions = ({
  verbs = [],
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: GrantedRule) =>
  verbs.length * (apiGroups.length * resources.length * (resourceNames.length || 1) + nonResourceURLs.length)

/** "get and list on deployments and replicasets (apps) named web" */
export function formatPermissions(rule: GrantedRule): string {
  const { verbs = [], apiGroups = [''], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  if (verbs.length === 0) return 'unknown permissions'
  return formatPermission({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }, COMPLETE)
}

export function formatSubjectName({ kind, name, namespace }: PermissionChange['subject']): string {
  if (kind === 'ClusterRole') return `everyone with the role ${name}`
  return namespace === undefined ? quoteIfNeeded(name) : formatNamespacedName(namespace, name)
}
