import { parseServiceAccountUser } from '../../kubernetes/identities.ts'

/** Says who gets a permission that is granted to this user, if it is a "default" account. */
export function describeDefaultReach(user: string): string[] {
  const account = parseServiceAccountUser(user)
  if (account?.name !== 'default') return []
  return [`This grant reaches every pod in namespace ${account.namespace} that names no service account`]
}
