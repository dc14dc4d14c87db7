/**
 * Answers a question about a snapshot. The scenario is a choice of deployments, and then of the namespace that the files are
 * applied to. Gaps and rejected objects are added to the result.
 */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import { withoutDeployments } from '../../api/answer-notes.ts'
import type { AboutDeployments } from '../../api/deployment.ts'
import type { ConnectionOutcome, ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { groupBy } from '../../base/group-by.ts'
import { once } from '../../base/memoize.ts'
import { completedTask, mapTask, type Task } from '../../base/task.ts'
import { capitalize } from '../../base/wording.ts'
import { canGapHaveKind, type Gap } from '../../cluster/gap.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { admittedPolicies, validatePolicies } from '../choice/admitted.ts'
import { type ClusterCandidate, mergeCandidates } from '../choice/candidate.ts'
import { type ClusterChoice, chooseClusters } from '../choice/clusters.ts'
import { listPolicyKinds } from '../choice/contents.ts'
import { createBindingTest } from '../choice/joiners.ts'
import type { QueryTarget } from '../choice/targets.ts'
import type { Cluster } from '../cluster.ts'
import { readObjectName } from '../kustomize/resource.ts'
import { resolveServerSettings } from '../options.ts'
import type { Snapshot } from '../snapshot.ts'
import { snapshotForDeployment } from '../snapshot.ts'
import { describeDeployments, notesOnUnread } from './about.ts'
import { type Answer, askAcrossCases, type Question } from './across.ts'
import { describeDifference, groupValuesByDeployment, type NamedValue, titleOfDeployment } from './alternatives.ts'
import { WITH_CONDITIONS, withoutConditions } from './conditions.ts'
import { findGapAssumptions } from './gaps.ts'
import type { Assumption, Scenario } from './scenario.ts'
import { findSwitchedOffParts, type Switch } from './switches.ts'
import { createNamespaceScenario, findTargetNamespaces } from './target-namespaces.ts'

export interface SnapshotQuestion<T> extends Question<T> {
  analyzer: Analyzer
  targets: readonly QueryTarget[]
  /** Those that the question names, the most likely one for the files first. */
  namespaces: readonly string[]
  /** Further objects cannot change this answer, as for a request that is granted. */
  isFinal?(value: T): boolean
  /** Absent for a list. With `connectionOf`, it tells which gaps can change the answer. */
  request?: Request
  connectionOf?(value: T): ConnectionOutcome | undefined
  /** A value in one word: "denied". Without it, what is switched off is not tried. */
  wordFor?(value: T): string
  /** For a request that has happened: whether a value agrees with that. Of alternatives, only those that do are asked. */
  isObserved?: ((value: T) => boolean) | undefined
  /** All deployments at once are also asked, even those that exclude each other. */
  isOverview?: boolean
}

export interface SnapshotAnswer<T> extends Answer<T> {
  /** The different values of deployments that are alternatives; empty if they agree, or names cannot tell them apart. */
  byName(): NamedValue<T>[]
  about(): Task<AboutDeployments>
  /** Nothing in the files is about the question, so the value is not a verdict. */
  hasNoDeployment: boolean
  /** All gaps of the clusters that can have a kind which the answer reads. */
  gaps: readonly Gap[]
  /** An object that kube-apiserver rejects, and the answer if it did not. */
  rejected?: { object: KubernetesObject; value: T; isSame?: boolean } | undefined
}

/** What the steps of one answer have in common. */
interface Asking<T> {
  snapshot: Snapshot
  question: SnapshotQuestion<T>
  admittedIn(candidate: ClusterCandidate): ReturnType<typeof admittedPolicies>
  namespacesFor(candidate: ClusterCandidate): string[]
  /** Default: each cluster has the objects that kube-apiserver accepts. */
  ask(asked: readonly ClusterCandidate[], clusterOf?: (candidate: ClusterCandidate) => Cluster): Task<Answer<T>>
}

/**
 * Answers a question from all files. It chooses the clusters that the question is about, asks each, and adds what makes
 * the answer uncertain: alternatives that disagree, conditions of templates, and gaps. The notes are only computed on
 * request, because they need further evaluations.
 */
export function* askSnapshot<T>(
  given: Snapshot,
  question: SnapshotQuestion<T>,
  options: ExplainOptions,
): Task<SnapshotAnswer<T>> {
  const snapshot = snapshotForDeployment(given, options)
  const choice = yield* chooseClusters(snapshot, { ...question, analyzer: question.analyzer.id }, options)
  const asking = createAsking(snapshot, question, options)
  const asked = yield* selectClusters(asking, choice.clusters)
  const answer = yield* asking.ask(asked)
  const shown = asked[answer.cases.findIndex(({ value }) => value === answer.value)] as ClusterCandidate
  const gapsByCluster = findGapAssumptions({ ...choice, clusters: asked }, answer, question)
  const casesWithGaps = answer.cases.map((result, i) => ({
    ...result,
    assumptions: [...result.assumptions, ...(gapsByCluster[i] ?? [])],
  }))
  const byName = once(() => groupValuesByDeployment(snapshot, asked, { ...answer, cases: casesWithGaps }, question))
  // One gap is enough to make the answer "depends". That of the cluster which is shown is preferred.
  const namedGaps = [gapsByCluster[asked.indexOf(shown)] ?? [], ...gapsByCluster].flat().slice(0, 1)
  const unknowns = [...(yield* findTemplateConditions(asking, asked, answer)), ...namedGaps]
  const allGaps = asked.flatMap(({ deployments }) => deployments.flatMap(deployment => deployment.gaps))
  const hasNoVerdict = choice.isEmpty && !question.isFinal?.(answer.value)
  const result = { choice, asked, shown, answer, gapsByCluster, namedGaps, byName }
  return {
    ...answer,
    assumptions: [...answer.assumptions, ...unknowns],
    rejected: yield* findRejected(asking, asked, answer),
    hasNoDeployment: choice.isEmpty,
    gaps: allGaps.filter(gap => canGapHaveKind(gap, listPolicyKinds(question.analyzer.id))),
    byName,
    about: () =>
      hasNoVerdict ? completedTask(describeAbsence(asking, allGaps)) : describeResult(asking, result, options),
  }
}

/** The intermediate results from which the notes of an answer are written. */
interface AskedResult<T> {
  choice: ClusterChoice
  asked: readonly ClusterCandidate[]
  shown: ClusterCandidate
  answer: Answer<T>
  gapsByCluster: readonly Assumption[][]
  namedGaps: readonly Assumption[]
  byName(): NamedValue<T>[]
}

/** No deployment is about the question. An answer to a request names the unread files in its reason, and a list in its notes. */
function describeAbsence<T>({ snapshot, question }: Asking<T>, gaps: readonly Gap[]): AboutDeployments {
  const notes = question.request ? [] : notesOnUnread(snapshot)
  return { ...withoutDeployments(), notes, ...(gaps.some(({ remote }) => remote) && { needsDownload: true }) }
}

/**
 * The lines that accompany a verdict: the deployments that were asked, the assumptions, and what would change the
 * answer.
 */
function* describeResult<T>(
  asking: Asking<T>,
  result: AskedResult<T>,
  options: ExplainOptions,
): Task<AboutDeployments> {
  const { snapshot, question } = asking
  const { choice, asked, shown, answer, gapsByCluster, namedGaps, byName } = result
  const cases = asked.map((candidate, i) => ({
    candidate,
    deciding: question.decidingObjects((answer.cases[i] ?? answer).value),
    namespaces: options.namespace === undefined ? asking.namespacesFor(candidate) : [],
  }))
  const { deployments, ...described } = yield* describeDeployments(snapshot, cases, question.targets)
  const names = [...new Set([...deployments, ...byName().flatMap(value => value.names)])].sort()
  // An answer to a request names the condition of a gap, so the cause is a note. A list names the cause itself.
  const causes = question.request ? namedGaps.flatMap(({ note }) => (note ? capitalize(note) : [])) : []
  const switchNotes = answer.assumptions.length > 0 ? [] : yield* notesOnSwitches(asking, shown, answer)
  const switches = switchNotes.flatMap(({ values }) => values ?? [])
  const notes = [
    ...causes,
    ...switchNotes.map(({ text }) => text),
    ...(yield* notesOnOutranked(asking, choice, answer)),
    ...(choice.isUnreached ? ['No entry point of Flux or Argo CD reaches this'] : []),
  ]
  const needsDownload = gapsByCluster.flat().some(gap => gap.needsDownload)
  return {
    deployments: names,
    ...described,
    notes,
    ...(switches.length > 0 && { switches }),
    ...(needsDownload && { needsDownload }),
  }
}

/**
 * Picks the clusters to ask. If the request has happened, only the alternatives that agree with what was observed are
 * asked.
 */
function* selectClusters<T>(
  { snapshot, question, ask }: Asking<T>,
  clusters: readonly ClusterCandidate[],
): Task<readonly ClusterCandidate[]> {
  if (clusters.length < 2) return clusters
  if (question.isOverview) return [mergeCandidates(snapshot, clusters), ...clusters]
  const { isObserved } = question
  if (!isObserved) return clusters
  const { cases } = yield* ask(clusters)
  const fitting = clusters.filter((_, i) => cases[i]?.values.some(isObserved))
  return fitting.length > 0 ? fitting : clusters
}

/**
 * The notes on deployments that were not asked. A deployment that has lost in the ranking never changes the verdict.
 * But whoever has applied it should know that it answers differently.
 */
function* notesOnOutranked<T>(
  { snapshot, question, ask }: Asking<T>,
  choice: ClusterChoice,
  answer: Answer<T>,
): Task<string[]> {
  const { wordFor, isSame } = question
  if (!wordFor) return []
  const differing: { name: string; word: string }[] = []
  for (const { deployment, cluster } of yield* choice.outranked()) {
    const { value } = yield* ask([cluster])
    const isNew = wordFor(value) !== 'depends' && !answer.values.some(known => isSame(known, value))
    if (isNew) differing.push({ name: titleOfDeployment(snapshot.nameOf(deployment.path)), word: wordFor(value) })
  }
  return Array.from(
    groupBy(differing, ({ word }) => word),
    ([word, same]) =>
      `With ${formatShortList(
        same.map(({ name }) => name),
        unquoted,
      )} instead: ${word}`,
  )
}

/**
 * Binds a question to a function that asks it in a list of alternative clusters. Only policies that kube-apiserver
 * accepts count, and objects without a namespace are tried in each namespace that can matter.
 */
function createAsking<T>(snapshot: Snapshot, question: SnapshotQuestion<T>, options: ExplainOptions): Asking<T> {
  const { deployment } = options
  const server = resolveServerSettings(options)
  const admittedIn = (candidate: ClusterCandidate) => admittedPolicies(candidate.cluster(), question.analyzer, server)
  const givenNamespace = options.namespace ?? (typeof deployment === 'object' ? deployment.namespace : undefined)
  const namespacesFor = (candidate: ClusterCandidate) =>
    givenNamespace === undefined
      ? findTargetNamespaces(candidate, question.targets, question.namespaces)
      : [givenNamespace]
  const ask: Asking<T>['ask'] = function* (asked, clusterOf = candidate => admittedIn(candidate).accepted) {
    for (const candidate of asked) {
      yield
      yield* validatePolicies(candidate.cluster(), question.analyzer, server)
    }
    const scenario: Scenario = {
      isRanked: true,
      cases: asked.map(candidate => ({
        scenario: () => createNamespaceScenario(clusterOf(candidate), namespacesFor(candidate)),
        assume: (otherIndex, deciding) =>
          describeDifference(snapshot, candidate, asked[otherIndex] ?? candidate, deciding()),
      })),
    }
    return yield* askAcrossCases(scenario, question)
  }
  return { snapshot, question, admittedIn, namespacesFor, ask }
}

/** Asks again as if kube-apiserver accepted every policy, to tell whether a rejected one would have mattered. */
function* findRejected<T>(
  { question, admittedIn, ask }: Asking<T>,
  asked: readonly ClusterCandidate[],
  answer: Answer<T>,
) {
  const rejected = asked.flatMap(candidate => admittedIn(candidate).rejected)
  const [first] = rejected
  if (!first) return undefined
  const { value } = yield* ask(asked, candidate => admittedIn(candidate).asIfAccepted)
  if (question.isSame(value, answer.value)) {
    // What makes it invalid can also be why it would not allow the request.
    const { allowed, byPolicies = [] } = question.connectionOf?.(value) ?? {}
    const denying = byPolicies.filter(({ effect }) => allowed === false && effect === 'isolate')
    const isolates = (policy: KubernetesObject) => denying.some(decision => isNameOf(decision.policy, policy))
    const bindsUser = question.isFinal?.(value) ? () => false : createBindingTest({ targets: question.targets })
    const object = rejected.find(policy => isolates(policy) || (question.request && bindsUser(policy)))
    return object && { object, value, isSame: true }
  }
  const deciding = question.decidingObjects(value)
  return {
    object: rejected.find(rejectedObject => deciding.some(same => isSameObject(same, rejectedObject))) ?? first,
    value,
  }
}

function isNameOf(policy: string, object: KubernetesObject): boolean {
  const { name, namespace } = readObjectName(object)
  return policy === name || policy.endsWith(`${namespace}/${name}`)
}

/** Whether the answer depends on the conditions of a template that is not rendered. */
function* findTemplateConditions<T>(
  asking: Asking<T>,
  asked: readonly ClusterCandidate[],
  answer: Answer<T>,
): Task<Assumption[]> {
  const { snapshot, question, admittedIn, ask } = asking
  const restOf = (candidate: ClusterCandidate) => withoutConditions(admittedIn(candidate).accepted, snapshot)
  const rests = asked.flatMap(candidate => restOf(candidate) ?? [])
  // The answer about a mount has its own words for a template.
  if (rests.length === 0 || question.analyzer.id === 'csi-driver') return []
  const { value } = yield* ask(asked, candidate => restOf(candidate)?.cluster ?? admittedIn(candidate).accepted)
  // One condition can add a policy that isolates a pod, and another one the rule that allows the connection.
  const isMixed = ({ branches, changed }: (typeof rests)[number]) =>
    branches > 1 && question.decidingObjects(answer.value).some(({ outer }) => changed.has(outer))
  const canDiffer = question.analyzer.id === 'network-policy' && rests.some(isMixed)
  return canDiffer || !question.isSame(value, answer.value) ? [WITH_CONDITIONS] : []
}

type SwitchNote = { text: string } & Partial<Pick<Switch, 'values'>>

/** What is switched off, and would change the answer. */
function* notesOnSwitches<T>(
  { snapshot, question, ask }: Asking<T>,
  shown: ClusterCandidate,
  answer: Answer<T>,
): Task<SwitchNote[]> {
  const { wordFor, analyzer } = question
  if (!wordFor || question.isFinal?.(answer.value)) return []
  const { switches, together, untried } = yield* findSwitchedOffParts(snapshot, shown, listPolicyKinds(analyzer.id))
  const noteOn = function* ({ title, candidate, values }: Switch): Task<SwitchNote[]> {
    const { value } = yield* ask([candidate])
    const isOther = !question.isSame(value, answer.value) && wordFor(value) !== 'depends'
    return isOther ? [{ text: `With ${title}: ${wordFor(value)}`, ...(values && { values }) }] : []
  }
  const alone = (yield* mapTask(switches, noteOn)).flat()
  const notes = alone.length === 0 && together ? yield* noteOn(together) : alone
  return untried > 0 ? [...notes, { text: `Not tried: ${untried} more of the files that are switched off` }] : notes
}
