/** Why no NetworkPolicy can allow a connection, and what can. */
import type { Reason } from '../evaluate/decision.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { isNode } from '../evaluate/locations.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import { ruleTitle } from '../explain/trace/side-words.ts'
import type { Tier } from '../model.ts'

const ADVICE: Readonly<Record<Tier, string>> = {
  Admin: 'No NetworkPolicy overrides it. Change it, or add an earlier rule that accepts or passes the connection',
  NetworkPolicy: 'No rule overrides a deny rule of Cilium. Narrow it',
  Baseline:
    'A new NetworkPolicy would isolate the pod and close other connections. Add an earlier rule that accepts it',
}

/** Names the first rule in these tiers that denies it. */
export function whyDenied(denials: readonly Reason[], tiers: readonly Tier[]): string | undefined {
  const found = denials.find(({ action, rule, indexed }) => action === 'Deny' && rule && tiers.includes(indexed.tier))
  return found?.rule && `It is denied by ${ruleTitle(found.rule, found.indexed)}. ${ADVICE[found.indexed.tier]}`
}

/** With Cilium, this is better than a rule for all peers. */
export function whyUnselectable(side: TrafficSide, end: Endpoint): string | undefined {
  if (end.type === 'address' && end.hostName && side === 'egress')
    return `A NetworkPolicy cannot select the DNS name ${end.title}. Add toFQDNs and a dns rule to a CiliumNetworkPolicy`
  const entities = end.type === 'address' && end.isApiServer ? 'kube-apiserver' : isNode(end) && 'host, remote-node'
  const remedy = `Add ${side === 'egress' ? 'toEntities' : 'fromEntities'}: [${entities}] to a CiliumNetworkPolicy`
  return entities ? `With Cilium, no ipBlock or selector matches ${end.title}. ${remedy}` : undefined
}
