import type { Direction, NetworkPolicy, PolicyPort } from './model.ts'

/**
 * The policy types after defaulting (pkg/apis/networking/v1/defaults.go): Ingress, and Egress where there are egress
 * rules. Defaulting does not change policyTypes that are set.
 */
export function effectivePolicyTypes({ policyTypes, egress }: NetworkPolicy): string[] {
  if (policyTypes.length > 0) return policyTypes
  return egress.length > 0 ? ['Ingress', 'Egress'] : ['Ingress']
}

/** Whether the policy isolates its pods in this direction, so that only traffic that a rule allows passes. */
export const isolatesDirection = (policy: NetworkPolicy, direction: Direction): boolean =>
  (policy.extension?.isolates ?? effectivePolicyTypes(policy)).includes(direction)

/** TCP if no protocol is set; "" stays "". */
export const protocolOfPort = ({ protocol }: PolicyPort): string => protocol ?? 'TCP'

/** The namespace of the policy: "default" if neither the file nor the command sets one. */
export const namespaceOfPolicy = ({ metadata }: NetworkPolicy): string => metadata.namespace || 'default'
