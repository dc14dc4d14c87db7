import type { End, Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { isNameFrom } from '../../cluster/find-workload.ts'
import { serviceAccountOf } from '../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Labels } from '../../objects/selectors.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { partOf } from '../cluster.ts'
import type { Deployment } from '../deployment.ts'
import { nameOf } from '../kustomize/resource.ts'

/**
 * What a question takes for granted: a service account, a user or group, the pods of a workload or Service or with some
 * labels, or only a namespace.
 */
export interface Subject {
  type: 'account' | 'user' | 'group' | 'pods'
  namespace?: string | undefined
  name?: string | undefined
  labels?: Readonly<Record<string, string>> | undefined
}

/** The one that most likely tells the namespace of the files comes first. */
export function subjectsOf(request: Request): Subject[] {
  if ('from' in request) return [request.to, request.from].flatMap(end => ('ip' in end ? [] : [subjectAt(end)]))
  if ('volume' in request) return [{ type: 'pods', namespace: request.pod.namespace, name: request.pod.name }]
  if (!('verb' in request)) return []
  const users = [request.user, request.actingAs].flatMap((one): Subject[] => {
    const name = typeof one === 'string' ? one : one?.name
    const account = name === undefined ? undefined : serviceAccountOf(name)
    return name === undefined ? [] : [account ? { type: 'account', ...account } : { type: 'user', name }]
  })
  const groups = [request.user, request.actingAs, request]
    .flatMap(one => (typeof one === 'object' && Array.isArray(one?.groups) ? one.groups.map(String) : []))
    .flatMap((name): Subject[] => (name.startsWith('system:') ? [] : [{ type: 'group', name }]))
  const place: Subject[] = users.some(({ type }) => type === 'account')
    ? []
    : [{ type: 'account', namespace: request.namespace }]
  return [...place, ...users, ...groups]
}

export const subjectAt = (end: Exclude<End, { ip: string }>): Subject => ({
  type: 'pods',
  namespace: end.namespace,
  name:
    'workload' in end ? end.workload.name : 'podName' in end ? end.podName : 'service' in end ? end.service : undefined,
  labels: 'podLabels' in end ? end.podLabels : undefined,
})

/** Whether it is more than a namespace. */
export const isNamed = ({ name, labels = {} }: Subject): boolean => name !== undefined || Object.keys(labels).length > 0

/** A subject as a deployment has it. */
export interface Member {
  type: Subject['type']
  /** "" if the files do not say. */
  namespace: string
  name: string
  /** For a workload. */
  kind?: string
  labels?: Labels
  /** The part that has to be switched on. */
  optional?: string | undefined
}

function membersIn(object: KubernetesObject): Member[] {
  const { kind = '' } = object
  if (kind === 'Service' || kind === 'ServiceAccount')
    return [{ type: kind === 'Service' ? 'pods' : 'account', ...nameOf(object) }]
  if (kind !== 'RoleBinding' && kind !== 'ClusterRoleBinding')
    return partOf(object).workloads.map(({ kind, labels }) => ({ type: 'pods', kind, labels, ...nameOf(object) }))
  return readerOf(object.root, [])
    .items('subjects')
    .flatMap(({ node }): Member[] => {
      const subject = readerOf(node, [])
      const [kind, name] = [subject.text('kind'), subject.text('name')]
      const namespace = subject.text('namespace') || nameOf(object).namespace
      if (kind === 'ServiceAccount') return [{ type: 'account', namespace, name }]
      return [{ type: kind === 'Group' ? 'group' : 'user', namespace: '', name }]
    })
}

export const membersOf = memoizeByObject(({ resources }: Deployment): Member[] =>
  resources.flatMap(({ object, optional }) =>
    optional === undefined ? object.memo(membersIn) : object.memo(membersIn).map(one => ({ ...one, optional })),
  ),
)

const membersByName = memoizeByObject((deployment: Deployment) =>
  groupBy(membersOf(deployment), ({ type, name }) => `${type} ${name}`),
)

/** Controllers add one or two parts to the names of pods. */
export const namesFor = ({ type, name }: Subject): string[] =>
  name === undefined
    ? []
    : [name, ...(type === 'pods' ? [-1, -2].map(end => name.split('-').slice(0, end).join('-')) : [])].filter(Boolean)

/** The members of a deployment that have the name or the labels of a subject, in any namespace. */
export function membersLike(subject: Subject, deployment: Deployment): readonly Member[] {
  const { type, name } = subject
  if (name !== undefined) {
    const [same = [], ...shorter] = namesFor(subject).map(one => membersByName(deployment).get(`${type} ${one}`) ?? [])
    return same.length > 0
      ? same
      : shorter.flat().filter(({ kind, ...one }) => kind && isNameFrom(name, { kind, ...one }))
  }
  const labels = Object.entries(subject.labels ?? {})
  return labels.length === 0
    ? []
    : membersOf(deployment).filter(one => labels.every(([key, value]) => one.labels?.get(key) === value))
}

/** Those of them that can be in its namespace. */
export const membersFor = (subject: Subject, deployment: Deployment): Member[] =>
  membersLike(subject, deployment).filter(
    ({ namespace }) => !subject.namespace || namespace === '' || namespace === subject.namespace,
  )

/** These exist whatever is applied. */
const BUILT_IN = ['default', 'kube-system']

const namespacesOf = memoizeByObject(
  (deployment: Deployment) =>
    new Set(membersOf(deployment).flatMap(({ namespace, optional }) => (optional === undefined ? namespace : []))),
)

/** The deployments that contain a subject. If none has a workload or account, those that have others in its namespace. */
export function homesOf(subject: Subject, deployments: readonly Deployment[]): Deployment[] {
  const named = deployments.filter(one => membersFor(subject, one).length > 0)
  const { namespace } = subject
  if (named.length > 0 || !namespace || BUILT_IN.includes(namespace)) return named
  return deployments.filter(one => namespacesOf(one).has(namespace))
}
