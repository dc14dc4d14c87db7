/**
 * Recognizes a subject that names a service account which exists nowhere, and that was meant for another account of its
 * namespace. Files also bind the accounts of other programs, so a missing account alone does not prove a mistake.
 */

import { folderOfPath } from '../../../../base/file-names.ts'
import { type AccountUse, listAccountUses } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { userOfAccount } from '../../../../kubernetes/identities.ts'
import {
  isOfSameRelease,
  isTemplateOutput,
  isWrittenLiterally,
  type KubernetesObject,
} from '../../../../objects/object.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { listDefaultGrants } from '../../evaluate/decide.ts'
import type { MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import { USER_FACING_ROLES } from '../../model/default-roles.ts'
import type { IndexedBinding } from '../../model/model.ts'
import { isNameTypo } from '../similar-names.ts'
import { type Account, canAccountExist, objectsOfAccount } from './known-accounts.ts'

/** A subject, the account that it may be meant for, and their cluster. */
interface Candidate extends MatchedSubject {
  account: Account
  index: RbacIndex
  cluster: ManifestIndex
  /** The uses of the namespace's accounts, apart from "default". */
  uses: readonly AccountUse[]
}

export function isAbsentSubjectFor(
  { binding, subject }: MatchedSubject,
  account: Account,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  const { namespace } = account
  if (account.name === 'default' || !isAbsentAccount({ binding, subject }, namespace, index, cluster)) return false
  if (objectsOfAccount(account, index, cluster).length === 0) return false
  const uses = listAccountUses(cluster).filter(use => use.namespace === namespace && use.account !== 'default')
  const candidate = { binding, subject, account, index, cluster, uses }
  const isTypo = isNameTypo(subject.name, account.name)
  const isNameOfWorkload = uses.some(use => use.account === account.name && use.name === subject.name)
  if (grantsBroadRole(binding, index) && !isTypo && !isNameOfWorkload) return false
  // A chart with other values has the old name, so the search in all files would find it.
  if (isTemplateOutput(binding.object) && isRenamed(candidate)) return true
  if (cluster.isInFiles?.({ type: 'ServiceAccount', namespace, name: subject.name })) return false
  if (isTypo || isRenamed(candidate)) return true
  if (isNamedAfterSubject({ binding, subject }, account)) return false
  const isLikely = isNameOfWorkload || hasNameOfAccount(candidate) || grantsOneResource(binding, index)
  return isLikely && (isNamedAfterAccount(candidate) || isOnlyAccount(candidate))
}

/** Another program's binding, such as a CI job's "web-deployer" for "github-actions", has none of these names. */
const hasNameOfAccount = ({ binding, subject, account }: Candidate): boolean =>
  subject.name === account.namespace ||
  containsWords(subject.name, account.name) ||
  binding.model.metadata.name === account.name

/** Such a role seems to be written for the request, and a wrong guess gives away little. */
const grantsOneResource = (binding: IndexedBinding, index: RbacIndex): boolean =>
  new Set(index.roleOf(binding).rules.flatMap(({ rule }) => rule.resources)).size === 1

/** Whether the name of a binding or its role says that it is for its subject, as "web-prometheus" does for "prometheus". */
export const isNamedAfterSubject = ({ binding, subject: { name } }: MatchedSubject, account: Account): boolean =>
  name !== account.namespace && !containsWords(account.name, name) && hasInItsNames(binding, name)

/** Kubernetes creates the accounts of its controllers. */
function isAbsentAccount(
  { binding, subject }: MatchedSubject,
  namespace: string,
  index: RbacIndex,
  cluster: ManifestIndex,
): boolean {
  const { kind, name } = subject
  return (
    kind === 'ServiceAccount' &&
    (subject.namespace || binding.namespace) === namespace &&
    !canAccountExist({ namespace, name }, index, cluster) &&
    listDefaultGrants(index, { who: { user: userOfAccount(namespace, name), groups: [] } }).length === 0
  )
}

/**
 * Whether a subject still has an account's old name. In their application, it must be the only bound name that does not
 * exist, and the account must be the only one that is in use without a binding. The old name must also be part of the
 * workload's name.
 */
function isRenamed({ binding, subject, account, index, cluster, uses }: Candidate): boolean {
  const isNeighbor = ({ object }: { object: KubernetesObject }) => isOfSameApplication(object, binding.object)
  const unboundUses = uses
    .filter(isNeighbor)
    .filter(use => index.boundUser(userOfAccount(use.namespace, use.account)).length === 0)
  return (
    unboundUses.some(({ name }) => containsWords(name, subject.name)) &&
    unboundUses.every(use => use.account === account.name) &&
    index.bindings
      .filter(isNeighbor)
      .flatMap(neighbor => neighbor.model.subjects.map(written => ({ binding: neighbor, subject: written })))
      .every(bound => bound.subject.name === subject.name || !isAbsentAccount(bound, account.namespace, index, cluster))
  )
}

/**
 * Whether a binding or its role has the name of the account or of its workload. The longest name counts, so
 * "web-cleanup-jobs" is for the account "web-cleanup", and not for "web".
 */
function isNamedAfterAccount({ binding, account, index, uses }: Candidate): boolean {
  const matches = listAccountNames(account.namespace, index, uses)
    .filter(({ object }) => !isOfOtherRelease(object, binding.object))
    .filter(({ name }) => hasInItsNames(binding, name))
  const longest = matches.reduce((length, { name }) => Math.max(length, name.length), 0)
  const best = matches.filter(({ name }) => name.length === longest)
  return best.length > 0 && best.every(match => match.account === account.name)
}

/**
 * Whether the binding's application has no other account, and the binding serves no other subject. A name from a
 * chart's values is excluded, because that is how users name the account of another program.
 */
function isOnlyAccount({ binding: { object, model }, subject, account, index, uses }: Candidate): boolean {
  const node = nodeAt(object.document.root, [...subject.path, 'name'])
  const isFixedName = subject.name === account.namespace || (node !== undefined && isWrittenLiterally(object, node))
  const names = listAccountNames(account.namespace, index, uses).filter(name =>
    isOfSameApplication(name.object, object),
  )
  const isOnlyOne = names.length > 0 && names.every(name => name.account === account.name)
  return isFixedName && isOnlyOne && model.subjects.length === 1
}

/** The names under which the accounts of a namespace are known: their own, and those of their workloads. */
const listAccountNames = (namespace: string, { serviceAccounts }: RbacIndex, uses: readonly AccountUse[]) => [
  ...serviceAccounts
    .filter(declared => declared.namespace === namespace && declared.model.metadata.name !== 'default')
    .map(({ object, model: { metadata } }) => ({ object, name: metadata.name, account: metadata.name })),
  ...uses.flatMap(use => [use, { ...use, name: use.account }]),
]

/** A role such as cluster-admin or view allows most requests, so the request does not show whom it is for. */
function grantsBroadRole(binding: IndexedBinding, index: RbacIndex): boolean {
  const { rules } = index.roleOf(binding)
  const isForAllResources = rules.some(({ rule }) => rule.resources.includes('*') && rule.apiGroups.includes('*'))
  return isForAllResources || USER_FACING_ROLES.some(({ name }) => name === binding.model.roleRef.name)
}

/** A Helm release, or a folder of other files. */
const isOfSameApplication = (a: KubernetesObject, b: KubernetesObject): boolean =>
  isTemplateOutput(a) || isTemplateOutput(b) ? isOfSameRelease(a, b) : folderOfPath(a.uri) === folderOfPath(b.uri)

const isOfOtherRelease = (a: KubernetesObject, b: KubernetesObject): boolean =>
  isTemplateOutput(a) && isTemplateOutput(b) && !isOfSameRelease(a, b)

const hasInItsNames = ({ model }: IndexedBinding, words: string): boolean =>
  [model.metadata.name, model.roleRef.name].some(name => containsWords(name, words))

/** "shop-web" and "shop:web" contain "shop", but not "sh". */
const containsWords = (name: string, words: string): boolean => `-${name.replaceAll(':', '-')}-`.includes(`-${words}-`)
