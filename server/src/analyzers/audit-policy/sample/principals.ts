import { ANONYMOUS, AUTHENTICATED, impliedGroups } from '../../../kubernetes/identities.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { AuditRule } from '../model.ts'

/** Who sends a request. */
export interface Principal {
  user: string
  groups: string[]
}

/** People first, as readers of an example expect, then the users of the cluster itself. */
const ORDINARY: readonly string[] = [
  'alice',
  'bob',
  'system:serviceaccount:shop:web',
  'system:node:node-1',
  'system:kube-controller-manager',
  ANONYMOUS,
]

/** Members of the groups that only certain users can be in. */
const MEMBERS: ReadonlyMap<string, string> = new Map([
  ['system:unauthenticated', ANONYMOUS],
  ['system:serviceaccounts', 'system:serviceaccount:shop:web'],
  ['system:nodes', 'system:node:node-1'],
  ['system:bootstrappers', 'system:bootstrap:abcdef'],
])

const ACCOUNTS_OF = 'system:serviceaccounts:'

/**
 * The users that match users and userGroups of a rule, those that it names first; [] if a template fills in all of
 * them.
 */
export function principalsFor({ users, userGroups }: AuditRule, preferred: readonly string[] = []): Principal[] {
  const groups = userGroups.filter(group => !hasPlaceholder(group)).slice(0, MAX)
  const names = users.filter(user => !hasPlaceholder(user)).slice(0, MAX)
  if (users.length === 0 && userGroups.length === 0)
    return [...preferred, ...ORDINARY].map(user => memberOf(user, undefined))
  if (users.length === 0) return groups.map(group => memberOf(userIn(group), group))
  if (userGroups.length === 0) return names.map(user => memberOf(user, undefined))
  return names.flatMap(user => groups.slice(0, MAX_GROUPS).map(group => memberOf(user, group)))
}

/** The number of users or groups of a rule to try. */
const MAX = 60

/** The number of groups to try for each user, if a rule has both. */
const MAX_GROUPS = 5

function userIn(group: string): string {
  if (!group.startsWith(ACCOUNTS_OF)) return MEMBERS.get(group) ?? 'alice'
  return `system:serviceaccount:${group.slice(ACCOUNTS_OF.length)}:default`
}

function memberOf(user: string, group: string | undefined): Principal {
  const implied = impliedGroups(user)
  const groups = group === undefined || implied.includes(group) ? implied : [group, ...implied]
  return { user, groups }
}

export const isAnonymous = ({ user, groups }: Principal): boolean =>
  user === ANONYMOUS || !groups.includes(AUTHENTICATED)
