import type { Direction, NetworkPolicy, PolicyPort } from './model.ts'

/**
 * The policy types after defaulting (pkg/apis/networking/v1/defaults.go): Ingress, and Egress where there are egress
 * rules. Defaulting does not change policyTypes that are set.
 */
export function policyTypesOf({ policyTypes, egress }: NetworkPolicy): string[] {
  if (policyTypes.length > 0) return policyTypes
  return egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress']
}

/** Whether the policy isolates its pods in this direction, so that only traffic that a rule allows passes. */
export const isolates = (policy: NetworkPolicy, direction: Direction): boolean =>
  (policy.extension?.isolates ?? policyTypesOf(policy)).includes(direction)

/** TCP if no protocol is set; "" stays "". */
export const protocolOf = ({ protocol }: PolicyPort): string => protocol ?? 'TCP'

/** The namespace of the policy: "default" if neither the file nor the command sets one. */
export const namespaceOf = ({ metadata }: NetworkPolicy): string => metadata.namespace || 'default'
