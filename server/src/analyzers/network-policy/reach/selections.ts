import { memoize } from '../../../base/memoize.ts'
import type { LabelSelector } from '../../../objects/selectors.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { FILLED_IN } from '../../truth.ts'
import type { PodEndpoint } from '../explain/ends.ts'
import { evaluateSelector } from '../explain/evaluate-selector.ts'
import { isAbout, policiesFor, rulesFor } from '../explain/evaluate-side.ts'
import type { TrafficSide } from '../explain/evaluatement.ts'
import { hasOpenTypes, type PolicyIndex } from '../explain/policies.ts'
import type { NetworkPolicyRule } from '../model.ts'
import type { PodClass } from './pod-classes.ts'
import { createPolicySets, type PolicySet } from './policy-sets.ts'
import type { RuleNumbering } from './rule-numbering.ts'

/** The policies that apply to the pods of a class in one direction. */
export interface Selection {
  side: TrafficSide
  pods: PodClass
  /** The policies that select them. */
  set: PolicySet
  /** What can change the result: a policy of another engine, template values, or labels. undefined: nothing. */
  dependsOn: string | undefined
}

const isForAll = ({ peers, ports }: NetworkPolicyRule): boolean => peers.length === 0 && ports.length === 0

/** Whether a policy probably selects the same pods, by more labels than a rule that allows them. */
const isAboutSame = (selector: LabelSelector, pod: PodEndpoint): boolean =>
  [...pod.labels].some(([key, value]) => selector.matchLabels.get(key) === value) &&
  evaluateSelector(selector, pod) !== false

const UNSEEN_LABELS = 'labels that no file shows'

export function createSelections(
  index: PolicyIndex,
  register: RuleNumbering,
): (side: TrafficSide, pods: PodClass) => Selection {
  const setOf = createPolicySets(register)
  const withOpenTypes = memoize((namespace: string) => index.inNamespace(namespace).filter(hasOpenTypes))
  const known = { egress: [] as Selection[], ingress: [] as Selection[] }
  return (side, pods) => {
    const found = known[side][pods.number] ?? select(side, pods)
    known[side][pods.number] = found
    return found
  }

  function select(side: TrafficSide, pods: PodClass): Selection {
    const { selecting, others } = policiesFor(side, pods.pod, index)
    const isOpen = selecting.some(
      ({ policy, isTemplate, namespace }) => (isTemplate && policy.incomplete) || hasPlaceholder(namespace),
    )
    const mayGrow = others.some(({ policy, isTemplate }) => isTemplate && policy.podSelector.incomplete)
    const engine = index.others.find(one => one.sides.includes(side) && isAbout(one, pods.pod) !== false)
    const mayBeSelected =
      pods.pod.unknown &&
      others.some(
        indexed =>
          isAboutSame(indexed.policy.podSelector, pods.pod) &&
          (selecting.length > 0 || !rulesFor(side, indexed).some(isForAll)),
      )
    const mayIsolate = withOpenTypes(pods.pod.namespace).some(
      one => evaluateSelector(one.policy.podSelector, pods.pod) !== false,
    )
    const isFilledIn = isOpen || mayIsolate || mayGrow || (pods.pod.incomplete && selecting.length + others.length > 0)
    return {
      side,
      pods,
      set: setOf(side, selecting),
      dependsOn: engine?.title ?? (isFilledIn ? FILLED_IN.on : mayBeSelected ? UNSEEN_LABELS : undefined),
    }
  }
}
