/**
 * Evaluates the word "internet" in a request, which means many addresses. As in a diff, the connection counts as
 * allowed if the allowed addresses cover the internet (`coversInternet`). The explanation then uses one address or host
 * name with the same verdict as an example.
 */

import { countAddresses } from '../../../kubernetes/ip-ranges.ts'
import { type AddressGroup, coversInternet, groupAddressesByRules } from '../analysis/address-groups.ts'
import type { PortDecision, Verdict } from '../evaluate/decision.ts'
import type { AddressEndpoint, Endpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { isTheInternet, THE_INTERNET } from '../evaluate/public-addresses.ts'

interface Ends {
  from: Endpoint
  to: Endpoint
}

/** Evaluates a connection between a pod and the internet for each group of addresses. Returns [] for other ends. */
export function decideInternetGroups(
  ends: Ends,
  evaluator: Evaluator,
): { group: AddressGroup; decision: PortDecision }[] {
  const side = isTheInternet(ends.to) ? 'egress' : 'ingress'
  const [pod, peer] = side === 'egress' ? [ends.from, ends.to] : [ends.to, ends.from]
  if (pod.type !== 'pod' || !isTheInternet(peer)) return []
  return groupAddressesByRules(evaluator.policies(side, pod), side)
    .filter(group => group.ranges.length > 0 || coversInternet([group]))
    .map(group => {
      const { from, to } = replaceInternet(ends, group.example)
      return { group, decision: evaluator.connection(from, to) }
    })
}

/** Replaces the internet with an example that has the verdict of the whole. Other ends are unchanged. */
export function withInternetExample<T extends Ends>(
  ends: T,
  evaluator: Evaluator,
  verdictOf: (decision: PortDecision) => Verdict,
): T {
  const decided = decideInternetGroups(ends, evaluator)
  if (decided.length === 0) return ends
  const listGroups = (...verdicts: Verdict[]) =>
    decided.flatMap(({ group, decision }) => (verdicts.includes(verdictOf(decision)) ? group : []))
  let verdict: Verdict = 'denied'
  if (coversInternet(listGroups('allowed', 'depends')))
    verdict = coversInternet(listGroups('allowed')) ? 'allowed' : 'depends'
  if (verdictOf(evaluator.connection(ends.from, ends.to)) === verdict) return ends
  const [largest] = listGroups(verdict).sort((a, b) => Number(measure(b) - measure(a)))
  return largest ? replaceInternet(ends, largest.example) : ends
}

/** "Any DNS name" has no ranges, and is the best example. */
const measure = ({ ranges }: AddressGroup): bigint => (ranges.length === 0 ? 1n << 129n : countAddresses(ranges))

function replaceInternet<T extends Ends>(ends: T, example: AddressEndpoint): T {
  const end = { ...example, title: THE_INTERNET.title, isInternet: true }
  return isTheInternet(ends.to) ? { ...ends, to: end } : { ...ends, from: end }
}
