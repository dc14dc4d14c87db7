import { isDns1123Label, isDns1123Subdomain } from '../../kubernetes/names.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { type WellKnownName, wellKnownGroups, wellKnownUsers } from '../../kubernetes/well-known.ts'

/** The two lists of an audit rule that identify the user. In a binding, these are subjects of kind User and Group. */
export type IdentityList = 'users' | 'userGroups'

/** The intended entry, and its list. */
export interface Suggestion {
  list: IdentityList
  name: string
}

/** Why no user or group has this name. */
type IdentityMistake =
  | { why: 'group-in-users' | 'user-in-groups' | 'misspelt'; suggestion: Suggestion }
  /** `form` is how users of this type are named. */
  | { why: 'no-name'; suggestion: Suggestion; form: string }
  | { why: 'impossible' | 'impossible-group' }

/** Only names with "system:" are reserved by Kubernetes; any other name may exist. */
const SYSTEM = 'system:'
const ownNames = (list: readonly WellKnownName[]) =>
  list.map(({ name }) => name).filter(name => name.startsWith(SYSTEM) && !name.includes('<'))
const GROUPS = new Set(ownNames(wellKnownGroups))
const USERS = new Set(ownNames(wellKnownUsers))

/** Prefixes of names with a variable part. */
const GROUP_FORM = /^system:(?:serviceaccounts:[^:]+|bootstrappers:.+)$/
const USER_FORM = /^system:(?:node|bootstrap):[^:]+$/

/** Recognizes an entry that matches no user or group, because it is misspelled or in the wrong list. */
export function findIdentityMistake(list: IdentityList, entry: string): IdentityMistake | undefined {
  const pattern = entry.includes('*') ? suggestGroupForPattern(entry) : undefined
  if (pattern !== undefined) return { why: 'misspelt', suggestion: group(pattern) }
  return list === 'users' ? mistakeInUsers(entry) : mistakeInGroups(entry)
}

/**
 * Diagnoses a user name that is really a group, is misspelled, or is incomplete, such as "system:serviceaccount:shop".
 * `accountSegments` are the parts after "system:serviceaccount", normally a namespace and a name.
 */
function mistakeInUsers(entry: string): IdentityMistake | undefined {
  if (isGroup(entry)) return { why: 'group-in-users', suggestion: group(entry) }
  const accountSegments = accountParts(entry)
  if (accountSegments?.length === 2) {
    const canonicalName = `system:serviceaccount:${accountSegments.join(':')}`
    if (!isAccount(accountSegments)) return { why: 'impossible' }
    return canonicalName === entry ? undefined : { why: 'misspelt', suggestion: user(canonicalName) }
  }
  if (accountSegments) {
    if (!isNamespaces(accountSegments)) return { why: 'impossible' }
    return { why: 'no-name', suggestion: accountsGroup(accountSegments), form: 'system:serviceaccount:NAMESPACE:NAME' }
  }
  const userFamily = NAMED_USERS.get(entry.replace(/:$/, ''))
  if (userFamily !== undefined) return { why: 'no-name', suggestion: group(userFamily.group), form: userFamily.form }
  return misspelt(entry, USERS_EVERYWHERE, user)
}

/** User name prefixes that need a name after them, each with the group of these users and the full form. */
const NAMED_USERS = new Map([
  ['system:node', { group: 'system:nodes', form: 'system:node:NODE' }],
  ['system:bootstrap', { group: 'system:bootstrappers', form: 'system:bootstrap:TOKEN-ID' }],
])

/**
 * Diagnoses a group name that is really a user, or is misspelled, such as "system:serviceaccount:shop" for
 * "system:serviceaccounts:shop". `accountSegments` are the parts after that prefix.
 */
function mistakeInGroups(entry: string): IdentityMistake | undefined {
  if (isGroup(entry)) return undefined
  const accountSegments = accountParts(entry)
  if (accountSegments) {
    if (isNamespaces(accountSegments)) return { why: 'misspelt', suggestion: accountsGroup(accountSegments) }
    if (!isAccount(accountSegments)) return { why: 'impossible-group' }
    const accountUserName = `system:serviceaccount:${accountSegments.join(':')}`
    return { why: accountUserName === entry ? 'user-in-groups' : 'misspelt', suggestion: user(accountUserName) }
  }
  if (USERS.has(entry) || USER_FORM.test(entry)) return { why: 'user-in-groups', suggestion: user(entry) }
  return misspelt(entry, GROUPS_EVERYWHERE, group)
}

const isGroup = (name: string): boolean => GROUPS.has(name) || GROUP_FORM.test(name)

const group = (name: string): Suggestion => ({ list: 'userGroups', name })
const user = (name: string): Suggestion => ({ list: 'users', name })
const accountsGroup = (namespace: readonly string[]): Suggestion =>
  group(['system:serviceaccounts', ...namespace].join(':'))

const ACCOUNT = 'serviceaccount'

/** What follows "system:serviceaccount", even if that is misspelled: [], [namespace], [namespace, name], or more. */
function accountParts(entry: string): string[] | undefined {
  const parts = entry.split(/[:/]/)
  const [first = '', second = '', ...rest] = parts
  if (first === 'system') return isAccountWord(second) ? rest : undefined
  return isAccountWord(first) && parts.length > 1 ? parts.slice(1) : undefined
}

const isAccountWord = (word: string): boolean => word === ACCOUNT || findNearestWord(word, [ACCOUNT]) !== undefined

/** All accounts, or those of one namespace; an empty name is not a namespace. */
const isNamespaces = (parts: readonly string[]): boolean =>
  parts.length === 0 || (parts.length === 1 && isDns1123Label(parts[0] ?? ''))

const isAccount = ([namespace = '', name = '', ...more]: readonly string[]): boolean =>
  more.length === 0 && isDns1123Label(namespace) && isDns1123Subdomain(name)

/** The part after "system:" in the names that every cluster has. */
const listStandardNames = (list: readonly WellKnownName[]): ReadonlySet<string> =>
  new Set(ownNames(list.filter(({ vendor }) => vendor === undefined)).map(name => name.slice(SYSTEM.length)))

const USERS_EVERYWHERE = listStandardNames(wellKnownUsers)
const GROUPS_EVERYWHERE = listStandardNames(wellKnownGroups)

/** A typo in one of Kubernetes' own names; names of cloud providers do not exist in other clusters. */
function misspelt(
  entry: string,
  names: ReadonlySet<string>,
  suggestion: (name: string) => Suggestion,
): IdentityMistake | undefined {
  const name = entry.slice(SYSTEM.length)
  if (!entry.startsWith(SYSTEM) || names.has(name)) return undefined
  const near = findNearestWord(name, names)
  return near === undefined ? undefined : { why: 'misspelt', suggestion: suggestion(SYSTEM + near) }
}

/** The group that a name with "*" was meant to match, in either list: neither supports wildcards. */
export function suggestGroupForPattern(pattern: string): string | undefined {
  if (pattern === '*') return 'system:authenticated'
  if (/^system:serviceaccounts?:\*(?::\*)?$/.test(pattern)) return 'system:serviceaccounts'
  if (/^system:nodes?:\*$/.test(pattern)) return 'system:nodes'
  if (/^system:bootstrap(?:pers)?:\*$/.test(pattern)) return 'system:bootstrappers'
  const [, namespace = ''] = /^system:serviceaccounts?:([^:]+):\*$/.exec(pattern) ?? []
  return isDns1123Label(namespace) ? `system:serviceaccounts:${namespace}` : undefined
}
