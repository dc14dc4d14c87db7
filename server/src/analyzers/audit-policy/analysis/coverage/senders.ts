/** Chooses the users whose requests show what a rule drops. */
import { ANONYMOUS, hasFixedGroups, impliedGroups, userOfAccount } from '../../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { quoteShellWord } from '../../../../request/model/words.ts'
import { findIdentityMistake, type IdentityList } from '../../../access-lists/identities.ts'
import type { AuditRule } from '../../model/model.ts'

export interface Sender {
  user: string
  groups: readonly string[]
  /** "--as alice --as-group developers" */
  flags: string
  /** The listed user or group that it stands for; undefined if the rules are for everyone. */
  name: string | undefined
}

/** The users and groups of the administrator's kubeconfig in kubeadm, K3s, OpenShift and RKE. */
export const isAdministrator = (name = ''): boolean =>
  /^(?:kubernetes-admin|kube[:-]admin|system:(?:admin|masters)|(?:kubeadm|system):cluster-admins)$/.test(name)

const ACCOUNTS = 'system:serviceaccounts'

/**
 * The widely copied audit policy of Kubernetes' own installer drops the leader election of its autoscaler. That name is
 * not reserved, so only these requests count as a component's.
 */
export const isLeaderElection = ({ user, verb, resource, namespace }: RequestAttributes): boolean =>
  user === 'cluster-autoscaler' && verb === 'update' && resource === 'configmaps' && namespace === 'kube-system'

/** Checks whether a user or group belongs to Kubernetes itself, as the service accounts in kube-system do. */
function isComponent(name: string): boolean {
  if (/^system:serviceaccounts?(?::|$)/.test(name)) return name.split(':')[2] === 'kube-system'
  if (isAdministrator(name) || /^system:(?:anonymous|(?:un)?authenticated(?::.*)?)$/.test(name)) return false
  return name.startsWith('system:')
}

interface SenderOptions {
  includesComponents: boolean
  /** Returns a name like `example` that no rule lists. */
  invent(example: string): string
}

/**
 * Yields the senders that all `rules` list, administrators first and components last. Each has as few groups as
 * possible, because a further group can only make another rule match first.
 */
export function* generateSenders(rules: readonly AuditRule[], options: SenderOptions): Generator<Sender> {
  const listNames = (rule: AuditRule, list: IdentityList) => sortNames(list, rule[list], options)
  const userRule = rules.find(({ users }) => users.length > 0)
  const users = userRule && listNames(userRule, 'users')
  const groupLists = rules.filter(({ userGroups }) => userGroups.length > 0).map(rule => listNames(rule, 'userGroups'))
  for (const groups of combine(groupLists)) {
    for (const user of users ?? listMembers(groups, options)) yield createSender(user, groups, users ? user : groups[0])
  }
}

/** Leaves out wildcards, joined list items and misspelled names, which no one has. They have their own diagnostics. */
function sortNames(list: IdentityList, names: readonly string[], { includesComponents }: SenderOptions): string[] {
  const rankOf = (name: string) => Number(isComponent(name)) - Number(isAdministrator(name))
  return names
    .filter(name => includesComponents || !isComponent(name))
    .filter(name => name !== '' && !/\*| - /.test(name) && !findIdentityMistake(list, name))
    .sort((a, b) => rankOf(a) - rankOf(b))
}

/** Yields each way to take one item of each list. */
function* combine([first, ...others]: readonly (readonly string[])[]): Generator<string[]> {
  if (!first) yield []
  for (const item of first ?? []) for (const rest of combine(others)) yield [item, ...rest]
}

/** Returns a familiar member of the groups, and one that no rule lists. */
function listMembers(groups: readonly string[], { invent }: SenderOptions): string[] {
  const namespace = groups.find(group => group.startsWith(`${ACCOUNTS}:`))?.slice(ACCOUNTS.length + 1)
  if (namespace !== undefined) return [userOfAccount(namespace, 'web'), invent(userOfAccount(namespace, 'web'))]
  if (groups.includes(ACCOUNTS)) return [userOfAccount('shop', 'web'), invent(userOfAccount(invent('shop'), 'web'))]
  if (groups.includes('system:unauthenticated')) return [ANONYMOUS]
  const user = groups.includes('system:nodes') ? 'system:node:worker-1' : 'alice'
  return [user, invent(user)]
}

/** The name of a service account decides its groups, and no other user is in these. */
function createSender(user: string, listedGroups: readonly string[], name: string | undefined): Sender {
  const implied = impliedGroups(user)
  const canJoin = (group: string) =>
    !hasFixedGroups(user) && !group.startsWith(ACCOUNTS) && group !== 'system:unauthenticated'
  const added = [...new Set(listedGroups)].filter(group => !implied.includes(group) && canJoin(group))
  // With --as-group, the name no longer implies any group but system:authenticated.
  const flagGroups = added.length > 0 ? [...implied.slice(0, -1), ...added] : []
  const flags = [`--as ${quoteShellWord(user)}`, ...flagGroups.map(group => `--as-group ${quoteShellWord(group)}`)]
  return { user, groups: [...added, ...implied], flags: flags.join(' '), name }
}
