/**
 * Finds the names in an expectation's request that neither the files nor Kubernetes have. A request with a typo is
 * usually denied, so "=> denied" would pass without testing anything.
 */

import type { Participant } from '../../../analyzers/contract/reads.ts'
import type { ApiRequest, Request } from '../../../api/request.ts'
import type { Task } from '../../../base/task.ts'
import { canDownloadName, type Gap } from '../../../cluster/gap.ts'
import { impliedGroups, isImpliedGroup, userOfAccount } from '../../../kubernetes/identities.ts'
import { findNearestBy, findNearestWord } from '../../../kubernetes/nearest.ts'
import { findSimilarlyNamed } from '../../../kubernetes/similar-name.ts'
import { findWellKnownGroup, findWellKnownUser } from '../../../kubernetes/well-known.ts'
import { ANY_POD } from '../../../request/line/connection.ts'
import { isWellKnownName } from '../../../request/line/well-known-ends.ts'
import { ANY_NAMESPACE, OTHER, toApiRequest, toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import { DEFAULT_USER } from '../../../request/model/user.ts'
import { findGapsWithParticipant } from '../../../workspace/answers/relevant-gaps.ts'
import type { Condition } from '../../../workspace/answers/rows.ts'
import { describeUnreadSources } from '../../../workspace/answers/unread-sources.ts'
import { listDeclaredParticipants } from '../../../workspace/snapshot/declared-participants.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { selectTargets } from '../../../workspace/target-selection/clusters.ts'
import { findMatches, listParticipants } from '../../../workspace/target-selection/participants.ts'
import { hasParticipant } from '../../../workspace/target-selection/query.ts'
import { readObjectName } from '../../../workspace/targets/resource.ts'
import { appliedObjects, type Target } from '../../../workspace/targets/target.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type AnswerOptions, findAnsweringAnalyzers } from '../answers.ts'
import {
  BUILT_IN_NAMESPACES,
  type Label,
  listKnownLabels,
  listKnownNamespaceLabels,
  listKnownNamespaces,
} from '../known-names.ts'
import { adviseOnGaps } from '../missing-sources.ts'

export interface UnknownName {
  /** "service account shop/wbe" */
  title: string
  /** The known name that was probably meant. */
  suggestion?: string | undefined
  /** How to write the request if the name is unknown on purpose: "--as other". */
  deliberateForm?: string | undefined
  /** A name of the request that can also be a host. */
  possibleHost?: string | undefined
  /** Set if it may be in something that was not read. */
  gapCondition?: Condition | undefined
}

/** Where the names of one request are looked up. */
export interface NameScope {
  snapshot: Snapshot
  /** The targets in the rows of the answer. They must have the accounts and workloads. */
  rowTargets: readonly Target[]
  /** These and all other built targets. A test can be about the namespace or the resources of another application. */
  targets: readonly Target[]
  namespaces: readonly string[]
  /** Says how to provide sources that were not read. */
  adviseOn(gaps: readonly Gap[]): string
}

export function* findNameScope(request: Request, snapshot: Snapshot, options: AnswerOptions): Task<NameScope> {
  const participants = listParticipants(request)
  const analyzer = findAnsweringAnalyzers(request).at(-1)
  const { clusters } = yield* selectTargets(snapshot, { analyzer, request, participants }, options)
  const rowTargets = [...new Set(clusters.flatMap(cluster => cluster.targets))]
  const targets = [...new Set([...rowTargets, ...(yield* snapshot.targets()).built])]
  // Objects without a namespace are applied to that of the account or workload that the request finds in them.
  const foundParticipants = participants.filter(
    participant => participant.name && rowTargets.some(target => findMatches(participant, target).length > 0),
  )
  const namespaces = [
    ...[options, ...foundParticipants].flatMap(({ namespace }) => namespace ?? []),
    ...targets.flatMap(listKnownNamespaces),
    ...BUILT_IN_NAMESPACES,
  ]
  return {
    snapshot,
    rowTargets,
    targets,
    namespaces,
    adviseOn: gaps => adviseOnGaps(gaps, rowTargets, options.hasDownloadCommand),
  }
}

export function findUnknownNamespace(
  namespace: string | undefined,
  { namespaces }: NameScope,
): UnknownName | undefined {
  if (!namespace || [ANY_NAMESPACE, OTHER, ...namespaces].includes(namespace)) return undefined
  return { title: `namespace ${namespace}`, suggestion: findNearestWord(namespace, namespaces) }
}

/** Checks the user that RBAC evaluates, and its groups. A user who is given with a group needs no binding of its own. */
export function findUnknownSubject(request: ApiRequest, scope: NameScope): UnknownName | undefined {
  const attributes = toAuthorizationAttributes(request)
  const { user, groups } = attributes
  if (user === undefined || (user === DEFAULT_USER && groups.length === 1)) return undefined
  const givenGroups = groups.filter(group => !impliedGroups(user).includes(group))
  const [unknownGroup] = givenGroups.flatMap(group => findUnknownGroup(group, scope) ?? [])
  const account = listParticipants({ ...request, ...toApiRequest(attributes), actingAs: undefined }).find(
    ({ type }) => type === 'account',
  )
  if (account) return findUnknownAccount(account, scope) ?? unknownGroup
  return givenGroups.length > 0 ? unknownGroup : findUnknownUser(user, request, scope)
}

function findUnknownAccount(account: Participant, scope: NameScope): UnknownName | undefined {
  const { namespace = '', name = '' } = account
  if (findWellKnownUser(userOfAccount(namespace, name))) return undefined
  // Every namespace has the account "default".
  if (name === 'default' || [namespace, name].includes(OTHER)) return findUnknownNamespace(namespace, scope)
  const unknownAccount = findUnknownParticipant('service account', account, scope)
  return unknownAccount && { ...unknownAccount, deliberateForm: `--as ${formatName({ namespace, name: OTHER })}` }
}

function findUnknownUser(user: string, request: ApiRequest, scope: NameScope): UnknownName | undefined {
  const users = listDeclared('user', scope.targets).map(({ name }) => name)
  const isBuiltIn = findWellKnownUser(user) !== undefined || impliedGroups(user).length > 1
  if (user === OTHER || isBuiltIn || users.includes(user)) return undefined
  // "shop:web" and "wbe" are users, although an account was meant.
  const account = findSimilarlyNamed({ name: user.split(/[:/]/).at(-1) ?? '' }, listDeclared('account', scope.targets))
  const suggestion =
    findNearestWord(user, users) ??
    users.find(name => name.split('@')[0] === user) ??
    (account && userOfAccount(account.namespace || request.namespace || 'default', account.name))
  return { title: `user ${user}`, suggestion, deliberateForm: `--as ${OTHER}` }
}

const NAMESPACE_GROUP = 'system:serviceaccounts:'

function findUnknownGroup(group: string, scope: NameScope): UnknownName | undefined {
  const groups = listDeclared('group', scope.targets).map(({ name }) => name)
  if (group === OTHER || findWellKnownGroup(group) || groups.includes(group)) return undefined
  if (group.startsWith(NAMESPACE_GROUP)) return findUnknownNamespace(group.slice(NAMESPACE_GROUP.length), scope)
  if (isImpliedGroup(group)) return undefined
  return { title: `group ${group}`, suggestion: findNearestWord(group, groups), deliberateForm: `--as-group ${OTHER}` }
}

/** Checks one end of a connection, or the pod of a mount. `labeledPods` is what Explain Match suggests for its name. */
export function findUnknownPods(
  pods: Participant,
  scope: NameScope,
  labeledPods: string | undefined,
): UnknownName | undefined {
  const { namespace, name } = pods
  if (name === undefined || name === ANY_POD || name === OTHER)
    return findUnknownNamespaceLabel(pods, scope) ?? findUnknownLabels(pods, scope)
  const unknownWorkload = isWellKnownName(pods)
    ? undefined
    : findUnknownParticipant('workload', pods, scope, labeledPods)
  return unknownWorkload && { ...unknownWorkload, deliberateForm: formatName({ namespace, name: `(app=${OTHER})` }) }
}

/** If neither the namespace nor a label is known, the pods are deployed from elsewhere, which is fine. */
function findUnknownLabels(
  { namespace, hasUnnamedNamespace, labels = {} }: Participant,
  scope: NameScope,
): UnknownName | undefined {
  const knownLabels = scope.targets.flatMap(listKnownLabels)
  const givenLabels = Object.entries(labels).filter(([, value]) => value !== OTHER)
  const newLabels = givenLabels.filter(label => !includesLabel(knownLabels, label))
  const misspelledLabel = findMisspelledLabel(newLabels, knownLabels)
  if (misspelledLabel) return misspelledLabel
  const isFromElsewhere = newLabels.length > 0 && newLabels.length === givenLabels.length
  const unknownNamespace = isFromElsewhere || hasUnnamedNamespace ? undefined : findUnknownNamespace(namespace, scope)
  const labelsText = Object.entries(labels).map(formatLabel).join(',')
  return unknownNamespace && { ...unknownNamespace, deliberateForm: `${OTHER}/(${labelsText || `app=${OTHER}`})` }
}

function findUnknownNamespaceLabel({ namespaceLabels }: Participant, scope: NameScope): UnknownName | undefined {
  if (!namespaceLabels) return undefined
  const knownLabels = scope.targets.flatMap(listKnownNamespaceLabels)
  const givenLabels = Object.entries(namespaceLabels).filter(([, value]) => value !== OTHER)
  const newLabels = givenLabels.filter(label => !includesLabel(knownLabels, label))
  return findMisspelledLabel(newLabels, knownLabels)
}

const includesLabel = (labels: readonly Label[], label: Label): boolean =>
  labels.some(each => formatLabel(each) === formatLabel(label))

function findMisspelledLabel(newLabels: readonly Label[], knownLabels: readonly Label[]): UnknownName | undefined {
  for (const label of newLabels) {
    const similarLabel = findSimilarLabel(label, knownLabels)
    const deliberateForm = formatLabel([label[0], OTHER])
    if (similarLabel)
      return { title: `label ${formatLabel(label)}`, suggestion: formatLabel(similarLabel), deliberateForm }
  }
  return undefined
}

const formatName = ({ namespace, name }: Omit<Participant, 'type'>): string =>
  [namespace, name].filter(Boolean).join('/')

const formatLabel = (label: Label): string => label.join('=')

/** Finds a label with this key and a similar value, or with this value and another key. */
function findSimilarLabel([key, value]: Label, knownLabels: readonly Label[]): Label | undefined {
  const withKey = knownLabels.filter(([knownKey]) => knownKey === key)
  const withValue = knownLabels.filter(([, knownValue]) => knownValue === value)
  return (
    findNearestBy(value, withKey, ([, knownValue]) => knownValue) ??
    findNearestBy(key, withValue, ([knownKey]) => knownKey) ??
    withValue[0]
  )
}

/** Checks that a row of the answer has an account or workload. */
function findUnknownParticipant(
  noun: string,
  participant: Participant,
  scope: NameScope,
  labeledPods?: string,
): UnknownName | undefined {
  const { type, namespace, name = '' } = participant
  if (scope.rowTargets.some(target => hasParticipant(target, participant))) return undefined
  const declarations = listDeclared(type, scope.targets).map(declared => ({
    name: declared.name,
    namespace: declared.namespace || (namespace ?? ''),
  }))
  if (declarations.some(declared => declared.name === name && declared.namespace === namespace))
    return { title: `${noun} ${formatName(participant)} in this target` }
  const similar =
    findSimilarlyNamed({ namespace, name }, declarations) ?? declarations.find(declared => declared.name === name)
  const title = `${noun} ${formatName(participant)}`
  const gapCondition = findGapCondition(participant, scope)
  if (canDownloadName(gapCondition?.gaps ?? [], participant)) return { title, gapCondition }
  if (labeledPods !== undefined) return { title, suggestion: labeledPods }
  return { title, suggestion: similar && formatName(similar), gapCondition }
}

/** Finds an unread source that may have an account or workload, or an object that an unknown change may rename to it. */
function findGapCondition(participant: Participant, { rowTargets, snapshot }: NameScope): Condition | undefined {
  const kinds = participant.type === 'account' ? ['ServiceAccount'] : ['Pod', 'Deployment', 'StatefulSet', 'DaemonSet']
  const gaps = findGapsWithParticipant(rowTargets, kinds, participant)
  const renamedObjects = rowTargets
    .flatMap(appliedObjects)
    .filter(object => kinds.includes(object.kind ?? '') && participant.name?.includes(readObjectName(object).name))
  return describeUnreadSources(gaps.length > 0 ? [] : renamedObjects, gaps, [participant], snapshot)[0]
}

const listDeclared = (type: Participant['type'], targets: readonly Target[]) =>
  targets
    .flatMap(listDeclaredParticipants)
    .filter(declared => declared.type === type && !hasPlaceholder(declared.namespace + declared.name))
