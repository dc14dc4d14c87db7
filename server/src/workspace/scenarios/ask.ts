/**
 * Answers a question about a snapshot. The scenario is a choice of deployments, and then of the namespace that the files are
 * applied to. Gaps and rejected objects are added to the result.
 */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { AboutDeployments } from '../../api/deployment.ts'
import type { ConnectionOutcome, ExplainOptions } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { once } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { capital } from '../../base/wording.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'
import { nameOf } from '../kustomize/resource.ts'
import { versionsOf } from '../options.ts'
import type { Snapshot } from '../snapshot.ts'
import { describeDeployments } from './about.ts'
import { type Answer, across, type Question } from './across.ts'
import { describeDifference, type NamedValue, valuesByName } from './alternatives.ts'
import { WITH_CONDITIONS, withoutConditions } from './conditions.ts'
import { gapsOf, policyKindsOf } from './gaps.ts'
import type { Assumption, Scenario } from './scenario.ts'
import { type Selection, selectionsFor, selectTogether, snapshotFor } from './selections.ts'
import { storedIn } from './stored.ts'
import type { Subject } from './subjects.ts'
import { type Switch, switchesOf } from './switches.ts'
import { namespaceChoice, targetNamespaces } from './target-namespaces.ts'

export interface SnapshotQuestion<T> extends Question<T> {
  analyzer: Analyzer
  subjects: readonly Subject[]
  /** Those that the question names, the most likely one for the files first. */
  namespaces: readonly string[]
  /** Further objects cannot change this answer, as for a request that is granted. */
  isFinal?(value: T): boolean
  /** Absent for a list. With `connectionOf`, it tells which gaps can change the answer. */
  request?: Request
  connectionOf?(value: T): ConnectionOutcome | undefined
  /** A value in one word: "denied". Without it, what is switched off is not tried. */
  wordFor?(value: T): string
  /** All deployments at once are also asked, even those that exclude each other. */
  isOverview?: boolean
}

export interface SnapshotAnswer<T> extends Answer<T> {
  /** The different values of deployments that are alternatives; empty if they agree, or names cannot tell them apart. */
  byName(): NamedValue<T>[]
  about(): Task<AboutDeployments>
  /** An object that kube-apiserver rejects, and the answer if it did not. */
  rejected?: { object: KubernetesObject; value: T; isSame?: boolean } | undefined
}

/** What the steps of one answer have in common. */
interface Asking<T> {
  snapshot: Snapshot
  question: SnapshotQuestion<T>
  storedFor(selection: Selection): ReturnType<typeof storedIn>
  namespacesFor(selection: Selection): string[]
  /** Default: each cluster has the objects that kube-apiserver accepts. */
  ask(asked: readonly Selection[], clusterOf?: (selection: Selection) => Cluster): Task<Answer<T>>
}

export function* askSnapshot<T>(
  given: Snapshot,
  question: SnapshotQuestion<T>,
  options: ExplainOptions,
): Task<SnapshotAnswer<T>> {
  const snapshot = snapshotFor(given, options)
  const alternatives = yield* selectionsFor(snapshot, question.subjects, options)
  const isOverview = question.isOverview && alternatives.length > 1
  const asked = isOverview ? [selectTogether(snapshot, alternatives), ...alternatives] : alternatives
  const asking = createAsking(snapshot, question, options)
  const answer = yield* asking.ask(asked)
  const shown = asked[answer.cases.findIndex(({ value }) => value === answer.value)] as Selection
  const gaps = yield* gapsOf(snapshot, asked, answer, question)
  const withGaps = answer.cases.map((one, i) => ({ ...one, assumptions: [...one.assumptions, ...(gaps[i] ?? [])] }))
  const byName = once(() => valuesByName(snapshot, asked, { ...answer, cases: withGaps }, question))
  const gap = [gaps[asked.indexOf(shown)] ?? [], ...gaps].flat().slice(0, 1)
  const unknown = [...(yield* conditionsOf(asking, asked, answer)), ...gap]
  return {
    ...answer,
    assumptions: [...answer.assumptions, ...unknown],
    rejected: yield* findRejected(asking, asked, answer),
    byName,
    *about() {
      const cases = asked.map((selection, i) => ({
        selection,
        deciding: question.decidingObjects((answer.cases[i] ?? answer).value),
        namespaces: options.namespace === undefined ? asking.namespacesFor(selection) : [],
      }))
      const { deployments, ...about } = yield* describeDeployments(snapshot, cases, question.subjects)
      // A list shows the reason instead of the condition.
      const reasons = question.request ? gap.flatMap(({ note }) => (note ? capital(note) : [])) : []
      return {
        deployments: [...new Set([...deployments, ...byName().flatMap(({ names }) => names)])].sort(),
        ...about,
        notes: [...reasons, ...(answer.assumptions.length > 0 ? [] : yield* notesOn(asking, shown, answer))],
      }
    },
  }
}

function createAsking<T>(snapshot: Snapshot, question: SnapshotQuestion<T>, options: ExplainOptions): Asking<T> {
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission, deployment } = options
  const server = { version: versionsOf(kubernetesVersion).to, gates, bucketPermission }
  const storedFor = (selection: Selection) => storedIn(selection.cluster(), question.analyzer, server)
  const given = options.namespace ?? (typeof deployment === 'object' ? deployment.namespace : undefined)
  const namespacesFor = (selection: Selection) =>
    given === undefined ? targetNamespaces(selection, question.subjects, question.namespaces) : [given]
  const ask: Asking<T>['ask'] = (asked, clusterOf = one => storedFor(one).accepted) => {
    const scenario: Scenario = {
      isRanked: true,
      cases: asked.map(selection => ({
        scenario: () => namespaceChoice(clusterOf(selection), namespacesFor(selection)),
        assume: (other, deciding) => describeDifference(snapshot, selection, asked[other] ?? selection, deciding()),
      })),
    }
    return across(scenario, question)
  }
  return { snapshot, question, storedFor, namespacesFor, ask }
}

function* findRejected<T>({ question, storedFor, ask }: Asking<T>, asked: readonly Selection[], answer: Answer<T>) {
  const rejected = asked.flatMap(one => storedFor(one).rejected)
  const [first] = rejected
  if (!first) return undefined
  const { value } = yield* ask(asked, one => storedFor(one).all)
  if (question.isSame(value, answer.value)) {
    // What makes it invalid can also be why it would not allow the connection.
    const { allowed, byPolicies = [] } = question.connectionOf?.(value) ?? {}
    const denying = byPolicies.filter(({ effect }) => allowed === false && effect === 'isolate')
    const object = rejected.find(one => denying.some(({ policy }) => isNameOf(policy, one)))
    return object && { object, value, isSame: true }
  }
  const deciding = question.decidingObjects(value)
  return { object: rejected.find(one => deciding.some(same => isSameObject(same, one))) ?? first, value }
}

function isNameOf(policy: string, object: KubernetesObject): boolean {
  const { name, namespace } = nameOf(object)
  return policy === name || policy.endsWith(`${namespace}/${name}`)
}

/** Whether the answer depends on the conditions of a template that is not rendered. */
function* conditionsOf<T>(asking: Asking<T>, asked: readonly Selection[], answer: Answer<T>): Task<Assumption[]> {
  const { snapshot, question, storedFor, ask } = asking
  const restOf = (selection: Selection) => withoutConditions(storedFor(selection).accepted, snapshot)
  const rests = asked.flatMap(one => restOf(one) ?? [])
  // The answer about a mount has its own words for a template.
  if (rests.length === 0 || question.analyzer.id === 'csi-driver') return []
  const { value } = yield* ask(asked, one => restOf(one)?.cluster ?? storedFor(one).accepted)
  // One condition can add a policy that isolates a pod, and another one the rule that allows the connection.
  const isMixed = ({ branches, changed }: (typeof rests)[number]) =>
    branches > 1 && question.decidingObjects(answer.value).some(({ outer }) => changed.has(outer))
  const canDiffer = question.analyzer.id === 'network-policy' && rests.some(isMixed)
  return canDiffer || !question.isSame(value, answer.value) ? [WITH_CONDITIONS] : []
}

/** What is switched off, and would change the answer. */
function* notesOn<T>({ snapshot, question, ask }: Asking<T>, shown: Selection, answer: Answer<T>): Task<string[]> {
  const { wordFor, analyzer } = question
  if (!wordFor || question.isFinal?.(answer.value)) return []
  const { switches, together, untried } = yield* switchesOf(snapshot, shown, policyKindsOf(analyzer.id))
  const noteOn = function* ({ title, selection }: Switch) {
    const { value } = yield* ask([selection])
    const isOther = !question.isSame(value, answer.value) && wordFor(value) !== 'depends'
    return isOther ? [`With ${title}: ${wordFor(value)}`] : []
  }
  const alone = (yield* mapTask(switches, noteOn)).flat()
  const notes = alone.length === 0 && together ? yield* noteOn(together) : alone
  return untried > 0 ? [...notes, `Not tried: ${untried} more of the files that are switched off`] : notes
}
