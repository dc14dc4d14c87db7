import { mapTask, type Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Cluster } from '../cluster.ts'
import type { Assumption, Scenario } from './scenario.ts'

/** Something to ask each cluster. */
export interface Question<T> {
  ask(cluster: Cluster): Task<T>
  isSame(a: T, b: T): boolean
  /** How much an answer tells: one for which a policy decides weighs more than a default. */
  weightOf(value: T): number
  decidingObjects(value: T): readonly KubernetesObject[]
}

export interface Answer<T> {
  value: T
  /** The assumptions under which the value is right; none if all clusters agree. */
  assumptions: readonly Assumption[]
  /** The different answers of cases that are equally likely, each with its own assumptions. */
  alternatives: readonly Answer<T>[]
  /** Those of the cases of the outermost choice, in their order. */
  cases: readonly Answer<T>[]
  /** The values of all clusters. */
  values: readonly T[]
}

/** Asks every cluster of a scenario. This is the only function that compares their answers. */
export function* askAcrossCases<T>(scenario: Scenario, question: Question<T>): Task<Answer<T>> {
  if ('cluster' in scenario) {
    const value = yield* question.ask(scenario.cluster)
    return { value, assumptions: [], alternatives: [], cases: [], values: [value] }
  }
  const { cases, isRanked } = scenario
  const answers = yield* mapTask(cases, scenarioCase => askAcrossCases(scenarioCase.scenario(), question))
  const isSame = (a: Answer<T>, b: Answer<T>) =>
    a === b || (isDefinite(a) === isDefinite(b) && question.isSame(a.value, b.value))
  const withAssumption = (answer: Answer<T>): Answer<T> => {
    const differingIndex = answers.findIndex(otherAnswer => !isSame(otherAnswer, answer))
    const added =
      differingIndex < 0
        ? undefined
        : cases[answers.indexOf(answer)]?.assume(differingIndex, () => question.decidingObjects(answer.value))
    return { ...answer, assumptions: [added ?? [], answer.assumptions].flat() }
  }
  // Of equally likely cases, the most telling answer is shown. Otherwise it is the first that differs from the default case.
  const [first, last] = [answers[0], answers.at(-1)] as [Answer<T>, Answer<T>]
  const weightOf = (answer: Answer<T>) => question.weightOf(answer.value) + (isDefinite(answer) ? 0.5 : 0)
  const shown = isRanked
    ? answers.reduce((best, next) => (weightOf(next) > weightOf(best) ? next : best))
    : (answers.find(answer => !isSame(answer, last)) ?? first)
  const distinct = [shown]
  for (const next of isRanked ? answers : []) if (!distinct.some(known => isSame(known, next))) distinct.push(next)
  return {
    ...withAssumption(shown),
    alternatives: distinct.slice(1).map(withAssumption),
    cases: answers,
    values: answers.flatMap(answer => answer.values),
  }
}

const isDefinite = ({ assumptions }: Answer<unknown>): boolean => assumptions.length === 0
