import type { Participant } from '../../analyzers/reads.ts'
import { toPodsParticipant } from '../../analyzers/reads.ts'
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
export function listParticipants(request: Request): Participant[] {
  if ('from' in request) return [request.to, request.from].flatMap(end => ('ip' in end ? [] : [toPodsParticipant(end)]))
  if ('volume' in request) return [{ type: 'pods', namespace: request.pod.namespace, name: request.pod.name }]
  if (!('verb' in request)) return []
  const users = [request.user, request.actingAs].flatMap(user => {
    const name = typeof user === 'string' ? user : user?.name
    return name === undefined ? [] : participantOfUser(name)
  })
  // Kubernetes adds the groups with this prefix to whole classes of users, so they say nothing about this one.
  const groups = givenGroups(request).flatMap((name): Participant[] =>
    name.startsWith('system:') ? [] : [{ type: 'group', name }],
  )
  const isPerson = !users.some(({ type }) => type === 'account')
  const place: Participant[] = isPerson ? [{ type: 'namespace', namespace: request.namespace }] : []
  return [...place, ...users, ...groups]
}

function participantOfUser(name: string): Participant {
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', name }
}

const givenGroups = (request: ApiRequest): string[] =>
  [request.user, request.actingAs, request].flatMap(owner =>
    typeof owner === 'object' && Array.isArray(owner?.groups) ? owner.groups.map(String) : [],
  )

/** All groups of the users of a question, also those that Kubernetes adds. */
export function listParticipantGroups(participants: readonly Participant[], request: Request | undefined): string[] {
  const implied = participants.flatMap(({ type, namespace = '', name = '' }) => {
    if (type === 'account') return impliedGroups(userOfAccount(namespace, name))
    return type === 'user' ? impliedGroups(name) : []
  })
  return [...implied, ...(request && 'verb' in request ? givenGroups(request) : [])]
}

/** A participant as an object declares it. If a question names it, it is a match. */
export interface DeclaredParticipant {
  type: Participant['type']
  /** "" if the files do not say. */
  namespace: string
  name: string
  /** It is a participant of a binding. */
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
 * What a question could name in an object: the participants of a binding, an account, a Service, or a workload and its
 * account.
 */
export function readDeclaredParticipants(object: KubernetesObject): DeclaredParticipant[] {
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
    (account): DeclaredParticipant => ({ type: 'account', namespace: '', name: account, isOfBundle: true }),
  )
  const ofWorkloads = getClusterPart(object).workloads.flatMap((workload): DeclaredParticipant[] => {
    const pods: DeclaredParticipant = { type: 'pods', kind: workload.kind, labels: workload.labels, namespace, name }
    const account = readPodTexts(workload).serviceAccountName
    // Every namespace has the account "default", so without a namespace it is not a particular one.
    return account === 'default' && namespace === '' ? [pods] : [pods, { type: 'account', namespace, name: account }]
  })
  return [...ofOperator, ...ofWorkloads]
}

function readBindingSubject(subject: StructReader, namespace: string): DeclaredParticipant {
  const [kind, name] = [subject.text('kind'), subject.text('name')]
  if (kind === 'ServiceAccount') return { type: 'account', namespace: subject.text('namespace') || namespace, name }
  if (kind === 'Group') return { type: 'group', namespace: '', name }
  const account = parseServiceAccountUser(name)
  return account ? { type: 'account', ...account } : { type: 'user', namespace: '', name }
}

export const listDeclaredParticipants = memoizeByObject((target: Target): DeclaredParticipant[] =>
  appliedObjects(target).flatMap(object => object.memo(readDeclaredParticipants)),
)

const participantsByName = memoizeByObject((target: Target) =>
  groupBy(listDeclaredParticipants(target), ({ type, name }) => `${type} ${name}`),
)

/** Controllers add one or two parts to the names of pods. */
export const listPossibleNames = ({ type, name }: Participant): string[] =>
  name === undefined
    ? []
    : [name, ...(type === 'pods' ? [-1, -2].map(end => name.split('-').slice(0, end).join('-')) : [])].filter(Boolean)

/** What a target declares with the name or the labels of a participant, in any namespace. */
export function findMatchesInAnyNamespace(participant: Participant, target: Target): readonly DeclaredParticipant[] {
  const { type, name } = participant
  if (name !== undefined) {
    const [same = [], ...shorter] = listPossibleNames(participant).map(
      name => participantsByName(target).get(`${type} ${name}`) ?? [],
    )
    return same.length > 0
      ? same
      : shorter.flat().filter(({ kind, ...declared }) => kind && isPodNameOf(name, { kind, ...declared }))
  }
  const labels = Object.entries(participant.labels ?? {})
  return labels.length === 0
    ? []
    : listDeclaredParticipants(target).filter(declared =>
        labels.every(([key, value]) => declared.labels?.get(key) === value),
      )
}

/** Those of them that can be in its namespace. */
export const findMatches = (participant: Participant, target: Target): DeclaredParticipant[] =>
  findMatchesInAnyNamespace(participant, target).filter(
    ({ namespace }) => !participant.namespace || namespace === '' || namespace === participant.namespace,
  )

/** These exist whatever is applied. */
const BUILT_IN = ['default', 'kube-system']

const namespacesOf = memoizeByObject(
  (target: Target) => new Set(listDeclaredParticipants(target).map(({ namespace }) => namespace)),
)

/** The targets that contain a participant. If none has a workload or account, those that have others in its namespace. */
export function targetsContaining(participant: Participant, targets: readonly Target[]): Target[] {
  const named = targets.filter(target => findMatches(participant, target).length > 0)
  const { namespace } = participant
  if (named.length > 0 || !namespace || BUILT_IN.includes(namespace)) return named
  return targets.filter(target => namespacesOf(target).has(namespace))
}

const alreadyRead = new WeakSet<Target>()

/** Reads what the choice and the clusters need of each object, with pauses. The functions that use it cannot pause. */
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
