import { atEntry, atValue } from '../../../../yaml/path.ts'
import { type StepDraft, truthToStepResult } from '../../../contract/explanation.ts'
import { formatConditions, hasConditions, type Truth } from '../../../contract/truth.ts'
import { joinShortList, unquoted } from '../../../shared/quoting.ts'
import { type Action, actionOfRule, networkRuleLabel } from '../../model/model.ts'
import { isUnresolvedPortName } from '../port-result.ts'
import type { NetworkPolicyRuleResult, PeerResult, PortResult, ShownSide, SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { findNearPeer, isNearMiss } from './closest-rule.ts'
import { formatPeerCause, formatPeerMatchPhrase } from './peer-words.ts'
import { findNearestPort, formatPolicyPort, formatPortCause, formatRequestedPort } from './port-words.ts'

/**
 * Builds the trace step for a rule, with its peers and ports as children. The step points at the deciding part.
 * `isClosest` marks the rule that needs the smallest repair.
 */
export function buildNetworkRuleStep(
  evaluation: NetworkPolicyRuleResult,
  side: ShownSide,
  resolvedRequest: ResolvedConnection,
  isClosest: boolean,
): StepDraft {
  const { rule, peers, ports, matches, isReached } = evaluation
  if (!isReached)
    return {
      role: 'rule',
      label: networkRuleLabel(rule),
      result: 'not-reached',
      reason: 'an earlier rule decides',
      at: atEntry(rule.path),
    }
  const steps = [...peers.map(peer => peerStep(peer, side)), ...ports.map(port => portStep(port, resolvedRequest))]
  const { reason, at, brief } = (matches === false ? failureOf : matchOf)(evaluation, side, resolvedRequest)
  const isShownAsNearMiss = side.isDeciding && side.verdict !== 'allowed' && isNearMiss(evaluation, side)
  return {
    role: 'rule',
    label: networkRuleLabel(rule),
    result: resultOf(evaluation, side),
    reason: isShownAsNearMiss && matches === false ? `${reason} (near miss)` : reason,
    at,
    ...((matches === false ? isShownAsNearMiss : side.isDeciding) && { brief: brief ?? reason }),
    ...(isShownAsNearMiss && { near: true }),
    ...(matches === true && rule.action === 'Deny' && { denies: true }),
    ...(isShownAsNearMiss && isClosest && { decides: true }),
    // The reason of a matching rule already names its peer and port, so the children are marked as repeats.
    ...(steps.length > 0 && { steps: matches !== false ? steps.map(step => ({ ...step, repeats: true })) : steps }),
  }
}

/** A rule of Cilium that denies a connection wins over those that allow it. */
const resultOf = ({ rule, matches }: NetworkPolicyRuleResult, { verdict }: SideResult): StepDraft['result'] =>
  matches === true && actionOfRule(rule) === 'Accept' && verdict === 'denied'
    ? 'not-reached'
    : truthToStepResult(matches)

export const EFFECTS: Readonly<Record<Action, string>> = {
  Accept: 'allows it',
  Deny: 'denies it',
  Pass: 'passes it on',
}

const effectOf = ({ rule }: NetworkPolicyRuleResult, { verdict, ruling }: SideResult): string =>
  actionOfRule(rule) === 'Accept' && verdict === 'denied' && ruling ? 'would allow it' : EFFECTS[actionOfRule(rule)]

type StepDetails = Pick<StepDraft, 'reason' | 'brief' | 'at'>

function matchOf(
  evaluation: NetworkPolicyRuleResult,
  side: SideResult,
  resolvedConnection: ResolvedConnection,
): StepDetails {
  const { rule, peers, ports, matches } = evaluation
  const peer = peers.find(({ matches }) => matches !== false)
  const port = ports.find(({ matches }) => matches !== false)
  const who = peer ? formatMatchingPeer(peer, side) : anyone(side)
  const what = port ? formatPortCause(port, resolvedConnection.connection, resolvedConnection.to) : 'every port'
  const condition = hasConditions(matches) ? ` if ${formatConditions(matches)}` : ''
  const brief = `${effectOf(evaluation, side)}${condition}`
  return { reason: `${brief} (${who}; ${what})`, brief, at: atEntry(rule.path) }
}

/** "peer 1 selects shop/web". The rule states the conditions of a selector, so they are not repeated here. */
function formatMatchingPeer(result: PeerResult, { otherEnd }: SideResult): string {
  const label = `peer ${result.peer.index + 1}`
  if (result.cause.type !== 'selected') return `${label}: ${formatPeerMatchPhrase(result, otherEnd)}`
  return hasConditions(result.matches) ? label : `${label} ${formatPeerMatchPhrase(result, otherEnd)}`
}

const anyone = ({ side }: SideResult): string => (side === 'egress' ? 'any destination' : 'any source')

/** Describes why a rule does not match, and locates the peer or port at fault. */
function failureOf(
  evaluation: NetworkPolicyRuleResult,
  side: SideResult,
  resolvedRequest: ResolvedConnection,
): StepDetails {
  const { rule, peers, ports, peerMatches, portMatches } = evaluation
  if (rule.noMatch !== undefined) return { reason: `${rule.noMatch}, so it does not match`, at: atEntry(rule.path) }
  if (peerMatches !== false) {
    const peerPhrase = peers.length > 0 ? formatPeerMatch(peerMatches) : `is for ${anyone(side)}`
    const at = atValue(placeOfPorts(evaluation))
    const brief = describePortMismatch(evaluation, resolvedRequest)
    // The text for a port name that does not resolve has its own "but".
    const isUnresolved = ports.length === 1 && ports.every(({ cause }) => isUnresolvedPortName(cause))
    return { reason: `${peerPhrase}${isUnresolved ? ' and' : ', but'} ${brief}`, brief, at }
  }
  const { title } = side.otherEnd
  if (portMatches === false)
    return {
      reason: `${describePortMismatch(evaluation, resolvedRequest)}, and no peer matches ${title}`,
      at: atEntry(rule.path),
    }
  const nearMissPeer = findNearPeer(evaluation, side)
  const shownPeer = nearMissPeer ?? (peers.length === 1 ? peers[0] : undefined)
  if (!shownPeer) return { reason: `none of its ${peers.length} peers matches ${title}`, at: atEntry(rule.path) }
  return {
    reason: formatPeerMatchPhrase(shownPeer, side.otherEnd),
    brief: formatPeerCause(shownPeer, side.otherEnd),
    at: atValue(shownPeer.at),
  }
}

/** For a rule whose peers are not ruled out. An unknown address or label only may match. */
const formatPeerMatch = (peerMatches: Truth): string =>
  hasConditions(peerMatches) ? 'may match the peer' : 'matches the peer'

/** Describes why a rule's ports do not match: "allows TCP 5433, not TCP 5432", or that a port name does not resolve. */
export function describePortMismatch(
  { rule, ports }: NetworkPolicyRuleResult,
  { connection, to }: ResolvedConnection,
): string {
  const verb = actionOfRule(rule) === 'Accept' ? 'allows' : 'is for'
  const nearestPort = ports.length === 1 ? ports[0] : findNearestPort(ports)
  if (nearestPort) return `${verb} ${formatPortCause(nearestPort, connection, to)}`
  const portTexts = ports.map(({ port }) => formatPolicyPort(port))
  return `${verb} ${joinShortList(portTexts, 'and', unquoted)}, not ${formatRequestedPort(connection)}`
}

const placeOfPorts = ({ rule, ports }: NetworkPolicyRuleResult) =>
  (ports.length === 1 ? ports[0] : findNearestPort(ports))?.at ?? [...rule.path, 'ports']

const peerStep = (evaluation: PeerResult, { otherEnd: peer }: SideResult): StepDraft => ({
  label: `peer ${evaluation.peer.index + 1}`,
  result: truthToStepResult(evaluation.matches),
  reason: formatPeerMatchPhrase(evaluation, peer),
  at: atValue(evaluation.at),
})

const portStep = (evaluation: PortResult, { connection, to }: ResolvedConnection): StepDraft => ({
  label: `port ${evaluation.port.index + 1}`,
  result: truthToStepResult(evaluation.matches),
  reason: formatPortCause(evaluation, connection, to),
  at: atValue(evaluation.at),
})
