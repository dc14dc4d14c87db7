import type { Direction } from './model.ts'

export const POLICY_TYPE_WORDS: Readonly<Record<Direction, string>> = {
  Ingress: 'Isolates the selected pods for ingress: only traffic that an ingress rule allows can reach them.',
  Egress: 'Isolates the selected pods for egress: only traffic that an egress rule allows can leave them.',
}

export const PROTOCOL_WORDS: Readonly<Record<string, string>> = {
  TCP: 'The default.',
  UDP: 'DNS uses UDP, and TCP for large responses.',
  SCTP: 'Only if the network plugin supports it.',
}

export const POLICY_TYPES = Object.keys(POLICY_TYPE_WORDS)
export const PROTOCOLS = Object.keys(PROTOCOL_WORDS)

/** For Cilium, an ipBlock only matches addresses outside the cluster. */
export const allowEntityAdvice = (entities: string): string => `Allow ${entities} in a CiliumNetworkPolicy`
