import { isDns1123Label, isDns1123Subdomain } from './names.ts'

export const ANONYMOUS = 'system:anonymous'
export const AUTHENTICATED = 'system:authenticated'
const UNAUTHENTICATED = 'system:unauthenticated'
const SERVICE_ACCOUNT = 'system:serviceaccount:'
const NODE = 'system:node:'
const BOOTSTRAP = 'system:bootstrap:'

/** The service account of a user name: SplitUsername of k8s.io/apiserver pkg/authentication/serviceaccount/util.go. */
export function parseServiceAccountUser(user: string): { namespace: string; name: string } | undefined {
  if (!user.startsWith(SERVICE_ACCOUNT)) return undefined
  const [namespace = '', name = '', ...more] = user.slice(SERVICE_ACCOUNT.length).split(':')
  return more.length === 0 && isDns1123Label(namespace) && isDns1123Subdomain(name) ? { namespace, name } : undefined
}

export const userOfAccount = (namespace: string, name: string): string => `${SERVICE_ACCOUNT}${namespace}:${name}`

/** The groups that a user has because of its name. */
export function impliedGroups(user: string): string[] {
  if (user === ANONYMOUS) return [UNAUTHENTICATED]
  const account = parseServiceAccountUser(user)
  if (account) return ['system:serviceaccounts', `system:serviceaccounts:${account.namespace}`, AUTHENTICATED]
  if (isNamed(user, NODE)) return ['system:nodes', AUTHENTICATED]
  if (isNamed(user, BOOTSTRAP)) return ['system:bootstrappers', AUTHENTICATED]
  return [AUTHENTICATED]
}

/**
 * Returns the `named` groups plus system:authenticated or system:unauthenticated, which kube-apiserver adds both after
 * authentication and for impersonation (k8s.io/apiserver 1.34, authenticated_group_adder.go and
 * filters/impersonation.go). Without `named`, returns the groups that the name implies.
 */
export function groupsOfUser(user: string, named: readonly string[] | undefined): string[] {
  if (!named) return impliedGroups(user)
  const added = user === ANONYMOUS ? UNAUTHENTICATED : AUTHENTICATED
  return named.includes(added) || named.includes(UNAUTHENTICATED) ? [...named] : [...named, added]
}

/**
 * Returns an impersonated user's groups. Nodes and bootstrap tokens get their groups from their credentials, so
 * impersonating their names does not add those groups. The exception is constrained impersonation, which adds
 * system:nodes (k8s.io/apiserver 1.36, filters/impersonation/mode.go).
 */
export function impersonatedGroups(
  user: string,
  named: readonly string[] | undefined,
  isConstrained: boolean,
): string[] {
  const isImplied = hasFixedGroups(user) || (isConstrained && isNamed(user, NODE))
  return groupsOfUser(user, named ?? (isImplied ? undefined : []))
}

/** Whether kube-apiserver treats a user as a kubelet (pkg/auth/nodeidentifier/default.go). */
export const isKubelet = (user: string, groups: readonly string[]): boolean =>
  isNamed(user, NODE) && groups.includes('system:nodes')

/** Whether the name decides all groups of the user. Those of other users come from a certificate or a token. */
export const hasFixedGroups = (user: string): boolean =>
  user === ANONYMOUS || parseServiceAccountUser(user) !== undefined

/** Whether the members of this group are known from their names. */
export const isImpliedGroup = (group: string): boolean =>
  /^system:(?:(?:un)?authenticated|nodes|bootstrappers|serviceaccounts(?::.+)?)$/.test(group)

const isNamed = (user: string, prefix: string): boolean => user.startsWith(prefix) && user.length > prefix.length
