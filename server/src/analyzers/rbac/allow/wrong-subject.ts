/** A binding that was meant for a service account, and names it with another namespace or kind. */

import { listAnd } from '../../../base/wording.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { formatSubjectName } from '../../granted-rule.ts'
import type { Remedy } from '../../remedy.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import { changeSubjectFix, isCertainSubject } from '../lint/set-subject.ts'
import type { IndexedBinding, Subject } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import type { Grantee } from './grantee.ts'
import { objectsOfAccount } from './new-role.ts'

/** Corrects the bindings for an account that does not exist, if the user has its name and needs one of their roles. */
export function buildSubjectRemedies(
  permission: RequestAttributes,
  { user, index }: Grantee,
  cluster: ManifestCluster,
): Remedy[] {
  const account = parseServiceAccountUser(user)
  if (!account || objectsOfAccount(account, index, cluster).length === 0) return []
  const isMistaken = (subject: Subject, binding: IndexedBinding) => {
    if (subject.name !== account.name || subject.kind === 'Group' || !isCertainSubject(subject)) return false
    const named = { namespace: subject.namespace || binding.namespace, name: subject.name }
    return subject.kind === 'User' || !canExist(named, index, cluster)
  }
  const mistakes = index.bindings.flatMap(binding =>
    binding.model.subjects.filter(subject => isMistaken(subject, binding)).map(subject => ({ binding, subject })),
  )
  if (!mistakes.some(({ binding }) => grants(binding, permission, index))) return []
  const intended = { kind: 'ServiceAccount', ...account } as const
  return [
    {
      title: `Change the subject of ${listAnd(mistakes.map(({ binding }) => binding.title))} to ServiceAccount ${formatSubjectName(intended)}`,
      edits: mistakes.map(({ binding, subject }) => ({
        object: binding.object,
        changes: changeSubjectFix(subject, intended).changes,
      })),
      isUsual: true,
      isStated: ({ subject }) => subject.name === account.name,
    },
  ]
}

/** Every namespace has the account "default", and a remote chart can create any other. */
const canExist = (account: { namespace: string; name: string }, index: RbacIndex, cluster: ManifestCluster): boolean =>
  account.name === 'default' ||
  objectsOfAccount(account, index, cluster).length > 0 ||
  mayBeInGap(cluster, ['ServiceAccount'], account.namespace)

const grants = (binding: IndexedBinding, permission: RequestAttributes, index: RbacIndex): boolean =>
  ['', permission.namespace].includes(binding.namespace) &&
  index.grantedRules(binding).some(({ rule }) => roleRuleAllows(rule, permission) === true)
