/** The interface and helper functions shared by the NetworkPolicy writer and the Cilium writer. */
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import type { Change, Json } from '../../../yaml/change.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { matchPeers } from '../evaluate/peer.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import type { NeededPort } from '../evaluate/port-set.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { NetworkPolicyRule, PolicyPort } from '../model/model.ts'
import type { PodChoice } from './selectors.ts'
import type { DenyingSide } from './sides.ts'

export interface EditContext {
  evaluator: Evaluator
  cluster: ManifestIndex
}

/** Writes the rule for one side of a connection in one API. Each list of changes is an alternative. */
export interface PolicyWriter {
  apiVersion: string
  kind: string
  /** The peers of the new rule, if they are items of one list. */
  peers?: readonly Json[]
  /** Adds the ports to a rule that is for the peer. */
  addPorts(policy: IndexedPolicy): Change[][]
  /** Adds the peer to a rule that has the ports. */
  addPeer(policy: IndexedPolicy): Change[][]
  addRule(policy: IndexedPolicy): Change[]
  /** The spec of a new policy for these pods. */
  writeSpec(pods: PodChoice): Json
}

/** Whether the rule lists ports, and has one peer, which matches. */
export const isOnlyForPeer = (
  rule: NetworkPolicyRule,
  policy: IndexedPolicy,
  { selectedEnd, peer }: DenyingSide,
): boolean =>
  rule.peers.length === 1 &&
  rule.ports.length > 0 &&
  matchPeers(rule, peer, { namespace: selectedEnd.namespace, api: policy.api }) === true

/** Whether the rule lists peers, and has exactly these ports. */
export function isOnlyForPorts(rule: NetworkPolicyRule, ports: readonly NeededPort[]): boolean {
  const isNeeded = (written: PolicyPort) =>
    written.endPort === undefined &&
    ports.some(({ protocol, port, name }) => protocolOfPort(written) === protocol && written.port === (name ?? port))
  return rule.peers.length > 0 && rule.ports.length === ports.length && rule.ports.every(isNeeded)
}
