import { canBecomeText, hasPlaceholder, PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { allHold, anyHolds, holdsOnlyIf, IF_FILLED_IN, type Truth } from '../../contract/truth.ts'
import type { Endpoint } from './endpoint.ts'
import { matchLocations, WORLD } from './locations.ts'

const normalize = (name: string): string => (name.endsWith('.') ? name.slice(0, -1) : name).toLowerCase()

/**
 * Matches a DNS name against a pattern. "*" is any part of one label, a leading "**." is one or more labels, and "*"
 * alone is every name (pkg/fqdn/matchpattern/matchpattern.go in Cilium 1.20).
 */
export function matchDomainPattern(rawPattern: string, name: string): Truth {
  if (hasPlaceholder(rawPattern)) return IF_FILLED_IN
  const pattern = normalize(rawPattern)
  if (pattern === '*' || pattern === '**') return true
  const [patternLabels = [], nameLabels = []] = [pattern, normalize(name)].map(text => text.split('.').reverse())
  const hasAnyDepth = patternLabels.at(-1) === '**'
  return (
    (hasAnyDepth ? nameLabels.length >= patternLabels.length : nameLabels.length === patternLabels.length) &&
    patternLabels.every((label, i) => canBecomeText(label.replaceAll('*', PLACEHOLDER), nameLabels[i] ?? ''))
  )
}

/** The patterns of the dns rules through which Cilium learns the addresses of names. */
export interface Lookups {
  /** From the policies that select the pod. */
  ofPod: readonly string[]
  /** From all policies. Pods on one node share the learned addresses. */
  ofAllPods: readonly string[]
}

/**
 * Matches a DNS name pattern against an endpoint. With `lookups`, Cilium must also have learned the name through a dns
 * rule.
 */
export function matchDomain(pattern: string, end: Endpoint, lookups: Lookups | undefined): Truth {
  if (end.type === 'pod' || end.hostName === false || lookups?.ofAllPods.length === 0) return false
  const { title, hostName } = end
  if (hostName !== undefined)
    return allHold([matchDomainPattern(pattern, hostName), !lookups || isLearned(hostName, lookups)])
  const isNamed = holdsOnlyIf(`the DNS names of ${title}`, `an allowed name resolves to ${title}`)
  return allHold([matchLocations(end, WORLD), isNamed])
}

function isLearned(name: string, lookups: Lookups): Truth {
  const isAmong = (patterns: readonly string[]) => anyHolds(patterns.map(pattern => matchDomainPattern(pattern, name)))
  const byOthers = holdsOnlyIf('the DNS lookups of other pods', `another pod on the node has looked up ${name}`)
  return isAmong(lookups.ofPod) || (isAmong(lookups.ofAllPods) !== false && byOthers)
}
