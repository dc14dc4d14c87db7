import type { ApiRequest } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { readPodTexts } from '../../../cluster/read-containers.ts'
import { formatScopeOfAbsence } from '../../../cluster/search-scope.ts'
import { impliedGroups, parseServiceAccountUser, userOfAccount } from '../../../kubernetes/identities.ts'
import { isDns1123Label, isDns1123Subdomain } from '../../../kubernetes/names.ts'
import { findSimilarlyNamed } from '../../../kubernetes/similar-name.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import { toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { canBecomeText } from '../../../yaml/placeholder.ts'
import { describeUnknownName, type UnknownName } from '../../shared/unknown-names.ts'
import { listDefaultGrants } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/**
 * Detects a user name that may be wrong, and returns at most one entry. It reports a service account that is not built
 * in and that no object defines, binds or runs as. It also reports an unbound user whose name resembles a service
 * account's name.
 */
export function findUnknownAccount(user: string | undefined, index: RbacIndex, cluster: ManifestIndex): UnknownName[] {
  if (user === undefined || index.boundUser(user).length > 0 || index.possiblyBound(user, []).length > 0) return []
  const requestedAccount = parseServiceAccountUser(user)
  if (!requestedAccount) return user === DEFAULT_USER ? [] : similarAccount(user, accountsIn(index, cluster), cluster)
  if (requestedAccount.name === 'default' || listDefaultGrants(index, { who: { user, groups: [] } }).length > 0)
    return []
  // A source that could not be read, such as a remote chart, may define the account.
  if (mayBeInGap(cluster, ['ServiceAccount'], requestedAccount.namespace)) return []
  if (cluster.gaps.some(({ scope }) => scope.accounts?.includes(requestedAccount.name))) return []
  const knownAccounts = accountsIn(index, cluster)
  if (
    knownAccounts.some(
      account =>
        canBecomeText(account.namespace, requestedAccount.namespace) &&
        canBecomeText(account.name, requestedAccount.name),
    )
  )
    return []
  return [
    {
      ...describeUnknownName(
        `ServiceAccount ${formatNamespacedName(requestedAccount.namespace, requestedAccount.name)}`,
        requestedAccount,
        knownAccounts,
      ),
      formatScope: () => formatScopeOfAbsence(cluster, { type: 'account', ...requestedAccount }),
    },
  ]
}

/**
 * Suggests the service account that a plain user name resembles. Users are not objects, so other unknown users get no
 * note.
 */
function similarAccount(
  user: string,
  knownAccounts: readonly { namespace: string; name: string }[],
  cluster: ManifestIndex,
): UnknownName[] {
  const [name = '', namespace] = user.split('/').reverse()
  const closestAccount = user.includes(':') ? undefined : findSimilarlyNamed({ namespace, name }, knownAccounts)
  if (!closestAccount || !isDns1123Subdomain(closestAccount.name)) return []
  const hasValidNamespace = isDns1123Label(closestAccount.namespace)
  const suggestion = hasValidNamespace
    ? userOfAccount(closestAccount.namespace, closestAccount.name)
    : `the service account ${closestAccount.name}`
  const formatScope = () => formatScopeOfAbsence(cluster, { type: 'user', name: user })
  return [{ title: `User ${user}`, suggestion, meant: closestAccount, isMistake: false, formatScope }]
}

/**
 * Rewrites the request to come from the suggested service account. If that account's namespace is unknown, the query's
 * namespace is used.
 */
export function withSuggestedAccount(request: ApiRequest, [unknown]: readonly UnknownName[]): ApiRequest {
  if (!unknown?.meant) return request
  const { actingAs, user, groups, ...requestTarget } = request
  const asked = parseServiceAccountUser(toAuthorizationAttributes(request).user ?? '')
  const { namespace, name } = unknown.meant
  const home = isDns1123Label(namespace) ? namespace : (asked?.namespace ?? (request.namespace || 'default'))
  const account = userOfAccount(home, name)
  return { ...requestTarget, user: account, groups: impliedGroups(account) }
}

const accountsIn = ({ serviceAccounts, bindings }: RbacIndex, cluster: ManifestIndex) => [
  ...serviceAccounts.map(({ namespace, model }) => ({ namespace, name: model.metadata.name })),
  ...bindings.flatMap(binding =>
    binding.model.subjects.flatMap(({ kind, name, namespace }) =>
      kind === 'ServiceAccount' ? { name, namespace: namespace || binding.namespace } : [],
    ),
  ),
  ...cluster.memo(accountsOfPods),
]

const accountsOfPods = ({ workloads }: ManifestIndex) =>
  workloads.map(workload => ({ namespace: workload.namespace, name: readPodTexts(workload).serviceAccountName }))
