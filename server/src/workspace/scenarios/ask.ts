/**
 * Answers a question about a snapshot. The scenario is a choice of deployments, then of the namespace that the files are
 * applied to, then of the branches of templates. Gaps and rejected objects are added to the result.
 */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { ExplainOptions } from '../../api/explanation.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { Task } from '../../base/task.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'
import { nameOf } from '../kustomize/resource.ts'
import { versionsOf } from '../options.ts'
import type { Snapshot } from '../snapshot.ts'
import { type Answer, across, type Question } from './across.ts'
import { changedIn, describeGap } from './gaps.ts'
import type { Assumption, Scenario } from './scenario.ts'
import { type Selection, selectionsOf } from './selections.ts'
import { type StoredPolicies, storedIn } from './stored.ts'
import type { Subject } from './subjects.ts'
import { namespaceChoice, targetNamespaces } from './target-namespaces.ts'
import { type BranchOptions, templateChoice } from './template-cases.ts'

export interface SnapshotQuestion<T> extends Question<T>, BranchOptions {
  analyzer: Analyzer
  subjects: readonly Subject[]
  /** The namespaces that are tried for files whose namespace is unknown. */
  namespacesIn(cluster: Cluster): readonly string[]
  /** Only the first of them is tried. */
  isNamespaceGiven?: boolean
  /** Further objects cannot change this answer, as for a request that is granted. */
  isFinal?(value: T): boolean
  /** All deployments at once are also asked, even those that exclude each other. */
  isOverview?: boolean
}

export interface SnapshotAnswer<T> extends Answer<T> {
  /** The names of the deployments that contain the subjects, or objects that decide. Empty for plain files. */
  deployments(): string[]
  /** An object that kube-apiserver rejects, and the answer if it did not. */
  rejected?: { object: KubernetesObject; value: T }
}

export function* askSnapshot<T>(
  snapshot: Snapshot,
  question: SnapshotQuestion<T>,
  options: ExplainOptions,
): Task<SnapshotAnswer<T>> {
  const { analyzer, subjects } = question
  const selections = yield* selectionsOf(snapshot)
  const asked = [...(question.isOverview ? [selections.together()] : []), ...selections.about(subjects)]
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission } = options
  const server = { version: versionsOf(kubernetesVersion).to, gates, bucketPermission }
  const storedFor = (selection: Selection) => storedIn(selection.cluster(), analyzer, server)
  const scenarioOf = (part: Exclude<keyof StoredPolicies, 'rejected'>): Scenario => ({
    isRanked: true,
    cases: asked.map(selection => ({
      scenario: () => choicesIn(storedFor(selection)[part], snapshot, question, options),
      assume: (other, deciding) => describeDifference(snapshot, selection, asked[other] ?? selection, deciding()),
    })),
  })
  const answer = yield* across(scenarioOf('accepted'), question)
  const deciding = once(() => [answer, ...answer.alternatives].flatMap(({ value }) => question.decidingObjects(value)))

  const changed = asked.flatMap(one => changedIn(one, analyzer.id, subjects))
  const gaps = question.isFinal?.(answer.value)
    ? describeGap(changed.length > 0 ? answer.values.flatMap(question.decidingObjects) : [], undefined)
    : describeGap(changed, selections.missing(subjects))

  const rejected = asked.flatMap(one => storedFor(one).rejected)
  const other = rejected.length > 0 ? (yield* across(scenarioOf('all'), question)).value : answer.value
  const cause = () => rejected.find(one => question.decidingObjects(other).some(same => isSameObject(same, one)))
  const object = other === answer.value || question.isSame(other, answer.value) ? undefined : (cause() ?? rejected[0])
  return {
    ...answer,
    assumptions: [...answer.assumptions, ...gaps],
    ...(object && { rejected: { object, value: other } }),
    deployments() {
      if (selections.isAsWritten) return []
      const paths = [...selections.homesOf(subjects), ...asked.flatMap(one => sourcesOf(deciding(), one))]
      return [...new Set(paths.map(snapshot.nameOf))].sort()
    },
  }
}

function choicesIn<T>(cluster: Cluster, snapshot: Snapshot, question: SnapshotQuestion<T>, options: ExplainOptions) {
  const withBranches = (namespace: string) => templateChoice(cluster, snapshot, question, namespace)
  if (options.namespace !== undefined) return withBranches(options.namespace)
  const namespaces = targetNamespaces(cluster, question.namespacesIn(cluster))
  return namespaceChoice(question.isNamespaceGiven ? namespaces.slice(0, 1) : namespaces, withBranches)
}

const objectsByDocument = memoizeByObject(({ sources }: Selection) => groupBy(sources.keys(), ({ outer }) => outer))

/** The objects in a selection that these ones are made from. Overlays can build several from the same text. */
const originsOf = (objects: readonly KubernetesObject[], selection: Selection): KubernetesObject[] =>
  objects.flatMap(object =>
    (objectsByDocument(selection).get(object.outer) ?? []).filter(one => {
      const [own, other] = [nameOf(object), nameOf(one)]
      return isSameObject(one, object) && own.name === other.name && ['', own.namespace].includes(other.namespace)
    }),
  )

const sourcesOf = (objects: readonly KubernetesObject[], selection: Selection): string[] =>
  originsOf(objects, selection).flatMap(one => selection.sources.get(one) ?? [])

/** Names what is applied in one selection and not in the other, if possible the source of an object that decides. */
function describeDifference(
  snapshot: Snapshot,
  own: Selection,
  other: Selection,
  deciding: readonly KubernetesObject[],
): Assumption {
  const onlyIn = (a: Selection, b: Selection) => [...a.sources].filter(([object]) => !b.sources.has(object))
  const [more, fewer] = [onlyIn(own, other), onlyIn(other, own)]
  const decisive = originsOf(deciding, own).find(one => !other.sources.has(one))
  const name = snapshot.nameOf((decisive && own.sources.get(decisive)) ?? [...more, ...fewer][0]?.[1] ?? '')
  const title = name === '.' ? 'the current folder' : name
  return { reason: `whether ${title} is applied`, condition: `${title} is ${more.length > 0 ? '' : 'not '}applied` }
}
