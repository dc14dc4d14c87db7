/** Finds the mistakes in policies that explain a result, by evaluating the query again as if they were fixed. */

import type { Task } from '../../base/task.ts'
import { isSameObject, type KubernetesObject } from '../../objects/object.ts'
import { displayText } from '../../yaml/placeholder.ts'
import { causesRejection, type Mistake } from '../target-selection/admitted.ts'
import { createBindingTest } from '../target-selection/relevance.ts'
import { readObjectName } from '../targets/resource.ts'
import type { QueryContext } from './context.ts'
import type { Row } from './rows.ts'

export interface RelevantMistakes<T> {
  mistakes: readonly [Mistake, ...Mistake[]]
  /** The result without the mistakes. */
  valueIfFixed: T
  /** If false, the mistake is in a rejected policy that would isolate a denied pod, or in a role or binding of the denial. */
  isDecisive: boolean
}

/** Formats kind and name, such as "NetworkPolicy db". */
export const titleOfMistakenObject = ({ object }: Mistake): string =>
  `${object.kind} ${readObjectName(object).name}`.trim()

export const describeMistake = (mistake: Mistake): string =>
  `${titleOfMistakenObject(mistake)} has an error. ${displayText(mistake.finding.message).replace(/\.$/, '')}`

/** Finds the mistakes that change a row's result, or else a rejected policy that is about its user or pods. */
export function* findRelevantMistakes<T>(context: QueryContext<T>, row: Row<T>): Task<RelevantMistakes<T> | undefined> {
  const { query, admittedIn, ask } = context
  const { mistakes, without } = admittedIn(row.cluster)
  if (mistakes.length === 0) return undefined
  function* evaluateWithout(fixed: readonly Mistake[]) {
    return (yield* ask(row.cluster, without(fixed))).value
  }
  const [cause, ...furtherCauses] = yield* findCauses(mistakes, function* (fixed) {
    return !query.isSame(yield* evaluateWithout(fixed), row.value)
  })
  const valueIfFixed = yield* evaluateWithout(cause ? [cause, ...furtherCauses] : mistakes)
  if (cause) return { mistakes: [cause, ...furtherCauses], valueIfFixed, isDecisive: true }
  // The mistake that makes a policy invalid can also be why it does not allow the request.
  const deniedBy = query.isFinal?.(row.value) ? [] : query.denyingObjects?.(row.value)
  const denying = [deniedBy, query.isolatingPolicies?.(valueIfFixed)].flatMap(objects => objects ?? [])
  const denies = (object: KubernetesObject) => denying.some(policy => isSameObject(policy, object))
  const bindsUser = query.isFinal?.(valueIfFixed)
    ? () => false
    : createBindingTest({ participants: query.participants })
  const rejections = mistakes.filter(causesRejection)
  const [first, ...others] = new Set(
    [bindsUser, denies].flatMap(test => rejections.find(({ object }) => test(object)) ?? []),
  )
  return first && { mistakes: [first, ...others], valueIfFixed, isDecisive: false }
}

/**
 * Returns a minimal set of mistakes that must be fixed to change a result, or [] if fixing all changes nothing. It
 * bisects like QuickXplain, because a repository with an old apiVersion has hundreds of rejected objects.
 */
export function* findCauses(
  mistakes: readonly Mistake[],
  changesResult: (fixed: readonly Mistake[]) => Task<boolean>,
): Task<readonly Mistake[]> {
  function* minimize(suspects: readonly Mistake[], fixed: readonly Mistake[]): Task<readonly Mistake[]> {
    if (fixed.length > 0 && (yield* changesResult(fixed))) return []
    if (suspects.length === 1) return suspects
    const middle = Math.floor(suspects.length / 2)
    const firstHalf = suspects.slice(0, middle)
    const secondHalf = suspects.slice(middle)
    const secondCauses = yield* minimize(secondHalf, [...fixed, ...firstHalf])
    return [...(yield* minimize(firstHalf, [...fixed, ...secondCauses])), ...secondCauses]
  }
  return mistakes.length > 0 && (yield* changesResult(mistakes)) ? yield* minimize(mistakes, []) : []
}
