/** The cluster in which requests are allowed. If deployments are alternatives, an edit is for one of them. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { analyzerById } from '../../analyzers/index.ts'
import type { Subject } from '../../analyzers/reads.ts'
import { type Obstacle, objectsOfEdit } from '../../analyzers/remedy.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { flatMapTask, mapTask, type Task } from '../../base/task.ts'
import { isBuildError } from '../../cluster/gap.ts'
import { findSourcePaths } from '../../workspace/answers/alternatives.ts'
import { findSwitchedOffParts, type Switch } from '../../workspace/answers/switches.ts'
import { findTargetNamespaces, listRequestNamespaces } from '../../workspace/answers/target-namespaces.ts'
import { admittedPolicies } from '../../workspace/choice/admitted.ts'
import { type ChosenCluster, joinDeployments } from '../../workspace/choice/chosen-cluster.ts'
import { chooseClusters, joinGroup } from '../../workspace/choice/clusters.ts'
import { listPolicyKinds } from '../../workspace/choice/contents.ts'
import { bindsAccount, hasSubject, mayHaveSubject } from '../../workspace/choice/query.ts'
import { listSubjects } from '../../workspace/choice/subjects.ts'
import { policyObjects } from '../../workspace/cluster.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { toResource } from '../../workspace/kustomize/resource.ts'
import { resolveServerSettings } from '../../workspace/options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { fileOfText } from '../../workspace/source-file.ts'
import { findAnsweringAnalyzers } from '../query/answers.ts'

/** Requests about the same subjects in the same namespaces. They are asked in the same cluster. */
export interface Question {
  requests: readonly [Request, ...Request[]]
  /** Absent if nothing denies them. */
  copy?: Copy | undefined
}

/** One of the clusters that deny a question. Each edit makes new deployments, so it is known by their paths. */
export interface Copy {
  /** That of the deployment with the object at fault. */
  name: string
  paths: ReadonlySet<string>
  /** A binding in it names the account. */
  bindsAccount: boolean
  /** It was left out, and only counts because the chosen clusters allow what was denied. */
  isFallback?: boolean
  /** It has a role, binding or policy that can be repaired, and does not need new objects. */
  hasObjectAtFault: boolean
  /** What has to be switched on before anything denies: "networkPolicy.enabled=true". */
  switchTitle?: string
}

export function groupIntoQuestions(requests: readonly Request[]): Question[] {
  const keyOf = (request: Request) =>
    JSON.stringify([findAnsweringAnalyzers(request), listSubjects(request), listRequestNamespaces(request)])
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
  /** The deployments that the user has named. */
  selected: readonly Deployment[]
  /** False if the files have nothing about the requests, or lack their account. New objects are then only printed. */
  hasPlace: boolean
  /** Other clusters have the same account or ends. */
  hasAlternatives: boolean
}

/** The clusters that `explain` would ask about the first request, each with what an edit needs to know about it. */
function* listClusters(snapshot: Snapshot, question: Question, options: ExplainOptions) {
  const [request] = question.requests
  const subjects = listSubjects(request)
  const givenNamespace =
    options.namespace ?? (typeof options.deployment === 'object' ? options.deployment.namespace : undefined)
  const choice = yield* chooseClusters(
    snapshot,
    { analyzer: findQuestionAnalyzer(question).id, subjects, request },
    options,
  )
  const toAsked = (candidate: ChosenCluster): AskedCluster => ({
    candidate,
    namespace:
      givenNamespace ?? (findTargetNamespaces(candidate, subjects, listRequestNamespaces(request))[0] as string),
    selected: choice.selected,
    hasAlternatives: choice.clusters.length > 1,
    hasPlace:
      !choice.isEmpty && subjects.every(subject => subject.type !== 'account' || isAccountOf(candidate, subject)),
  })
  return { choice, clusters: choice.clusters.map(toAsked), toAsked }
}

/** Every namespace has the account "default". */
const isAccountOf = ({ deployments }: ChosenCluster, account: Subject): boolean =>
  account.name === 'default' ||
  deployments.some(deployment => hasSubject(deployment, account) || mayHaveSubject(deployment, account))

/** The cluster of the question's copy. `printed` are further documents that count as applied. */
export function* findAskedCluster(
  { snapshot, printed }: { snapshot: Snapshot; printed: readonly string[] },
  question: Question,
  options: ExplainOptions,
): Task<AskedCluster> {
  const { copy } = question
  const { choice, clusters: chosen, toAsked } = yield* listClusters(snapshot, question, options)
  const clusters = copy?.isFallback ? [...(yield* choice.fallbacks()).map(toAsked), ...chosen] : chosen
  const overlap = ({ candidate }: AskedCluster) =>
    candidate.deployments.filter(({ path }) => copy?.paths.has(path)).length
  const cluster = clusters.reduce((best, next) => (overlap(next) > overlap(best) ? next : best))
  const switches = copy?.switchTitle === undefined ? [] : yield* switchesIn(cluster, question, snapshot)
  const { deployments, parts } = switches.find(({ title }) => title === copy?.switchTitle)?.cluster ?? cluster.candidate
  const applied = printed.length > 0 ? [deploymentOfDocuments(printed)] : []
  return { ...cluster, candidate: joinDeployments(snapshot, [...deployments, ...applied], parts) }
}

function deploymentOfDocuments(documents: readonly string[]): Deployment {
  const objects = fileOfText({ uri: '', text: documents.join('---\n') }).objects()
  return { source: 'output', path: '', files: new Set(), resources: objects.map(toResource), gaps: [], assumptions: [] }
}

function* switchesIn({ candidate }: AskedCluster, question: Question, snapshot: Snapshot): Task<Switch[]> {
  return (yield* findSwitchedOffParts(snapshot, candidate, listPolicyKinds(findQuestionAnalyzer(question).id))).switches
}

/** What denies the first request that is denied in a cluster. */
export function findObstacle(cluster: AskedCluster, question: Question, options: ExplainOptions): Obstacle | undefined {
  const analyzer = findQuestionAnalyzer(question)
  const server = resolveServerSettings(options)
  const stored = admittedPolicies(cluster.candidate.read(), analyzer, server).accepted.appliedTo(cluster.namespace)
  return analyzer.questions.obstacle?.(
    stored.memo(policyObjects),
    { ...server, cluster: stored.manifests },
    question.requests,
  )
}

/** The policies that kube-apiserver rejects, and the parts that fail to build. A broken policy denies nothing. */
export function countFaults({ candidate }: AskedCluster, question: Question, options: ExplainOptions): number {
  const { rejected } = admittedPolicies(
    candidate.read(),
    findQuestionAnalyzer(question),
    resolveServerSettings(options),
  )
  return rejected.length + candidate.deployments.flatMap(({ gaps }) => gaps).filter(isBuildError).length
}

/** The clusters that deny a question, the most likely one first. */
export function* findDenyingCopies(snapshot: Snapshot, question: Question, options: ExplainOptions): Task<Copy[]> {
  const { choice, clusters, toAsked } = yield* listClusters(snapshot, question, options)
  const [request] = question.requests
  const copiesIn = (cluster: AskedCluster): Copy[] => {
    const obstacle = findObstacle(cluster, question, options)
    return obstacle ? [copyOf(cluster, obstacle, snapshot, question)] : []
  }
  const denying = yield* flatMapTask(clusters, copiesIn)
  if (denying.length > 0) return rankCopies(denying)
  const fallbacks = 'wasDenied' in request && request.wasDenied ? yield* choice.fallbacks() : []
  const denyingFallbacks = yield* flatMapTask(fallbacks.map(toAsked), copiesIn)
  if (denyingFallbacks.length > 0) return rankCopies(denyingFallbacks.map(copy => ({ ...copy, isFallback: true })))
  if (findQuestionAnalyzer(question).id !== 'network-policy') return []

  // Whoever asks for an edit was denied, so a policy that the files switch off is on in their cluster.
  const switchedOn = yield* mapTask(clusters, function* (cluster) {
    return (yield* switchesIn(cluster, question, snapshot))
      .flatMap(({ title, cluster: candidate }) =>
        copiesIn({ ...cluster, candidate }).map(copy => ({ ...copy, switchTitle: title })),
      )
      .slice(0, 1)
  })
  return rankCopies(switchedOn.flat())
}

function copyOf(
  { candidate }: AskedCluster,
  { remedies }: Obstacle,
  { nameOf }: Snapshot,
  { requests }: Question,
): Copy {
  const paths = candidate.deployments.map(({ path }) => path)
  const blamed = remedies.flatMap(({ edits }) => edits.flatMap(objectsOfEdit))
  const home = findSourcePaths(blamed, candidate).find(path => paths.includes(path)) ?? paths[0] ?? ''
  const hasObjectAtFault = remedies.some(({ edits }) => edits.some(edit => 'object' in edit))
  const isBound = (subject: Subject) => candidate.deployments.some(deployment => bindsAccount(deployment, subject))
  return {
    name: nameOf(home),
    paths: new Set(paths),
    hasObjectAtFault,
    bindsAccount: listSubjects(requests[0]).some(isBound),
  }
}

/**
 * Sorts the copies of a deployment, the most likely one first. Past releases, examples and tests usually lie deeper
 * than what they are copies of.
 */
function rankCopies(copies: readonly Copy[]): Copy[] {
  const depthOf = ({ name }: Copy) => name.split('/').length
  return distinctBy(copies, ({ name }) => name).sort(
    (a, b) =>
      Number(b.bindsAccount) - Number(a.bindsAccount) ||
      Number(b.hasObjectAtFault) - Number(a.hasObjectAtFault) ||
      depthOf(a) - depthOf(b) ||
      a.name.length - b.name.length,
  )
}

/** The names of the deployments that deny a question although they are not its copy: alternatives, and what has lost to them. */
export function* findOtherDenyingDeployments(
  snapshot: Snapshot,
  question: Question,
  options: ExplainOptions,
): Task<string[]> {
  const { choice, clusters, toAsked } = yield* listClusters(snapshot, question, options)
  const copies = choice.clusters
    .slice(0, 1)
    .flatMap(choice.leftOut)
    .filter(({ isCopy }) => isCopy)
  const groups = choice.selected.length > 0 ? [] : yield* mapTask(copies, ({ group }) => group())
  const leftOut = groups.map(group => toAsked(joinGroup(snapshot, group)))
  return yield* flatMapTask([...clusters, ...leftOut], cluster => {
    const obstacle = findObstacle(cluster, question, options)
    return obstacle ? [copyOf(cluster, obstacle, snapshot, question).name] : []
  })
}
