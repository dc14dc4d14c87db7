/** Finds workloads that run as "default" because they lack the serviceAccountName of the account that was made for them. */

import { folderOfPath } from '../../../../base/file-names.ts'
import { listAccountUses } from '../../../../cluster/account-use.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { readPodSpec } from '../../../../cluster/read-pod-storage.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { parseServiceAccountUser, userOfAccount } from '../../../../kubernetes/identities.ts'
import { canDifferInStructure, hasUnknownChanges, type KubernetesObject } from '../../../../objects/object.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import type { Change, FixPlan } from '../../../../yaml/change.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import { canBecomeText, hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { authorize } from '../../evaluate/decide.ts'
import { type RbacIndex, rbacObjectTitle } from '../../evaluate/rbac-index.ts'
import type { LocatedObject } from '../../model/model.ts'

export interface ForgottenAccount {
  workload: Workload
  /** The workload in messages: "Deployment shop/web". */
  title: string
  account: LocatedObject
  /** The account's user name. */
  user: string
}

/** Whether the workload certainly names no account. An explicit "default" is the author's choice. */
function hasNoAccountName(workload: Workload): boolean {
  const spec = readPodSpec(workload)
  if (spec.text('serviceAccountName') || spec.text('serviceAccount')) return false
  return !canDifferInStructure(workload.object) && !hasUnknownChanges(workload.object)
}

/** Returns the bound, unused account that has the workload's name and is in its folder. */
function findForgottenAccount(
  workload: Workload,
  index: RbacIndex,
  cluster: ManifestIndex,
): ForgottenAccount | undefined {
  const { kind, namespace, name, object } = workload
  const user = userOfAccount(namespace, name)
  if (index.boundUser(user).length === 0 || hasPlaceholder(name) || !hasNoAccountName(workload)) return undefined
  const uses = cluster.memo(groupUsesByNamespace).get(namespace) ?? []
  if (uses.some(use => canBecomeText(use.account, name))) return undefined
  // Pods without a token are not meant to call kube-apiserver.
  if (uses.some(use => use.name === name && !use.hasToken)) return undefined
  const account = index.serviceAccounts.find(
    candidate =>
      candidate.model.metadata.name === name &&
      candidate.namespace === namespace &&
      folderOf(candidate.object) === folderOf(object),
  )
  return account && { workload, title: rbacObjectTitle(kind, namespace, name), account, user }
}

const groupUsesByNamespace = (cluster: ManifestIndex) => Map.groupBy(listAccountUses(cluster), use => use.namespace)

const folderOf = ({ uri }: KubernetesObject): string => folderOfPath(uri)

/** For a request of a "default" account: the forgotten accounts of its namespace that can send the request. */
export function listForgottenSenders(
  request: RequestAttributes,
  index: RbacIndex,
  cluster: ManifestIndex,
): ForgottenAccount[] {
  const sender = parseServiceAccountUser(request.user ?? '')
  if (sender?.name !== 'default') return []
  return cluster
    .workloadsIn(sender.namespace)
    .flatMap(workload => findForgottenAccount(workload, index, cluster) ?? [])
    .filter(({ user }) => authorize({ ...request, user }, index).allowed)
}

export function setAccountNameFix({ workload, account }: ForgottenAccount): FixPlan {
  // The file needs the name without an overlay's prefix or suffix, which kustomize also adds to references.
  const value = createReader(nodeAt(account.object.document.root, account.model.metadata.path), []).text('name')
  const { path } = readPodSpec(workload)
  const key = 'serviceAccountName'
  const change: Change = nodeAt(workload.object.document.root, [...path, key])
    ? { op: 'set', path: [...path, key], value }
    : { op: 'insert', path, key, value, before: 'containers' }
  return { title: `Set ${key}: ${value}`, changes: [change] }
}
