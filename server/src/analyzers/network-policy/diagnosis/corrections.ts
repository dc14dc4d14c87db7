/**
 * The single changes that repair the parts of a rule which match nothing. `check` reports their mistakes, `explain`
 * names a rule that one of them makes match, and `allow` makes that change first.
 */
import type { Change } from '../../../yaml/change.ts'
import { namespaceOfPolicy } from '../defaults.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import { matchPeers } from '../evaluate/peer.ts'
import type { Port } from '../evaluate/port-set.ts'
import { opensPort } from '../evaluate/ports.ts'
import type { NetworkPolicyRule, Peer, PolicyPort } from '../model.ts'
import type { PolicyInCluster } from '../pod-policies.ts'
import { formatLabelEntry, withoutTypo, writeTypoCorrection } from './label-typo.ts'
import { diagnosePeer, type PeerMistake } from './peer.ts'
import { diagnosePorts, type PortMistake } from './port.ts'

export interface RuleCorrection {
  /** What is wrong. */
  part: Peer | PolicyPort
  /** The rule after the change, with only the corrected peer, or only the corrected port. */
  corrected: NetworkPolicyRule
  change: Change
  /** '"app: countre"', 'port 7410' */
  written: string
  meant: string
  /** `check` warns about it. */
  isCertain: boolean
}

/** One side of a connection, as a rule sees it. */
export interface SideOfConnection {
  otherEnd: Endpoint
  destination: Endpoint
  port: Port
}

/** The correction after which a rule of a NetworkPolicy allows a connection. */
export function findRuleCorrection(
  rule: NetworkPolicyRule,
  { otherEnd, destination, port }: SideOfConnection,
  target: PolicyInCluster,
): RuleCorrection | undefined {
  if (target.policy.extension) return undefined
  const context = { namespace: namespaceOfPolicy(target.policy) }
  const hasPeer = (candidate: NetworkPolicyRule) => matchPeers(candidate, otherEnd, context) !== false
  const hasPort = (candidate: NetworkPolicyRule) => opensPort(candidate, port.protocol, port.port, destination)
  if (hasPeer(rule) === hasPort(rule)) return undefined
  const corrections = hasPeer(rule)
    ? diagnosePorts(rule, target).map(mistake => correctPort(mistake, rule))
    : rule.peers.flatMap(peer => correctPeer(peer, diagnosePeer(peer, rule, target), rule) ?? [])
  return corrections.find(({ corrected }) => hasPeer(corrected) && hasPort(corrected))
}

export const writePortCorrection = ({ port, meant }: PortMistake): Change => ({
  op: 'set',
  path: [...port.path, 'port'],
  value: meant.number,
})

const correctPort = (mistake: PortMistake, rule: NetworkPolicyRule): RuleCorrection => ({
  part: mistake.port,
  corrected: { ...rule, ports: [{ ...mistake.port, port: mistake.meant.number }] },
  change: writePortCorrection(mistake),
  written: `port ${mistake.port.port}`,
  meant: `port ${mistake.meant.number}`,
  isCertain: mistake.isCertain,
})

function correctPeer(
  peer: Peer,
  mistake: PeerMistake | undefined,
  rule: NetworkPolicyRule,
): RuleCorrection | undefined {
  if (!mistake || !('typo' in mistake)) return undefined
  const { typo } = mistake
  const field = mistake.type === 'pod-typo' ? 'podSelector' : mistake.field
  const selector = peer[field]
  return {
    part: peer,
    corrected: { ...rule, peers: [{ ...peer, [field]: selector && withoutTypo(selector, typo) }] },
    change: writeTypoCorrection(typo),
    written: `"${formatLabelEntry(typo.written)}"`,
    meant: `"${formatLabelEntry(typo.meant)}"`,
    isCertain: mistake.type !== 'pod-typo' || mistake.isCertain,
  }
}
