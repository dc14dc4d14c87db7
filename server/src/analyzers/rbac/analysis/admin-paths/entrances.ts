/** Lists the entrances through which another identity can act as an identity. */

import { INPUT_LIMITS } from '../../../../base/limits.ts'
import { memoize, once } from '../../../../base/memoize.ts'
import {
  type AccountUse,
  countLastingPods,
  hasApiToken,
  hasNodeAccess,
  listUsedSecrets,
  readWorkloadAccount,
} from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { groupOfApiVersion } from '../../../../cluster/pod-places.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { isBuiltInGroup } from '../../../../kubernetes/resources.ts'
import { canBecomeText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { holderOfUse, type Identity, isOnlyOfCloud } from './identities.ts'

/** Something that a permission gives access to, and that leads on. */
export interface Entrance {
  /** From `toEntranceKey`. */
  key: string
  /** The workload or token Secret. */
  use?: AccountUse
}

type EntranceType =
  | 'cluster-admin'
  /** One identity, by its holder. */
  | 'identity'
  | 'any user'
  | 'account'
  /** An account whose namespace or name a template fills in. */
  | 'templated account'
  /** A pod that has an account's token. */
  | 'pod'
  /** The same, by the name of its workload, which is a prefix of its own name. */
  | 'pod of'
  /** A pod that may run as an account, although no file shows that it does. */
  | 'unseen pod'
  | 'pod with node access'
  | 'token Secret'
  /** A workload next to the account, by its resource. */
  | `workload ${string}`

/** "" stands for any namespace, and for any name. */
export const toEntranceKey = (type: EntranceType, namespace = '', name = ''): string => `${type} ${namespace}/${name}`

export const GOAL = toEntranceKey('cluster-admin')

function listEntrancesOf(
  type: EntranceType,
  namespace: string,
  names: readonly string[],
  use?: AccountUse,
): Entrance[] {
  return [namespace, ''].flatMap(scope =>
    ['', ...names].map(name => ({ key: toEntranceKey(type, scope, name), ...(use && { use }) })),
  )
}

/** Only these kinds of workload have pods with known names. */
function listPodNames(workload: Workload): string[] {
  const { kind, name } = workload
  const length = Math.min(countLastingPods(workload), INPUT_LIMITS.alternatives)
  if (kind === 'StatefulSet') return Array.from({ length }, (_, ordinal) => `${name}-${ordinal}`)
  return kind === 'Pod' ? [name] : []
}

/** The entrances that lead to no identity, but to a node. */
export const listNodeEntrances = ({ workloads }: ManifestIndex): Entrance[] =>
  workloads
    .filter(hasNodeAccess)
    .flatMap(workload => listEntrancesOf('pod with node access', workload.namespace, [], readWorkloadAccount(workload)))

function listEntrancesOfPods(workload: Workload): Entrance[] {
  const { kind, name, namespace } = workload
  const use = readWorkloadAccount(workload)
  return [
    ...listEntrancesOf('pod', namespace, listPodNames(workload), use),
    ...(kind === 'Pod' ? [] : listEntrancesOf('pod of', namespace, [name], use)),
  ]
}

/** Creates a function that lists the pods which have, or may have, an account's token. */
function createPodLister(cluster: ManifestIndex): (account: Identity, secrets: readonly AccountUse[]) => Entrance[] {
  const workloadsByHolder = Map.groupBy(cluster.workloads, workload => holderOfUse(readWorkloadAccount(workload)))
  const templatedHolders = once(() => [...workloadsByHolder.keys()].filter(hasPlaceholder))
  const accountsWithoutToken = new Set(cluster.accountsWithoutToken)
  return ({ holder, name, namespace = '' }, secrets) => {
    // Two template values can differ, although their placeholders are equal.
    const ownWorkloads = hasPlaceholder(holder) ? [] : (workloadsByHolder.get(holder) ?? [])
    const hasToken = (workload: Workload) => hasApiToken(workload, !accountsWithoutToken.has(`${namespace}/${name}`))
    const withToken = [
      ...ownWorkloads.filter(hasToken),
      ...secrets.flatMap(secret =>
        cluster.workloadsIn(namespace).filter(workload => listUsedSecrets(workload).includes(secret.name)),
      ),
    ]
    const lasting = withToken.filter(workload => countLastingPods(workload) > 0)
    const isUnknown =
      ownWorkloads.length === 0 ||
      lasting.length < withToken.length ||
      ownWorkloads.some(workload => hasToken(workload) === undefined) ||
      templatedHolders().some(templated => canBecomeText(templated, holder))
    return [...lasting.flatMap(listEntrancesOfPods), ...(isUnknown ? listEntrancesOf('unseen pod', namespace, []) : [])]
  }
}

interface EntranceLister {
  ofIdentity(identity: Identity): Entrance[]
  /** These lead to every account of the namespace. */
  ofNamespace(namespace: string): Entrance[]
}

export function createEntranceLister(cluster: ManifestIndex): EntranceLister {
  const secretsByHolder = Map.groupBy(cluster.tokenSecrets, holderOfUse)
  const listPodEntrances = createPodLister(cluster)

  function listAccountEntrances(identity: Identity): Entrance[] {
    const { holder, name, namespace = '' } = identity
    const isTemplated = hasPlaceholder(holder)
    const secrets = isTemplated ? [] : (secretsByHolder.get(holder) ?? [])
    return [
      ...listEntrancesOf('account', namespace, isTemplated ? [] : [name]),
      ...(isTemplated ? [{ key: toEntranceKey('templated account', hasPlaceholder(namespace) ? '' : namespace) }] : []),
      ...listPodEntrances(identity, secrets),
      ...secrets.flatMap(use => listEntrancesOf('token Secret', namespace, [use.name], use)),
    ]
  }

  return {
    ofIdentity: memoize((identity: Identity) =>
      isOnlyOfCloud(identity)
        ? []
        : [
            { key: toEntranceKey('identity', '', identity.holder) },
            ...(identity.kind === 'User' ? [{ key: toEntranceKey('any user') }] : []),
            ...(identity.kind === 'ServiceAccount' ? listAccountEntrances(identity) : []),
          ],
    ),
    ofNamespace: memoize((namespace: string) =>
      cluster
        .workloadsIn(namespace)
        .filter(({ object }) => isBuiltInGroup(groupOfApiVersion(object.apiVersion ?? '')))
        .flatMap(workload =>
          listEntrancesOf(
            `workload ${workload.kind.toLowerCase()}s`,
            namespace,
            [workload.name],
            readWorkloadAccount(workload),
          ),
        ),
    ),
  }
}
