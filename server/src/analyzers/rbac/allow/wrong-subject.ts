/**
 * Corrects bindings that were meant for a service account, but whose subject has the wrong namespace, the wrong kind,
 * or the name "default".
 */

import type { PermissionChange } from '../../../api/diff.ts'
import { listAnd } from '../../../base/wording.ts'
import { listAccountUses } from '../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../cluster/gap.ts'
import { parseServiceAccountUser, userOfAccount } from '../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { CandidateEdit } from '../../contract/candidate-edit.ts'
import { formatSubjectName } from '../../shared/granted-rule.ts'
import { objectsOfAccount } from '../analysis/subjects/known-accounts.ts'
import { isMeantForAccount } from '../analysis/subjects/meant-subject.ts'
import { changeSubjectFix, isCertainSubject } from '../analysis/subjects/set-subject.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import type { Grantee, RbacIndex } from '../evaluate/rbac-index.ts'
import type { IndexedBinding, Subject } from '../model/model.ts'

/**
 * Returns an edit that changes mistaken subjects to the user's service account, if one of their bindings grants the
 * permission. A mistaken subject was meant for that account, or is an unused "default" account.
 */
export function buildSubjectCandidateEdits(
  permission: RequestAttributes,
  { user, index }: Grantee,
  cluster: ManifestIndex,
): CandidateEdit[] {
  const account = parseServiceAccountUser(user)
  if (!account || objectsOfAccount(account, index, cluster).length === 0) return []
  const replacesDefault = hasReplacedDefault(account, index, cluster)
  const isDefault = ({ kind, name, namespace }: PermissionChange['subject']) =>
    kind === 'ServiceAccount' && name === 'default' && namespace === account.namespace
  const isMistaken = (subject: Subject, binding: IndexedBinding) => {
    if (subject.kind === 'Group' || !isCertainSubject(subject)) return false
    const subjectAccount = { namespace: subject.namespace || binding.namespace, name: subject.name }
    if (subject.kind === 'ServiceAccount' && isDefault({ kind: subject.kind, ...subjectAccount }))
      return replacesDefault
    // Another name may be that of another program's account, so it is never replaced.
    return subject.name === account.name && isMeantForAccount({ binding, subject }, account, index, cluster)
  }
  const mistakes = index.bindings.flatMap(binding =>
    binding.model.subjects.filter(subject => isMistaken(subject, binding)).map(subject => ({ binding, subject })),
  )
  if (!mistakes.some(({ binding }) => grants(binding, permission, index))) return []
  const intendedSubject = { kind: 'ServiceAccount', ...account } as const
  return [
    {
      title: `Change the subject of ${listAnd(mistakes.map(({ binding }) => binding.title))} to ServiceAccount ${formatSubjectName(intendedSubject)}`,
      edits: mistakes.map(({ binding: { object }, subject }) => ({
        object,
        changes: changeSubjectFix(subject, intendedSubject).changes,
      })),
      correction: { mayClose: change => 'subject' in change && replacesDefault && isDefault(change.subject) },
      isPermissionInTitle: ({ subject }) => subject.name === account.name,
    },
  ]
}

/**
 * Guesses whether pods switched from "default" to this service account without their bindings being updated: no pod of
 * the namespace runs as "default", and this is the only account in use there that has no binding.
 */
function hasReplacedDefault(
  { namespace, name }: { namespace: string; name: string },
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  const uses = listAccountUses(cluster).filter(use => use.namespace === namespace)
  const usedAccounts = [...new Set(uses.map(({ account }) => account))]
  if (
    usedAccounts.includes('default') ||
    usedAccounts.some(hasPlaceholder) ||
    mayBeInGap(cluster, ['Deployment'], namespace)
  )
    return false
  const unboundAccounts = usedAccounts.filter(
    account => index.boundUser(userOfAccount(namespace, account)).length === 0,
  )
  return unboundAccounts.length === 1 && unboundAccounts[0] === name
}

const grants = (binding: IndexedBinding, permission: RequestAttributes, index: RbacIndex): boolean =>
  ['', permission.namespace].includes(binding.namespace) &&
  index.grantedRules(binding).some(({ rule }) => roleRuleAllows(rule, permission) === true)
