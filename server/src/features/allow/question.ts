/** The cluster in which requests are allowed. If targets are alternatives, an edit is for one of them. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { type Denial, objectsOfEdit } from '../../analyzers/candidate-edit.ts'
import { analyzerById } from '../../analyzers/index.ts'
import type { Participant } from '../../analyzers/reads.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { completedTask, flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { isOlderVersion, parseVersionedPath } from '../../base/versioned-path.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { findSourcePaths } from '../../workspace/answers/alternatives.ts'
import { prepareQuery, selectClusters } from '../../workspace/answers/ask.ts'
import type { SnapshotQuery } from '../../workspace/answers/context.ts'
import { listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import { findDisabledParts, type Toggle } from '../../workspace/answers/toggles.ts'
import type { Cluster } from '../../workspace/cluster.ts'
import { policyObjects } from '../../workspace/cluster.ts'
import { toResource } from '../../workspace/kustomize/resource.ts'
import { resolveServerSettings } from '../../workspace/options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import type { Target } from '../../workspace/target.ts'
import { type ChosenCluster, joinTargets } from '../../workspace/target-selection/chosen-cluster.ts'
import { joinGroup } from '../../workspace/target-selection/clusters.ts'
import { listPolicyKinds } from '../../workspace/target-selection/contents.ts'
import { listParticipants } from '../../workspace/target-selection/participants.ts'
import { bindsAccount, hasParticipant, mayHaveParticipant } from '../../workspace/target-selection/query.ts'
import { findAnsweringAnalyzers } from '../query/answers.ts'

/** Requests about the same subjects in the same namespaces. They are asked in the same cluster. */
export interface Question {
  requests: readonly [Request, ...Request[]]
  /** Absent if nothing denies them. */
  copy?: Copy | undefined
}

/** One of the clusters that deny a question. Each edit makes new targets, so it is known by their paths. */
export interface Copy {
  /** That of the target with the object at fault. */
  name: string
  paths: ReadonlySet<string>
  /** A binding in it names the account. */
  bindsAccount: boolean
  /** It was left out, and only counts because the chosen clusters allow what was denied. */
  isFallback?: boolean
  /** It has a role, binding or policy that can be repaired, and does not need new objects. */
  hasObjectAtFault: boolean
  /** What has to be enabled before anything denies: "networkPolicy.enabled=true". */
  toggleTitle?: string
}

export function groupIntoQuestions(requests: readonly Request[]): Question[] {
  const keyOf = (request: Request) =>
    JSON.stringify([findAnsweringAnalyzers(request), listParticipants(request), listRequestNamespaces(request)])
  return [...groupBy(requests, keyOf).values()].flatMap(([first, ...rest]) =>
    first ? { requests: [first, ...rest] } : [],
  )
}

export const findQuestionAnalyzer = ({ requests }: Question): Analyzer =>
  analyzerById(findAnsweringAnalyzers(requests[0]).at(-1) ?? 'rbac')

export interface AskedCluster {
  candidate: ChosenCluster
  /** The one that objects without a namespace are applied to. */
  namespace: string
  /** The targets that the user has named. */
  selected: readonly Target[]
  /** False if the files have nothing about the requests, or lack their account. New objects are then only printed. */
  hasPlace: boolean
  /** Other clusters have the same account or ends. */
  hasAlternatives: boolean
  /** Whether there are such clusters, and all of them deny the question too. */
  areAllAlternativesDenied(): boolean
  /** What denies the first request of the question that is denied. */
  findDenial(): Denial | undefined
  /** The policies, roles and bindings that kube-apiserver rejects. */
  listRejected(): readonly KubernetesObject[]
}

/** A question as `explain` asks it, but the answer of a cluster is its denial. */
function createDenialQuery(question: Question, options: ExplainOptions): SnapshotQuery<Denial | undefined> {
  const [request] = question.requests
  return {
    analyzer: findQuestionAnalyzer(question),
    request,
    participants: listParticipants(request),
    namespaces: listRequestNamespaces(request),
    ask: cluster => completedTask(askForDenial(cluster, question, options)),
    isSame: (a, b) => a?.key === b?.key,
    weightOf: denial => Number(denial !== undefined),
    decidingObjects: denial => (denial ? listBlamedObjects(denial) : []),
    wordFor: denial => (denial ? 'denied' : 'allowed'),
    isObserved: 'wasDenied' in request && request.wasDenied ? denial => denial !== undefined : undefined,
  }
}

const listBlamedObjects = ({ candidateEdits }: Denial) =>
  candidateEdits.flatMap(({ edits }) => edits.flatMap(objectsOfEdit))

const askForDenial = (
  cluster: Cluster,
  question: Question,
  options: ExplainOptions,
  snapshot?: Snapshot,
): Denial | undefined =>
  findQuestionAnalyzer(question).questions.denial?.(
    cluster.memo(policyObjects),
    {
      ...resolveServerSettings(options),
      cluster: cluster.manifests,
      listDefinitions: snapshot && (() => snapshot.written().manifests.definitions),
    },
    question.requests,
  )

/** Chooses the clusters of a question. `toAsked` adds what an edit needs to know about one, in its most likely namespace. */
function* prepareQuestion(snapshot: Snapshot, question: Question, options: ExplainOptions) {
  const query = createDenialQuery(question, options)
  const { selection, context } = yield* prepareQuery(snapshot, query, options)
  const toAsked = (
    candidate: ChosenCluster,
    namespace = context.namespacesFor(candidate)[0] as string,
  ): AskedCluster => ({
    candidate,
    namespace,
    selected: selection.selected,
    hasAlternatives: selection.clusters.length > 1,
    areAllAlternativesDenied: () =>
      selection.clusters.length > 1 && selection.clusters.every(cluster => toAsked(cluster).findDenial()),
    hasPlace:
      !selection.isEmpty &&
      query.participants.every(participant => participant.type !== 'account' || isAccountOf(candidate, participant)),
    findDenial: () =>
      askForDenial(context.admittedIn(candidate).accepted.appliedTo(namespace), question, options, snapshot),
    listRejected: () => context.admittedIn(candidate).rejected,
  })
  return { selection, context, toAsked }
}

/** Every namespace has the account "default". */
const isAccountOf = ({ targets }: ChosenCluster, account: Participant): boolean =>
  account.name === 'default' ||
  targets.some(target => hasParticipant(target, account) || mayHaveParticipant(target, account))

/** The cluster of the question's copy. `printed` are further documents that count as applied. */
export function* findAskedCluster(
  { snapshot, printed }: { snapshot: Snapshot; printed: readonly string[] },
  question: Question,
  options: ExplainOptions,
): Task<AskedCluster> {
  const { copy } = question
  const { selection, toAsked } = yield* prepareQuestion(snapshot, question, options)
  const clusters = copy?.isFallback ? [...(yield* selection.fallbacks()), ...selection.clusters] : selection.clusters
  const overlap = ({ targets }: ChosenCluster) => targets.filter(({ path }) => copy?.paths.has(path)).length
  const chosen = clusters.reduce((best, next) => (overlap(next) > overlap(best) ? next : best))
  const toggles = copy?.toggleTitle === undefined ? [] : yield* togglesIn(chosen, question, snapshot)
  const { targets, parts } = toggles.find(({ title }) => title === copy?.toggleTitle)?.cluster ?? chosen
  const applied = printed.length > 0 ? [targetOfDocuments(printed)] : []
  const { namespace, hasPlace } = toAsked(chosen)
  return { ...toAsked(joinTargets(snapshot, [...targets, ...applied], parts), namespace), hasPlace }
}

function targetOfDocuments(documents: readonly string[]): Target {
  const objects = fileOfText({ uri: '', text: documents.join('---\n') }).objects()
  return { source: 'output', path: '', files: new Set(), resources: objects.map(toResource), gaps: [], assumptions: [] }
}

function* togglesIn(cluster: ChosenCluster, question: Question, snapshot: Snapshot): Task<Toggle[]> {
  return (yield* findDisabledParts(snapshot, cluster, listPolicyKinds(findQuestionAnalyzer(question).id))).toggles
}

/** The clusters that deny a question, the most likely one first. */
export function* findDenyingCopies(snapshot: Snapshot, question: Question, options: ExplainOptions): Task<Copy[]> {
  const { selection, context, toAsked } = yield* prepareQuestion(snapshot, question, options)
  const denying = yield* flatMapTask(yield* selectClusters(context, selection), cluster => {
    const isFallback = !selection.clusters.includes(cluster)
    return toDenyingCopy(toAsked(cluster), snapshot, question).map(copy => ({ ...copy, isFallback }))
  })
  if (denying.length > 0 || findQuestionAnalyzer(question).id !== 'network-policy') return rankCopies(denying)

  // Whoever asks for an edit was denied, so a policy that the files disable is on in their cluster.
  const enabled = yield* mapTask(selection.clusters, function* (chosen) {
    const { namespace } = toAsked(chosen)
    const copies = (yield* togglesIn(chosen, question, snapshot)).flatMap(({ title, cluster }) =>
      toDenyingCopy(toAsked(cluster, namespace), snapshot, question).map(copy => ({ ...copy, toggleTitle: title })),
    )
    return copies.slice(0, 1)
  })
  return rankCopies(enabled.flat())
}

/** Returns none if the cluster allows the question. */
function toDenyingCopy({ candidate, findDenial }: AskedCluster, { nameOf }: Snapshot, question: Question): Copy[] {
  const denial = findDenial()
  if (!denial) return []
  const paths = candidate.targets.map(({ path }) => path)
  const home = findSourcePaths(listBlamedObjects(denial), candidate).find(path => paths.includes(path))
  const isBound = (participant: Participant) => candidate.targets.some(target => bindsAccount(target, participant))
  return [
    {
      name: nameOf(home ?? paths[0] ?? ''),
      paths: new Set(paths),
      hasObjectAtFault: denial.candidateEdits.some(({ edits }) => edits.some(edit => 'object' in edit)),
      bindsAccount: listParticipants(question.requests[0]).some(isBound),
    },
  ]
}

/**
 * Sorts the copies of a target, the most likely one first. Past releases, examples and tests usually lie deeper
 * than what they are copies of. Of numbered copies, the highest comes first.
 */
function rankCopies(copies: readonly Copy[]): Copy[] {
  const depthOf = ({ name }: Copy) => name.split('/').length
  const stemOf = ({ name }: Copy) => name.replace(/\d+/g, '')
  const versions = copies.flatMap(({ name }) => parseVersionedPath(name) ?? [])
  const isOutdated = ({ name }: Copy) => {
    const path = parseVersionedPath(name)
    return (
      path !== undefined &&
      versions.some(alternative => alternative.literals[0] === path.literals[0] && isOlderVersion(path, alternative))
    )
  }
  return distinctBy(copies, ({ name }) => name).sort(
    (a, b) =>
      Number(b.bindsAccount) - Number(a.bindsAccount) ||
      Number(b.hasObjectAtFault) - Number(a.hasObjectAtFault) ||
      Number(isOutdated(a)) - Number(isOutdated(b)) ||
      depthOf(a) - depthOf(b) ||
      stemOf(a).length - stemOf(b).length ||
      (stemOf(a) === stemOf(b) ? b.name.localeCompare(a.name, 'en', { numeric: true }) : 0),
  )
}

/** The names of the targets that deny a question although they are not its copy: alternatives, and what has lost to them. */
export function* findOtherDenyingTargets(
  snapshot: Snapshot,
  question: Question,
  options: ExplainOptions,
): Task<string[]> {
  const { selection, toAsked } = yield* prepareQuestion(snapshot, question, options)
  const copies = selection.clusters
    .slice(0, 1)
    .flatMap(selection.leftOut)
    .filter(({ isCopy }) => isCopy)
  const groups = selection.selected.length > 0 ? [] : yield* mapTask(copies, ({ group }) => group())
  const clusters = [...selection.clusters, ...groups.map(group => joinGroup(snapshot, group))]
  return yield* flatMapTask(clusters, cluster =>
    toDenyingCopy(toAsked(cluster), snapshot, question).map(({ name }) => name),
  )
}
