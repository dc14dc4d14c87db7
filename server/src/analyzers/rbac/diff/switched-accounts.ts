/** The pods of a workload have the permissions of its account, so another account changes them. */

import { mayBeInGap } from '../../../cluster/gap.ts'
import { readPodSpec, readPodStorage } from '../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { userOfAccount } from '../../../kubernetes/identities.ts'
import { formatKindAndName, type Suspect, type Versions } from '../../../objects/changes.ts'
import type { Compared, DiffDraft } from '../../diff.ts'
import type { RbacIndex } from '../rbac-index.ts'

export interface AccountSwitch {
  /** As in the new version. */
  workload: Workload
  /** The names of the accounts, which are in the workload's namespace. */
  accounts: Versions<string>
  suspect: Suspect
}

export function findAccountSwitches({ before, after, changes }: Compared): AccountSwitch[] {
  const earlierWorkloads = new Map(before.context.cluster.workloads.map(workload => [workload.object, workload]))
  return after.context.cluster.workloads.flatMap((workload): AccountSwitch[] => {
    const { object } = workload
    const counterpart = changes.isChanged('after', object) ? changes.counterpart('after', object) : undefined
    const earlier = counterpart && earlierWorkloads.get(counterpart)
    if (!earlier) return []
    const accounts = {
      before: readPodStorage(earlier).serviceAccountName,
      after: readPodStorage(workload).serviceAccountName,
    }
    if (accounts.before === accounts.after) return []
    const path = [...readPodSpec(workload).path, 'serviceAccountName']
    return [{ workload, accounts, suspect: { version: 'after', object, path } }]
  })
}

/** A switch is only compared in part if the new account can have bindings that no file shows. */
export function findAccountSwitchGaps(
  { workload, accounts, suspect }: AccountSwitch,
  index: RbacIndex,
  { after, changes }: Compared,
): NonNullable<DiffDraft['notCompared']> {
  const { namespace, object } = workload
  const hasGap = mayBeInGap(after.context.cluster, ['RoleBinding', 'ClusterRoleBinding'], namespace)
  if (!hasGap && isInFiles(namespace, accounts.after, index)) return []
  const reason = `what ${formatKindAndName(object)} can do as ServiceAccount ${accounts.after}, which may have bindings outside of these files`
  return [{ reason, cause: changes.causes([suspect])[0] }]
}

/** Every namespace has the account "default". */
const isInFiles = (namespace: string, name: string, index: RbacIndex): boolean =>
  name === 'default' ||
  index.boundUser(userOfAccount(namespace, name)).length > 0 ||
  index.serviceAccounts.some(account => account.namespace === namespace && account.model.metadata.name === name)
