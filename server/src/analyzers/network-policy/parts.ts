import type { KubernetesObject } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import { atKey, atValue, type Path, type Place } from '../../yaml/path.ts'
import type { Direction, NetworkPolicy, NetworkPolicyRule } from './model.ts'

export const SECTIONS: Readonly<Record<Direction, string>> = { Ingress: 'ingress', Egress: 'egress' }

export const DIRECTIONS: readonly Direction[] = ['Ingress', 'Egress']

export const allRules = ({ ingress, egress }: NetworkPolicy): NetworkPolicyRule[] => [...ingress, ...egress]

/** The path of `from` or `to`. */
export const peersPath = ({ path, direction }: NetworkPolicyRule): Path => [
  ...path,
  direction === 'Ingress' ? 'from' : 'to',
]

export const specPath = ({ path }: NetworkPolicy): Path => [...path, 'spec']

export const sectionPath = (policy: NetworkPolicy, direction: Direction): Path => [
  ...specPath(policy),
  SECTIONS[direction],
]

/** Whether the key of the section exists, whatever its value is. */
export const isSectionGiven = (
  { object, policy }: { object: KubernetesObject; policy: NetworkPolicy },
  direction: Direction,
): boolean => readerOf(object.root, policy.path).struct('spec')?.given(SECTIONS[direction]) ?? false

/** Where the policy says that it isolates a direction. */
export function directionPlace(policy: NetworkPolicy, type: Direction): Place {
  const at = policy.policyTypes.indexOf(type)
  return at < 0 ? atKey(policy.podSelector.path) : atValue([...specPath(policy), 'policyTypes', at])
}
