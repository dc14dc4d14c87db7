import { type AccessBinding, type AccessRole, isAccessBinding, isAccessRole } from './access.ts'
import type { ManifestIndex } from './cluster.ts'
import { readPodTexts } from './read-containers.ts'
import { readPodSpec } from './read-pod-storage.ts'
import type { Workload } from './workload.ts'

/** Pods probably call kube-apiserver if their service account has a role, and they get its token. */
export const isApiClient = (workload: Workload, cluster: ManifestIndex): boolean =>
  cluster.memo(accountsWithRole).has(accountOf(workload)) && mountsToken(workload, cluster)

const accountOf = (workload: Workload): string => `${workload.namespace}/${readPodTexts(workload).serviceAccountName}`

/** The setting of the pod overrides that of its account. */
const mountsToken = (workload: Workload, { accountsWithoutToken }: ManifestIndex): boolean =>
  readPodSpec(workload).bool('automountServiceAccountToken') ?? !accountsWithoutToken.includes(accountOf(workload))

/**
 * Returns the service accounts ("shop/web") whose roles allow API requests. A role that is not in the files is assumed
 * to.
 */
function accountsWithRole({ access }: ManifestIndex): Set<string> {
  const rolesByName = Map.groupBy(access.filter(isAccessRole), ({ namespace, name }) => `${namespace}/${name}`)
  const grantsRequests = ({ role, namespace }: AccessBinding) =>
    rolesByName.get(`${role.kind === 'Role' ? namespace : ''}/${role.name}`)?.some(allowsRequests) ?? true
  return new Set(
    access
      .filter(isAccessBinding)
      .filter(grantsRequests)
      .flatMap(({ serviceAccounts }) => serviceAccounts),
  )
}

/** No request has the verb "use". Admission control checks it when a pod is created. */
const allowsRequests = ({ rules }: AccessRole): boolean => rules.some(({ verbs }) => verbs.some(verb => verb !== 'use'))
