/** Recognizes a subject with the wrong namespace, kind or name. `explain` gives it as the reason. `allow` only corrects the first two. */

import { type AccountUse, listAccountUses } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { userOfAccount } from '../../../../kubernetes/identities.ts'
import { isOfSameRelease, type KubernetesObject } from '../../../../objects/object.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import type { MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding } from '../../model/model.ts'
import { objectsOfAccount } from './known-accounts.ts'
import { isCertainSubject } from './set-subject.ts'

interface Account {
  namespace: string
  name: string
}

/**
 * Whether a subject was meant for an account in the files: it has that name, but is a User or an account that cannot exist.
 * It can also have the name that the account had before a chart's value renamed it.
 */
export function isMeantForAccount(
  { binding, subject }: MatchedSubject,
  account: Account,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  if (subject.kind === 'Group' || !isCertainSubject(subject)) return false
  if (subject.name !== account.name) return isRenamed({ binding, subject }, account, index, cluster)
  if (objectsOfAccount(account, index, cluster).length === 0) return false
  // If the account has the role already, the subject is another installation of the same program.
  if (hasRoleOf(account, binding, index)) return false
  const writtenAccount = { namespace: subject.namespace || binding.namespace, name: subject.name }
  return subject.kind === 'User' || !canExist(writtenAccount, index, cluster)
}

/**
 * Whether a subject still has an account's old name. In their release and namespace, it must be the only bound name that
 * does not exist, and the account must be the only one that is in use without a binding. The old name must also be part of
 * the workload's name, because a chart can bind an account of another program, such as that of a monitoring system.
 */
function isRenamed(
  { binding, subject }: MatchedSubject,
  { namespace, name }: Account,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  const isInRelease = ({ object }: { object: KubernetesObject }) => isOfSameRelease(object, binding.object)
  const listMissingSubjects = (candidate: IndexedBinding) =>
    candidate.model.subjects
      .filter(written => written.kind === 'ServiceAccount' && (written.namespace || candidate.namespace) === namespace)
      .filter(written => !canExist({ namespace, name: written.name }, index, cluster))
  if (!listMissingSubjects(binding).includes(subject)) return false
  const missingSubjects = index.bindings.filter(isInRelease).flatMap(listMissingSubjects)
  const unboundUses = listAccountUses(cluster)
    .filter(use => isInRelease(use) && use.namespace === namespace && use.account !== 'default')
    .filter(({ account }) => index.boundUser(userOfAccount(namespace, account)).length === 0)
  const isNamedAfter = ({ object }: AccountUse) =>
    containsWords(createReader(object.root, []).struct('metadata')?.text('name') ?? '', subject.name)
  return (
    unboundUses.some(isNamedAfter) &&
    unboundUses.every(({ account }) => account === name) &&
    missingSubjects.every(missing => missing.name === subject.name)
  )
}

/** "shop-web" contains "shop", but not "sh". */
const containsWords = (name: string, words: string): boolean => `-${name}-`.includes(`-${words}-`)

const hasRoleOf = ({ namespace, name }: Account, binding: IndexedBinding, index: RbacIndex): boolean =>
  index.boundUser(userOfAccount(namespace, name)).some(match => haveSameRole(match.binding, binding))

function haveSameRole(a: IndexedBinding, b: IndexedBinding): boolean {
  const { kind, name } = a.model.roleRef
  if (kind !== b.model.roleRef.kind || name !== b.model.roleRef.name) return false
  return kind === 'ClusterRole' || a.namespace === b.namespace
}

/** Every namespace has the account "default", and a remote chart can create any other. */
const canExist = (account: Account, index: RbacIndex, cluster: ManifestIndex): boolean =>
  account.name === 'default' ||
  objectsOfAccount(account, index, cluster).length > 0 ||
  mayBeInGap(cluster, ['ServiceAccount'], account.namespace)
