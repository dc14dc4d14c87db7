import type { KubernetesObject } from '../../../objects/object.ts'
import { createReader } from '../../../objects/struct-reader.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import { atKey, atValue, type Path, type Place } from '../../../yaml/path.ts'
import { type Direction, type NetworkPolicy, type NetworkPolicyRule, rulesForDirection } from './model.ts'

export const SECTIONS: Readonly<Record<Direction, string>> = { Ingress: 'ingress', Egress: 'egress' }

export const DIRECTIONS: readonly Direction[] = ['Ingress', 'Egress']

export const allPolicyRules = ({ ingress, egress }: NetworkPolicy): NetworkPolicyRule[] => [...ingress, ...egress]

/** The path of `from` or `to`. */
export const peersPath = ({ path, direction }: NetworkPolicyRule): Path => [
  ...path,
  direction === 'Ingress' ? 'from' : 'to',
]

export const policySpecPath = ({ path }: NetworkPolicy): Path => [...path, 'spec']

export const sectionPath = (policy: NetworkPolicy, direction: Direction): Path => [
  ...policySpecPath(policy),
  SECTIONS[direction],
]

/** Whether the key of the section exists, whatever its value is. */
export const hasDirectionSection = (
  { object, policy }: { object: KubernetesObject; policy: NetworkPolicy },
  direction: Direction,
): boolean => createReader(object.root, policy.path).struct('spec')?.given(SECTIONS[direction]) ?? false

/** Where the policy says that it isolates a direction. */
export function directionPlace(policy: NetworkPolicy, type: Direction): Place {
  const at = policy.policyTypes.indexOf(type)
  return at < 0 ? atKey(policy.podSelector.path) : atValue([...policySpecPath(policy), 'policyTypes', at])
}

/** Adds rules after the others. */
export function appendNetworkRules(
  context: Parameters<typeof hasDirectionSection>[0],
  direction: Direction,
  values: Json[],
): Change[] {
  const path = sectionPath(context.policy, direction)
  if (rulesForDirection(context.policy, direction).length > 0)
    return values.map(value => ({ op: 'append', path, value }))
  if (hasDirectionSection(context, direction)) return [{ op: 'set', path, value: values }]
  return [{ op: 'insert', path: policySpecPath(context.policy), key: SECTIONS[direction], value: values }]
}
