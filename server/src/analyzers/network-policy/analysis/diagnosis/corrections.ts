/**
 * Finds single changes that repair a peer or port that matches nothing. `check` reports the mistake, `explain` names
 * the rule that would match after the correction, and `allow` offers the correction first.
 */
import type { Change } from '../../../../yaml/change.ts'
import type { Endpoint } from '../../evaluate/endpoint.ts'
import { matchPeers } from '../../evaluate/peer.ts'
import type { Port } from '../../evaluate/port-set.ts'
import { opensPort } from '../../evaluate/ports.ts'
import { namespaceOfPolicy } from '../../model/defaults.ts'
import type { NetworkPolicyRule, Peer, PolicyPort } from '../../model/model.ts'
import type { PolicyInCluster } from '../pod-policies.ts'
import { formatLabelEntry, withoutTypo, writeTypoCorrection } from './label-typo.ts'
import { diagnosePeer, type PeerMistake } from './peer.ts'
import { diagnosePorts, type PortMistake } from './port.ts'
import {
  type Evidence,
  findMistypedPortNumber,
  findWrongPortName,
  isServedByPod,
  type PortReplacement,
  type WantedPort,
} from './wanted-port.ts'

export interface RuleCorrection {
  /** The peer or port that has the mistake. */
  part: Peer | PolicyPort
  /** The rule after the change, with only the corrected peer, or only the corrected port. */
  corrected: NetworkPolicyRule
  change: Change
  /** '"app: countre"', 'port 7410' */
  written: string
  meant: string
  evidence: Evidence
}

/** One side of a connection, as a rule sees it. */
interface SideOfConnection {
  otherEnd: Endpoint
  destination: Endpoint
  port: Port
}

/**
 * Finds the corrections (to a peer, a port or both) after which a NetworkPolicy rule allows a connection. Empty if the
 * rule already matches or cannot be corrected.
 */
export function findRuleCorrections(
  rule: NetworkPolicyRule,
  ends: SideOfConnection,
  policyInCluster: PolicyInCluster,
): RuleCorrection[] {
  if (policyInCluster.policy.extension) return []
  const { otherEnd, destination, port } = ends
  const context = { namespace: namespaceOfPolicy(policyInCluster.policy) }
  const hasPeer = (candidate: NetworkPolicyRule) => matchPeers(candidate, otherEnd, context) !== false
  const hasPort = (candidate: NetworkPolicyRule) => opensPort(candidate, port.protocol, port.port, destination)
  const parts = [
    { matches: hasPeer, listCorrections: () => listPeerCorrections(rule, policyInCluster) },
    { matches: hasPort, listCorrections: () => listPortCorrections(rule, ends, policyInCluster) },
  ]
  const corrections: RuleCorrection[] = []
  for (const { matches, listCorrections } of parts) {
    if (matches(rule)) continue
    const correction = listCorrections().find(({ corrected }) => matches(corrected))
    if (!correction) return []
    corrections.push(correction)
  }
  return corrections
}

/** Whether there are corrections, and each has one of these kinds of evidence. */
export const haveEvidence = (corrections: readonly RuleCorrection[], accepted: readonly Evidence[]): boolean =>
  corrections.length > 0 && corrections.every(({ evidence }) => accepted.includes(evidence))

const listPeerCorrections = (rule: NetworkPolicyRule, context: PolicyInCluster): RuleCorrection[] =>
  rule.peers.flatMap(peer => correctPeer(peer, diagnosePeer(peer, rule, context), rule) ?? [])

/**
 * Lists replacements for ports of the rule that were probably intended to be the connection's port, such as a Service
 * port in place of its targetPort, a wrong name, or a mistyped number.
 */
function listPortCorrections(
  rule: NetworkPolicyRule,
  { destination, port }: SideOfConnection,
  context: PolicyInCluster,
): RuleCorrection[] {
  if (destination.type === 'address') return []
  const requestedPort = { ...port, pod: destination }
  const replacements = [
    ...diagnosePorts(rule, context).map(mistake => replaceDiagnosedPort(mistake, requestedPort, context)),
    findWrongPortName(rule, requestedPort, context),
    findMistypedPortNumber(rule, requestedPort, context),
  ]
  return replacements.flatMap(replacement => (replacement ? correctPort(replacement, rule) : []))
}

/**
 * Chooses the replacement for a wrong port. A "closed" diagnosis only names the pods' first port, so the wanted port
 * takes precedence if the pod serves it.
 */
function replaceDiagnosedPort(mistake: PortMistake, wanted: WantedPort, context: PolicyInCluster): PortReplacement {
  const { type, port, meant, isCertain } = mistake
  const isForWanted = type === 'closed' && isServedByPod(wanted, context)
  return { port, meant: isForWanted ? wanted.port : meant.number, evidence: isCertain ? 'warning' : 'weak' }
}

const setPort = ({ path }: PolicyPort, value: number | string): Change => ({
  op: 'set',
  path: [...path, 'port'],
  value,
})

export const writePortCorrection = ({ port, meant }: PortMistake): Change => setPort(port, meant.number)

const correctPort = ({ port, meant, evidence }: PortReplacement, rule: NetworkPolicyRule): RuleCorrection => ({
  part: port,
  corrected: { ...rule, ports: [{ ...port, port: meant }] },
  change: setPort(port, meant),
  written: `port ${port.port}`,
  meant: `port ${meant}`,
  evidence,
})

/**
 * Turns a label typo in a peer's selector into a correction. `corrected` is the rule with only the repaired peer, for
 * testing whether it then matches. Returns undefined for other mistakes.
 */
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
    evidence: mistake.type !== 'pod-typo' || mistake.isCertain ? 'warning' : 'weak',
  }
}
