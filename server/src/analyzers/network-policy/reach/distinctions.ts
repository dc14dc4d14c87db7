import type { LabelSelector } from '../../../objects/selectors.ts'
import type { PodEndpoint } from '../explain/endpoint.ts'
import type { PolicyIndex } from '../explain/policies.ts'
import type { NetworkPolicyRule } from '../model.ts'

/** What the policies of a cluster can distinguish pods by. Most labels and ports appear in no policy. */
export interface Distinctions {
  /** Equal for pods that every selector treats alike. */
  labels(pod: Pick<PodEndpoint, 'labels'>): unknown
  /** Equal for pods for which every port name in a rule refers to the same ports. */
  ports(pod: Pick<PodEndpoint, 'ports' | 'portsKnown' | 'incomplete'>): unknown
}

export function distinctionsOf(pods: readonly PodEndpoint[], index: PolicyIndex): Distinctions {
  const namespaces = new Set(pods.map(({ namespace }) => namespace))
  const policies = [...namespaces].flatMap(index.inNamespace).map(({ policy }) => policy)
  const rules = policies.flatMap(({ ingress, egress }) => [...ingress, ...egress])
  const values = selectedValues([
    ...policies.map(({ podSelector }) => podSelector),
    ...rules.flatMap(podSelectorsIn),
    ...index.others.flatMap(({ pods }) => pods ?? []),
  ])
  const names = new Set(rules.flatMap(({ ports }) => ports.map(({ port }) => port)))
  return {
    // All values that no selector contains are equivalent.
    labels: ({ labels }) =>
      Array.from(labels)
        .flatMap(([key, value]) => {
          const known = values.get(key)
          return known ? [[key, known.has(value) ? value : undefined]] : []
        })
        .sort(([a = ''], [b = '']) => (a < b ? -1 : 1)),
    ports: ({ ports, portsKnown, incomplete }) => {
      const named = ports.filter(({ name }) => names.has(name))
      return [named.map(({ name, port, protocol }) => [name, port, protocol]), portsKnown, incomplete]
    },
  }
}

const podSelectorsIn = ({ peers }: NetworkPolicyRule): LabelSelector[] =>
  peers.flatMap(({ podSelector }) => podSelector ?? [])

/** The values in selectors, by label key. */
function selectedValues(selectors: readonly LabelSelector[]): Map<string, Set<string>> {
  const found = new Map<string, Set<string>>()
  const add = (key: string, values: readonly string[]) => {
    const known = found.get(key) ?? new Set()
    for (const value of values) known.add(value)
    found.set(key, known)
  }
  for (const { matchLabels, matchExpressions } of selectors) {
    for (const [key, value] of matchLabels) add(key, [value])
    for (const { key, values } of matchExpressions) add(key, values)
  }
  return found
}
