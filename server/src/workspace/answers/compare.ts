/** Compares a query's results across alternative clusters and namespaces. If they differ, the answer is "depends". */

import { mapTask, type Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import { FILES_NAMESPACE_REASON } from '../../objects/applied-to.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'

/** A fact that an answer depends on, but that the files do not determine. */
export interface Condition {
  /** The text after "depends on": "whether overlays/prod is applied". */
  reason: string
  /** The case in which the answer is correct: "overlays/prod is applied". Absent for a gap. */
  holdsIf?: string
  /** Explains why the fact is unknown, if that is not clear from `holdsIf`. */
  note?: string
  /** True if a download can resolve one of the gaps that cause this condition. */
  needsDownload?: boolean
  /** The gaps that cause this condition. Only set if it has no other cause. */
  gaps?: readonly Gap[]
}

/** Defines how to evaluate a query in one cluster, and how to compare the results. */
export interface ClusterQuery<T> {
  ask(cluster: Cluster): Task<T>
  isSame(a: T, b: T): boolean
  /** Ranks how informative a result is. A result decided by a policy ranks higher than a default. */
  weightOf(value: T): number
  decidingObjects(value: T): readonly KubernetesObject[]
}

export interface Answer<T> {
  value: T
  /** Empty if the value is definite. */
  conditions: readonly Condition[]
  /** All values that were compared. */
  values: readonly T[]
}

export interface ComparedAnswer<T> extends Answer<T> {
  /** One answer per cluster, in the order of the clusters. */
  byCluster: readonly Answer<T>[]
  /** The index of the cluster that `value` comes from. */
  shownIndex: number
  /** The other distinct answers, each with the conditions under which it applies. */
  alternatives: readonly Answer<T>[]
}

/**
 * Evaluates a query once per namespace that the cluster's files may be applied to. `namespaces` starts with the most
 * likely namespace and ends with the fallback. If a result differs from the fallback's, returns the first such result
 * with its namespace as a condition.
 */
export function* askInNamespaces<T>(
  cluster: Cluster,
  namespaces: readonly string[],
  query: ClusterQuery<T>,
): Task<Answer<T>> {
  const values = yield* mapTask(namespaces, namespace => query.ask(cluster.appliedTo(namespace)))
  const fallbackValue = values.at(-1) as T
  const differingIndex = values.findIndex(value => value !== fallbackValue && !query.isSame(value, fallbackValue))
  if (differingIndex < 0) {
    // The verdicts agree. Prefer a result decided by a policy, because its reason is more useful.
    const policyDecidedValue =
      values.length > 1 ? values.find(value => query.decidingObjects(value).length > 0) : undefined
    return { value: policyDecidedValue ?? (values[0] as T), conditions: [], values }
  }
  const condition = {
    reason: FILES_NAMESPACE_REASON,
    holdsIf: `these files are applied to ${namespaces[differingIndex]}`,
  }
  return { value: values[differingIndex] as T, conditions: [condition], values }
}

/**
 * Merges the answers of one or more clusters, and picks the answer to show. All clusters are equally likely, so the
 * most informative answer wins. `describeCluster` returns the condition that distinguishes two clusters.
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
  const [shownAnswer] = answers.toSorted(
    (a, b) => query.weightOf(b.value) - query.weightOf(a.value) || Number(isDefinite(b)) - Number(isDefinite(a)),
  ) as [Answer<T>]
  const distinctAnswers = [shownAnswer]
  for (const answer of answers)
    if (!distinctAnswers.some(earlierAnswer => isSame(earlierAnswer, answer))) distinctAnswers.push(answer)
  return {
    ...withClusterCondition(shownAnswer),
    values: answers.flatMap(answer => answer.values),
    byCluster: answers,
    shownIndex: answers.indexOf(shownAnswer),
    alternatives: distinctAnswers.slice(1).map(withClusterCondition),
  }
}

const isDefinite = ({ conditions }: Answer<unknown>): boolean => conditions.length === 0
