/** Compares the answers of clusters, and of the namespaces that their files can be applied to. If they differ, the answer is "depends". */

import { mapTask, type Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'

/** Something that the files do not decide, and that an answer depends on. */
export interface Condition {
  /** "whether overlays/prod is applied" */
  reason: string
  /** The case in which the answer is right: "overlays/prod is applied". A gap has none. */
  holdsIf?: string
  /** Why it is not known, if `holdsIf` does not say so. */
  note?: string
  /** A download can close one of the gaps that it is about. */
  needsDownload?: boolean
  /** The gaps that it is about, if it is about nothing else. */
  gaps?: readonly Gap[]
}

/** How to ask one cluster, and how to compare the values. */
export interface ClusterQuery<T> {
  ask(cluster: Cluster): Task<T>
  isSame(a: T, b: T): boolean
  /** How much an answer tells: one for which a policy decides weighs more than a default. */
  weightOf(value: T): number
  decidingObjects(value: T): readonly KubernetesObject[]
}

export interface Answer<T> {
  value: T
  /** None if the value is definite. */
  conditions: readonly Condition[]
  /** All values that were compared. */
  values: readonly T[]
}

export interface ComparedAnswer<T> extends Answer<T> {
  /** The answer of each cluster, in their order. */
  byCluster: readonly Answer<T>[]
  /** The index of the cluster whose value this is. */
  shownIndex: number
  /** Each other answer once, with the conditions that lead to it. */
  alternatives: readonly Answer<T>[]
}

/**
 * Asks a cluster with its files applied to each namespace. The most likely one comes first, and the last one is what is
 * left if nothing is assumed. The value is the first that differs from that of the last one.
 */
export function* askInNamespaces<T>(
  cluster: Cluster,
  namespaces: readonly string[],
  query: ClusterQuery<T>,
): Task<Answer<T>> {
  const values = yield* mapTask(namespaces, namespace => query.ask(cluster.appliedTo(namespace)))
  const last = values.at(-1) as T
  const index = values.findIndex(value => value !== last && !query.isSame(value, last))
  if (index < 0) {
    // The verdicts agree, so the value for which a policy decides has the better reason.
    const decided = values.length > 1 ? values.find(value => query.decidingObjects(value).length > 0) : undefined
    return { value: decided ?? (values[0] as T), conditions: [], values }
  }
  const condition = { reason: FILES_NAMESPACE_REASON, holdsIf: `these files are applied to ${namespaces[index]}` }
  return { value: values[index] as T, conditions: [condition], values }
}

/**
 * Picks the answer to show from those of at least one cluster. No cluster is more likely than another, so it is the one
 * that tells most. `describeCluster` says what leads to one cluster, and not to another one.
 */
export function compareClusters<T>(
  answers: readonly Answer<T>[],
  query: ClusterQuery<T>,
  describeCluster: (index: number, otherIndex: number) => Condition,
): ComparedAnswer<T> {
  const isSame = (a: Answer<T>, b: Answer<T>) =>
    a === b || (isDefinite(a) === isDefinite(b) && query.isSame(a.value, b.value))
  const withClusterCondition = (answer: Answer<T>): Answer<T> => {
    const otherIndex = answers.findIndex(otherAnswer => !isSame(otherAnswer, answer))
    if (otherIndex < 0) return answer
    return { ...answer, conditions: [describeCluster(answers.indexOf(answer), otherIndex), ...answer.conditions] }
  }
  const [shown] = answers.toSorted(
    (a, b) => query.weightOf(b.value) - query.weightOf(a.value) || Number(isDefinite(b)) - Number(isDefinite(a)),
  ) as [Answer<T>]
  const distinct = [shown]
  for (const answer of answers) if (!distinct.some(known => isSame(known, answer))) distinct.push(answer)
  return {
    ...withClusterCondition(shown),
    values: answers.flatMap(answer => answer.values),
    byCluster: answers,
    shownIndex: answers.indexOf(shown),
    alternatives: distinct.slice(1).map(withClusterCondition),
  }
}

const isDefinite = ({ conditions }: Answer<unknown>): boolean => conditions.length === 0
