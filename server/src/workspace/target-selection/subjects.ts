import type { Subject } from '../../analyzers/reads.ts'
import { toPodsSubject } from '../../analyzers/reads.ts'
import type { ApiRequest, Request } from '../../api/request.ts'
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
import { readSpec } from '../gitops/kinds.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { accountsOfOperator } from '../operator-bundles.ts'
import type { Target } from '../target.ts'
import { appliedObjects } from './contents.ts'

/**
 * What a request names: its ends, its pod, or its user and groups. The one that most likely tells the namespace of the
 * files comes first.
 */
export function listSubjects(request: Request): Subject[] {
  if ('from' in request) return [request.to, request.from].flatMap(end => ('ip' in end ? [] : [toPodsSubject(end)]))
  if ('volume' in request) return [{ type: 'pods', namespace: request.pod.namespace, name: request.pod.name }]
  if (!('verb' in request)) return []
  const users = [request.user, request.actingAs].flatMap(user => {
    const name = typeof user === 'string' ? user : user?.name
    return name === undefined ? [] : subjectOfUser(name)
  })
  // Kubernetes adds the groups with this prefix to whole classes of users, so they say nothing about this one.
  const groups = givenGroups(request).flatMap((name): Subject[] =>
    name.startsWith('system:') ? [] : [{ type: 'group', name }],
  )
  const isPerson = !users.some(({ type }) => type === 'account')
  const place: Subject[] = isPerson ? [{ type: 'namespace', namespace: request.namespace }] : []
  return [...place, ...users, ...groups]
}

function subjectOfUser(name: string): Subject {
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', name }
}

const givenGroups = (request: ApiRequest): string[] =>
  [request.user, request.actingAs, request].flatMap(owner =>
    typeof owner === 'object' && Array.isArray(owner?.groups) ? owner.groups.map(String) : [],
  )

/** All groups of the users of a question, also those that Kubernetes adds. */
export function listSubjectGroups(subjects: readonly Subject[], request: Request | undefined): string[] {
  const implied = subjects.flatMap(({ type, namespace = '', name = '' }) => {
    if (type === 'account') return impliedGroups(userOfAccount(namespace, name))
    return type === 'user' ? impliedGroups(name) : []
  })
  return [...implied, ...(request && 'verb' in request ? givenGroups(request) : [])]
}

/** A subject as an object declares it. If a question names it, it is a match. */
export interface DeclaredSubject {
  type: Subject['type']
  /** "" if the files do not say. */
  namespace: string
  name: string
  /** It is a subject of a binding. */
  isBound?: boolean
  /** A ClusterServiceVersion grants it permissions, in whichever namespace OLM installs the operator. */
  isOfBundle?: boolean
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
export function readDeclaredSubjects(object: KubernetesObject): DeclaredSubject[] {
  const { name } = readObjectName(object)
  const namespace = readObjectName(object).namespace
  if (isBindingObject(object))
    return createReader(object.root, [])
      .structs('subjects')
      .map(subject => ({ ...readBindingSubject(subject, namespace), isBound: true }))
  if (object.kind === 'ServiceAccount') return [{ type: 'account', namespace, name }]
  if (object.kind === 'Service')
    return [{ type: 'pods', namespace, name, selector: readSpec(object).textMap('selector') }]
  const ofOperator = accountsOfOperator(object).map(
    (account): DeclaredSubject => ({ type: 'account', namespace: '', name: account, isOfBundle: true }),
  )
  const ofWorkloads = getClusterPart(object).workloads.flatMap((workload): DeclaredSubject[] => {
    const pods: DeclaredSubject = { type: 'pods', kind: workload.kind, labels: workload.labels, namespace, name }
    const account = readPodTexts(workload).serviceAccountName
    // Every namespace has the account "default", so without a namespace it is not a particular one.
    return account === 'default' && namespace === '' ? [pods] : [pods, { type: 'account', namespace, name: account }]
  })
  return [...ofOperator, ...ofWorkloads]
}

function readBindingSubject(subject: StructReader, namespace: string): DeclaredSubject {
  const [kind, name] = [subject.text('kind'), subject.text('name')]
  if (kind === 'ServiceAccount') return { type: 'account', namespace: subject.text('namespace') || namespace, name }
  if (kind === 'Group') return { type: 'group', namespace: '', name }
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', namespace: '', name }
}

export const listDeclaredSubjects = memoizeByObject((target: Target): DeclaredSubject[] =>
  appliedObjects(target).flatMap(object => object.memo(readDeclaredSubjects)),
)

const subjectsByName = memoizeByObject((target: Target) =>
  groupBy(listDeclaredSubjects(target), ({ type, name }) => `${type} ${name}`),
)

/** Controllers add one or two parts to the names of pods. */
export const listPossibleNames = ({ type, name }: Subject): string[] =>
  name === undefined
    ? []
    : [name, ...(type === 'pods' ? [-1, -2].map(end => name.split('-').slice(0, end).join('-')) : [])].filter(Boolean)

/** What a target declares with the name or the labels of a subject, in any namespace. */
export function findMatchesInAnyNamespace(subject: Subject, target: Target): readonly DeclaredSubject[] {
  const { type, name } = subject
  if (name !== undefined) {
    const [same = [], ...shorter] = listPossibleNames(subject).map(
      name => subjectsByName(target).get(`${type} ${name}`) ?? [],
    )
    return same.length > 0
      ? same
      : shorter.flat().filter(({ kind, ...declared }) => kind && isPodNameOf(name, { kind, ...declared }))
  }
  const labels = Object.entries(subject.labels ?? {})
  return labels.length === 0
    ? []
    : listDeclaredSubjects(target).filter(declared =>
        labels.every(([key, value]) => declared.labels?.get(key) === value),
      )
}

/** Those of them that can be in its namespace. */
export const findMatches = (subject: Subject, target: Target): DeclaredSubject[] =>
  findMatchesInAnyNamespace(subject, target).filter(
    ({ namespace }) => !subject.namespace || namespace === '' || namespace === subject.namespace,
  )

/** These exist whatever is applied. */
const BUILT_IN = ['default', 'kube-system']

const namespacesOf = memoizeByObject(
  (target: Target) => new Set(listDeclaredSubjects(target).map(({ namespace }) => namespace)),
)

/** The targets that contain a subject. If none has a workload or account, those that have others in its namespace. */
export function targetsContaining(subject: Subject, targets: readonly Target[]): Target[] {
  const named = targets.filter(target => findMatches(subject, target).length > 0)
  const { namespace } = subject
  if (named.length > 0 || !namespace || BUILT_IN.includes(namespace)) return named
  return targets.filter(target => namespacesOf(target).has(namespace))
}

const alreadyRead = new WeakSet<Target>()

/** Reads what the choice and the clusters need of each object, with pauses. The functions that use it cannot pause. */
export function* preloadObjects(targets: readonly Target[]): Task<void> {
  for (const target of targets.filter(candidate => !alreadyRead.has(candidate))) {
    for (const [i, { object }] of target.resources.entries()) {
      getClusterPart(object)
      object.memo(readDeclaredSubjects)
      if (i % 20 === 0) yield
    }
    alreadyRead.add(target)
  }
}
