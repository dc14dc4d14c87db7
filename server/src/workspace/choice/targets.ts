import type { ApiRequest, End, Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { isPodNameOf } from '../../cluster/find-workload.ts'
import { readPodTexts } from '../../cluster/read-containers.ts'
import { impliedGroups, parseServiceAccountUser, userOfAccount } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Labels } from '../../objects/selectors.ts'
import { createReader, type StructReader } from '../../objects/struct-reader.ts'
import { getClusterPart } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { readSpec } from '../gitops/kinds.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { accountsOfOperator } from '../operator-bundles.ts'
import { appliedObjects } from './contents.ts'

/**
 * What a question names: a service account, a user or group, the pods of a workload or Service or with some labels, or the
 * namespace of a request.
 */
export interface QueryTarget {
  type: 'account' | 'user' | 'group' | 'pods' | 'namespace'
  namespace?: string | undefined
  name?: string | undefined
  labels?: Readonly<Record<string, string>> | undefined
}

/**
 * What a request names: its ends, its pod, or its user and groups. The one that most likely tells the namespace of the
 * files comes first.
 */
export function listQueryTargets(request: Request): QueryTarget[] {
  if ('from' in request) return [request.to, request.from].flatMap(end => ('ip' in end ? [] : [toPodsTarget(end)]))
  if ('volume' in request) return [{ type: 'pods', namespace: request.pod.namespace, name: request.pod.name }]
  if (!('verb' in request)) return []
  const users = [request.user, request.actingAs].flatMap(user => {
    const name = typeof user === 'string' ? user : user?.name
    return name === undefined ? [] : targetOfUser(name)
  })
  // Kubernetes adds the groups with this prefix to whole classes of users, so they say nothing about this one.
  const groups = givenGroups(request).flatMap((name): QueryTarget[] =>
    name.startsWith('system:') ? [] : [{ type: 'group', name }],
  )
  const isPerson = !users.some(({ type }) => type === 'account')
  const place: QueryTarget[] = isPerson ? [{ type: 'namespace', namespace: request.namespace }] : []
  return [...place, ...users, ...groups]
}

function targetOfUser(name: string): QueryTarget {
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', name }
}

const givenGroups = (request: ApiRequest): string[] =>
  [request.user, request.actingAs, request].flatMap(owner =>
    typeof owner === 'object' && Array.isArray(owner?.groups) ? owner.groups.map(String) : [],
  )

/** All groups of the users of a question, also those that Kubernetes adds. */
export function listTargetGroups(targets: readonly QueryTarget[], request: Request | undefined): string[] {
  const implied = targets.flatMap(({ type, namespace = '', name = '' }) => {
    if (type === 'account') return impliedGroups(userOfAccount(namespace, name))
    return type === 'user' ? impliedGroups(name) : []
  })
  return [...implied, ...(request && 'verb' in request ? givenGroups(request) : [])]
}

export const toPodsTarget = (end: Exclude<End, { ip: string }>): QueryTarget => ({
  type: 'pods',
  namespace: end.namespace,
  name: nameAt(end),
  labels: 'podLabels' in end ? end.podLabels : undefined,
})

function nameAt(end: End): string | undefined {
  if ('workload' in end) return end.workload.name
  if ('podName' in end) return end.podName
  return 'service' in end ? end.service : undefined
}

/** Whether it is more than a namespace. */
export const isNamedTarget = ({ name, labels = {} }: QueryTarget): boolean =>
  name !== undefined || Object.keys(labels).length > 0

/** A target as a deployment has it. */
export interface Member {
  type: QueryTarget['type']
  /** "" if the files do not say. */
  namespace: string
  name: string
  /** For a workload. */
  kind?: string
  labels?: Labels
  /** For a Service. */
  selector?: Labels
}

export const isBindingObject = ({ kind }: KubernetesObject): boolean =>
  kind === 'RoleBinding' || kind === 'ClusterRoleBinding'

/**
 * What a question could name in an object: the subjects of a binding, an account, a Service, or a workload and its
 * account.
 */
export function readObjectMembers(object: KubernetesObject): Member[] {
  const { name } = readObjectName(object)
  const namespace = readObjectName(object).namespace
  if (isBindingObject(object))
    return createReader(object.root, [])
      .structs('subjects')
      .map(subject => memberOfSubject(subject, namespace))
  if (object.kind === 'ServiceAccount') return [{ type: 'account', namespace, name }]
  if (object.kind === 'Service')
    return [{ type: 'pods', namespace, name, selector: readSpec(object).textMap('selector') }]
  const ofOperator = accountsOfOperator(object).map(
    (account): Member => ({ type: 'account', namespace: '', name: account }),
  )
  const ofWorkloads = getClusterPart(object).workloads.flatMap((workload): Member[] => {
    const pods: Member = { type: 'pods', kind: workload.kind, labels: workload.labels, namespace, name }
    const account = readPodTexts(workload).serviceAccountName
    // Every namespace has the account "default", so without a namespace it is not a particular one.
    return account === 'default' && namespace === '' ? [pods] : [pods, { type: 'account', namespace, name: account }]
  })
  return [...ofOperator, ...ofWorkloads]
}

function memberOfSubject(subject: StructReader, namespace: string): Member {
  const [kind, name] = [subject.text('kind'), subject.text('name')]
  if (kind === 'ServiceAccount') return { type: 'account', namespace: subject.text('namespace') || namespace, name }
  if (kind === 'Group') return { type: 'group', namespace: '', name }
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', namespace: '', name }
}

export const listDeploymentMembers = memoizeByObject((deployment: Deployment): Member[] =>
  appliedObjects(deployment).flatMap(object => object.memo(readObjectMembers)),
)

const membersByName = memoizeByObject((deployment: Deployment) =>
  groupBy(listDeploymentMembers(deployment), ({ type, name }) => `${type} ${name}`),
)

/** Controllers add one or two parts to the names of pods. */
export const listPossibleNames = ({ type, name }: QueryTarget): string[] =>
  name === undefined
    ? []
    : [name, ...(type === 'pods' ? [-1, -2].map(end => name.split('-').slice(0, end).join('-')) : [])].filter(Boolean)

/** The members of a deployment that have the name or the labels of a target, in any namespace. */
export function findSimilarMembers(target: QueryTarget, deployment: Deployment): readonly Member[] {
  const { type, name } = target
  if (name !== undefined) {
    const [same = [], ...shorter] = listPossibleNames(target).map(
      name => membersByName(deployment).get(`${type} ${name}`) ?? [],
    )
    return same.length > 0
      ? same
      : shorter.flat().filter(({ kind, ...member }) => kind && isPodNameOf(name, { kind, ...member }))
  }
  const labels = Object.entries(target.labels ?? {})
  return labels.length === 0
    ? []
    : listDeploymentMembers(deployment).filter(member =>
        labels.every(([key, value]) => member.labels?.get(key) === value),
      )
}

/** Those of them that can be in its namespace. */
export const findTargetMembers = (target: QueryTarget, deployment: Deployment): Member[] =>
  findSimilarMembers(target, deployment).filter(
    ({ namespace }) => !target.namespace || namespace === '' || namespace === target.namespace,
  )

/** These exist whatever is applied. */
const BUILT_IN = ['default', 'kube-system']

const namespacesOf = memoizeByObject(
  (deployment: Deployment) => new Set(listDeploymentMembers(deployment).map(({ namespace }) => namespace)),
)

/** The deployments that contain a target. If none has a workload or account, those that have others in its namespace. */
export function deploymentsContaining(target: QueryTarget, deployments: readonly Deployment[]): Deployment[] {
  const named = deployments.filter(deployment => findTargetMembers(target, deployment).length > 0)
  const { namespace } = target
  if (named.length > 0 || !namespace || BUILT_IN.includes(namespace)) return named
  return deployments.filter(deployment => namespacesOf(deployment).has(namespace))
}

const alreadyRead = new WeakSet<Deployment>()

/** Reads what the choice and the clusters need of each object, with pauses. The functions that use it cannot pause. */
export function* preloadObjects(deployments: readonly Deployment[]): Task<void> {
  for (const deployment of deployments.filter(candidate => !alreadyRead.has(candidate))) {
    for (const [i, { object }] of deployment.resources.entries()) {
      getClusterPart(object)
      object.memo(readObjectMembers)
      if (i % 20 === 0) yield
    }
    alreadyRead.add(deployment)
  }
}
