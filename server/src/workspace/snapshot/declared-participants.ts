/** Reads the accounts, users, groups, workloads and Services that objects declare. */

import type { Participant } from '../../analyzers/contract/reads.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import { parseServiceAccountUser } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Labels } from '../../objects/selectors.ts'
import { createReader, readSpec, type StructReader } from '../../objects/struct-reader.ts'
import { accountsOfOperator } from '../files/operator-bundles.ts'
import { readObjectName } from '../targets/resource.ts'
import { appliedObjects, type Target } from '../targets/target.ts'
import { getClusterPart, listCloudIdentities } from './cluster.ts'

/**
 * An account, user, group, workload or Service that an object declares. A query's participants are matched against
 * these declarations.
 */
export interface DeclaredParticipant {
  type: Participant['type']
  /** "" if the files do not specify a namespace. */
  namespace: string
  name: string
  /** True if it is declared as a subject of a binding. */
  isBound?: boolean
  /** True for an IAM role or user. */
  isOfCloud?: boolean
  /** For a workload. */
  kind?: string
  labels?: Labels
  account?: string
  /** For a Service. */
  selector?: Labels
  externalName?: string | undefined
  /** For both. */
  ports?: readonly { name: string }[] | undefined
}

export const isBindingObject = ({ kind }: KubernetesObject): boolean =>
  kind === 'RoleBinding' || kind === 'ClusterRoleBinding'

/**
 * Lists the participants that an object declares: a binding's subjects, a ServiceAccount, a Service, or a workload and
 * its service account.
 */
export function readDeclaredParticipants(object: KubernetesObject): DeclaredParticipant[] {
  const { name } = readObjectName(object)
  const namespace = readObjectName(object).namespace
  if (isBindingObject(object))
    return createReader(object.root, [])
      .structs('subjects')
      .map(subject => ({ ...readBindingSubject(subject, namespace), isBound: true }))
  if (object.kind === 'ServiceAccount') return [{ type: 'account', namespace, name }]
  if (object.kind === 'Service') {
    const { externalName, ports } = getClusterPart(object).services[0] ?? {}
    return [{ type: 'pods', namespace, name, selector: readSpec(object).textMap('selector'), externalName, ports }]
  }
  const operatorAccounts = accountsOfOperator(object).map(
    (account): DeclaredParticipant => ({ type: 'account', namespace: '', name: account }),
  )
  const workloadParticipants = getClusterPart(object).workloads.flatMap((workload): DeclaredParticipant[] => {
    const { kind, labels, ports } = workload
    const account = readPodTexts(workload).serviceAccountName
    const pods: DeclaredParticipant = { type: 'pods', kind, labels, account, ports, namespace, name }
    // Every namespace has a "default" account, so that name identifies no account unless the namespace is known.
    return account === 'default' && namespace === '' ? [pods] : [pods, { type: 'account', namespace, name: account }]
  })
  const principals = listCloudIdentities(object).map(
    ({ principal }): DeclaredParticipant => ({ type: 'user', namespace: '', name: principal, isOfCloud: true }),
  )
  return [...operatorAccounts, ...workloadParticipants, ...principals]
}

function readBindingSubject(subject: StructReader, namespace: string): DeclaredParticipant {
  const kind = subject.text('kind')
  const name = subject.text('name')
  if (kind === 'ServiceAccount') return { type: 'account', namespace: subject.text('namespace') || namespace, name }
  if (kind === 'Group') return { type: 'group', namespace: '', name }
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', namespace: '', name }
}

export const listDeclaredParticipants = memoizeByObject((target: Target): DeclaredParticipant[] =>
  appliedObjects(target).flatMap(object => object.memo(readDeclaredParticipants)),
)

const alreadyRead = new WeakSet<Target>()

/**
 * Warms the per-object caches that target selection and clusters use. It yields regularly, which the synchronous
 * readers of those caches cannot do.
 */
export function* preloadObjects(targets: readonly Target[]): Task<void> {
  for (const target of targets.filter(candidate => !alreadyRead.has(candidate))) {
    for (const [i, { object }] of target.resources.entries()) {
      getClusterPart(object)
      object.memo(readDeclaredParticipants)
      if (i % 20 === 0) yield
    }
    alreadyRead.add(target)
  }
}
