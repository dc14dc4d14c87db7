import type { ReachAddresses } from '../../../api/reach.ts'
import { memoize } from '../../../base/memoize.ts'
import { formatRange } from '../../../kubernetes/ip-ranges.ts'
import type { PolicyIndex } from '../explain/policies.ts'
import { type AddressGroup, addressGroups, EVERY_ADDRESS } from './address-groups.ts'
import { addressesInWords } from './address-words.ts'
import type { PodClass } from './pod-classes.ts'
import type { PolicySet } from './policy-sets.ts'
import type { NumberedRule, RuleNumbering } from './rule-numbering.ts'
import { createSelections, type Selection } from './selections.ts'
import { createSides } from './sides.ts'
import { denies, type VerdictNumbers } from './verdicts.ts'

/** The numbers of the verdicts for pairs of ends. */
export interface Pairs {
  between(from: PodClass, to: PodClass): number
  /** Whether one end alone denies the connection for certain. */
  isDenied(from: PodClass, to: PodClass): boolean
  /** The verdict for a pod and itself. */
  loopback(pods: PodClass): number
  outside(pods: PodClass, direction: 'from' | 'to'): ReachAddresses[]
  selection(side: Selection['side'], pods: PodClass): Selection
}

export function createPairs(index: PolicyIndex, register: RuleNumbering, verdicts: VerdictNumbers): Pairs {
  const selection = createSelections(index, register)
  const sides = createSides()
  const addressesFor = openAddresses(index)
  return {
    selection,
    between: (from, to) =>
      verdicts.numberOf(sides.withPods(selection('egress', from), to), sides.withPods(selection('ingress', to), from)),
    isDenied: (from, to) =>
      denies(sides.withPods(selection('egress', from), to)) || denies(sides.withPods(selection('ingress', to), from)),
    loopback: pods =>
      verdicts.numberOf(sides.loopback(selection('egress', pods)), sides.loopback(selection('ingress', pods))),
    outside(pods, direction) {
      const own = selection(direction === 'to' ? 'egress' : 'ingress', pods)
      return addressesFor(own).map(({ title, ranges, rules }) => {
        const side = sides.withAddress(own, rules)
        const [egress, ingress] = direction === 'to' ? [side, sides.address] : [sides.address, side]
        return { title, ranges, verdict: verdicts.numberOf(egress, ingress) }
      })
    },
  }
}

interface Addresses extends Omit<ReachAddresses, 'verdict'> {
  rules: NumberedRule[]
}

const EVERYWHERE: Addresses[] = [numberedAddresses({ ranges: [...EVERY_ADDRESS], rules: [] }, 0)]

/** If no rule is evaluated, all addresses have the same result. */
function openAddresses(index: PolicyIndex): (selection: Selection) => Addresses[] {
  const cutBy = memoize(({ rules }: PolicySet) => addressGroups(rules, index).map(numberedAddresses))
  return ({ set, pods }) => (set.policies.length === 0 || pods.pod.hostNetwork ? EVERYWHERE : cutBy(set))
}

/** Addresses that no rule matches are "any other address" if rules match some. */
function numberedAddresses({ ranges, rules }: AddressGroup, i: number): Addresses {
  const title = rules.length === 0 && i > 0 ? 'any other address' : addressesInWords(ranges)
  return { title, ranges: ranges.map(formatRange), rules }
}
