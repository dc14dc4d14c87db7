/**
 * Answers a question about a snapshot. The scenario is a choice of deployments, and then of the namespace that the files are
 * applied to. Gaps and rejected objects are added to the result.
 */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { AboutDeployments } from '../../api/deployment.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import type { Deployment } from '../deployments.ts'
import { versionsOf } from '../options.ts'
import type { Snapshot } from '../snapshot.ts'
import { type Answer, across, type Question } from './across.ts'
import { describeDifference, type NamedValue, sourcesOf, valuesByName } from './alternatives.ts'
import { gapsOf, policyKindsOf } from './gaps.ts'
import type { Scenario } from './scenario.ts'
import { type Selection, selectionsFor, selectTogether, snapshotFor } from './selections.ts'
import { type StoredPolicies, storedIn } from './stored.ts'
import { homesOf, isNamed, type Subject } from './subjects.ts'
import { switchesOf } from './switches.ts'
import { hasObjectWithoutNamespace, namespaceChoice, targetNamespaces } from './target-namespaces.ts'

export interface SnapshotQuestion<T> extends Question<T> {
  analyzer: Analyzer
  subjects: readonly Subject[]
  /** Those that the question names, the most likely one for the files first. */
  namespaces: readonly string[]
  /** Further objects cannot change this answer, as for a request that is granted. */
  isFinal?(value: T): boolean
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
  rejected?: { object: KubernetesObject; value: T }
}

export function* askSnapshot<T>(
  given: Snapshot,
  question: SnapshotQuestion<T>,
  options: ExplainOptions,
): Task<SnapshotAnswer<T>> {
  const { subjects, decidingObjects } = question
  const snapshot = snapshotFor(given, options)
  const alternatives = yield* selectionsFor(snapshot, subjects, options)
  const asked =
    question.isOverview && alternatives.length > 1
      ? [selectTogether(snapshot, alternatives), ...alternatives]
      : alternatives
  const asking = createAsking(snapshot, question, options)
  const answer = yield* across(asking.scenarioOf(asked, 'accepted'), question)
  const shown = asked[answer.cases.findIndex(({ value }) => value === answer.value)] as Selection
  const byName = once(() => valuesByName(snapshot, asked, answer, question))

  const rejected = asked.flatMap(one => asking.storedFor(one).rejected)
  const other = rejected.length > 0 ? (yield* across(asking.scenarioOf(asked, 'all'), question)).value : answer.value
  const cause = () => rejected.find(one => decidingObjects(other).some(same => isSameObject(same, one)))
  const object = other === answer.value || question.isSame(other, answer.value) ? undefined : (cause() ?? rejected[0])
  return {
    ...answer,
    assumptions: [...answer.assumptions, ...(yield* gapsOf(snapshot, asked, answer, question))],
    ...(object && { rejected: { object, value: other } }),
    byName,
    *about() {
      const concerned = asked.map((one, i) =>
        concernedIn(one, subjects, decidingObjects((answer.cases[i] ?? answer).value)),
      )
      const isAsWritten = asked.length === 1 && shown.deployments.every(({ source }) => source === 'files')
      const names = [
        ...concerned.flat().map(({ path }) => snapshot.nameOf(path)),
        ...byName().flatMap(one => one.names),
      ]
      const [namespace, ...others] = asking.namespacesFor(shown)
      const isAssumed =
        options.namespace === undefined &&
        others.length === 0 &&
        namespace !== FILES_NAMESPACE &&
        hasObjectWithoutNamespace(shown.cluster())
      return {
        deployments: isAsWritten && (yield* snapshot.deployments()).sets.length <= 1 ? [] : [...new Set(names)].sort(),
        assumptions: [
          ...new Set([
            ...concerned.flat().flatMap(({ assumptions }) => assumptions),
            ...shown.parts.map(part => `${snapshot.nameOf(part)} is applied`),
            ...(isAssumed ? [`namespace ${namespace}`] : []),
          ]),
        ],
        notes:
          answer.assumptions.length > 0
            ? []
            : yield* asking.notesOn(answer, shown, concerned[asked.indexOf(shown)] ?? []),
      }
    },
  }
}

function createAsking<T>(snapshot: Snapshot, question: SnapshotQuestion<T>, options: ExplainOptions) {
  const { analyzer, subjects, namespaces, wordFor } = question
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission, deployment } = options
  const server = { version: versionsOf(kubernetesVersion).to, gates, bucketPermission }
  const storedFor = (selection: Selection) => storedIn(selection.cluster(), analyzer, server)
  const given = options.namespace ?? (typeof deployment === 'object' ? deployment.namespace : undefined)
  const namespacesFor = (selection: Selection) =>
    given === undefined ? targetNamespaces(selection, subjects, namespaces) : [given]
  const scenarioOf = (asked: readonly Selection[], part: Exclude<keyof StoredPolicies, 'rejected'>): Scenario => ({
    isRanked: true,
    cases: asked.map(selection => ({
      scenario: () => namespaceChoice(storedFor(selection)[part], namespacesFor(selection)),
      assume: (other, deciding) => describeDifference(snapshot, selection, asked[other] ?? selection, deciding()),
    })),
  })

  function* notesOn(answer: Answer<T>, shown: Selection, concerned: readonly Deployment[]): Task<string[]> {
    if (!wordFor || question.isFinal?.(answer.value)) return []
    const { switches, untried } = yield* switchesOf(snapshot, shown, concerned, policyKindsOf(analyzer.id))
    const notes: string[] = []
    for (const { title, selection } of switches) {
      const { value } = yield* across(scenarioOf([selection], 'accepted'), question)
      if (!question.isSame(value, answer.value)) notes.push(`With ${title}: ${wordFor(value)}`)
    }
    return untried > 0 ? [...notes, `${untried} more files that are switched off were not tried`] : notes
  }

  return { storedFor, namespacesFor, scenarioOf, notesOn }
}

/** The deployments that contain a subject or an object that decides. If there are none, the only one that is built. */
function concernedIn(selection: Selection, subjects: readonly Subject[], deciding: readonly KubernetesObject[]) {
  const { deployments } = selection
  const paths = new Set(sourcesOf(deciding, selection))
  const homes = subjects.filter(one => isNamed(one) || one.type === 'pods').flatMap(one => homesOf(one, deployments))
  const concerned = deployments.filter(one => paths.has(one.path) || homes.includes(one))
  const built = deployments.filter(({ source }) => source !== 'files')
  return concerned.length > 0 ? concerned : built.length === 1 ? built : []
}
