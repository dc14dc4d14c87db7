import type { Connection } from '../../../../api/request.ts'
import { capitalize, listAnd } from '../../../../base/wording.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { NODE } from '../../../../request/line/well-known-ends.ts'
import type { Reason } from '../../../contract/explanation.ts'
import { withNotes } from '../../../contract/explanation.ts'
import { formatConditions } from '../../../contract/truth.ts'
import { leadWithUnknownNames, type UnknownName, withUnknownNames } from '../../../shared/unknown-names.ts'
import type { NetworkPolicyRule } from '../../model/model.ts'
import { assumptionsOfSide } from '../assumptions.ts'
import { describeMeshVerdict } from '../istio/words.ts'
import type { EvaluatedConnection } from '../outcome.ts'
import type { SideResult } from '../results.ts'
import type { ResolvedConnection } from '../side-result.ts'
import { findClosestNetworkRule } from './closest-rule.ts'
import { describeMissingLabel, describeMisspelledCause, findMisspelledCause } from './misspelled-policies.ts'
import { formatAdmittedPods, formatPeerMatchPhrase } from './peer-words.ts'
import { formatRequestedPort } from './port-words.ts'
import { describePortMismatch } from './rule-step.ts'
import {
  findAllowingRule,
  formatAllowingRule,
  formatAssumption,
  formatIsolates,
  formatNetworkRuleTitle,
  formatRuling,
  formatSide,
  listDenyingPolicies,
} from './side-words.ts'

/**
 * Picks the sides to explain, by precedence: sides that deny, sides whose verdict is uncertain, then sides whose rules
 * allow the connection.
 */
export function findDecidingSides({ egress, ingress }: EvaluatedConnection): SideResult[] {
  const sides = [egress, ingress]
  const candidates = [
    sides.filter(({ verdict }) => verdict === 'denied'),
    sides.filter(({ verdict, why }) => verdict === 'depends' && why !== 'policies'),
    sides.filter(({ verdict, likely }) => verdict === 'depends' && likely === 'denied').slice(0, 1),
    sides.filter(({ verdict }) => verdict === 'depends'),
    sides.filter(({ why }) => why === 'policies'),
    sides.filter(({ passes }) => passes.length > 0),
  ]
  return candidates.find(({ length }) => length > 0) ?? sides
}

/** The case that an answer explains, and the conditions that lead to it: "db is in shop", "shop/db has role=db". */
export interface ShownCase {
  evaluated: EvaluatedConnection
  conditions: readonly string[]
}

/** The ends that no file defines. */
interface UnknownEnds {
  unknown: readonly UnknownName[]
  /** The connection with the similar names that the files have. */
  meant: Connection
  /** The verdict depends on the labels or namespaces of these ends. */
  decides: boolean
}

/**
 * Builds the reason for a verdict: the main sentence, its conditions, and notes on assumptions and unknown names. For
 * example, "Ingress rule 1 of db/from-shop allows TCP 5433, not TCP 5432".
 */
export function describeConnectionVerdict(
  { evaluated, conditions: caseConditions }: ShownCase,
  { unknown: unknownEnds, meant: suggestedRequest, decides }: UnknownEnds,
  cluster: ManifestIndex,
): Reason {
  const { resolvedConnection, egress, ingress, ports } = evaluated
  const sides = [egress, ingress]
  const decidingSides = findDecidingSides(evaluated)
  const [mainSide = egress] = decidingSides
  // The uncertainty comes from outside the rules, such as hostNetwork or another policy engine, so no verdict is
  // likely.
  const isUndecidable = mainSide.verdict === 'depends' && mainSide.why !== 'policies'
  const likelyVerdict = mainSide.verdict === 'depends' ? mainSide.likely : mainSide.verdict
  const formatLikelyVerdict = () =>
    likelyVerdict === 'denied'
      ? decidingSides.flatMap(side => formatDenial(side, resolvedConnection))
      : [formatAllowed(decidingSides)]
  const [text = '', ...details] = isUndecidable ? [formatUnread(mainSide)] : formatLikelyVerdict()
  const sideConditions =
    mainSide.verdict === 'depends' && !isUndecidable ? decidingSides.flatMap(({ conditions }) => conditions) : []
  const conditions = [...caseConditions, ...(sideConditions.length > 0 ? [formatConditions(sideConditions)] : [])]
  // The text about a pod and its node already states that assumption.
  const exemptSide = likelyVerdict === 'denied' ? undefined : findExemptSide(decidingSides)
  const isAboutNode = (isUndecidable ? mainSide : exemptSide)?.why === 'node-local'
  const assumptionNotes = sides.flatMap(side =>
    assumptionsOfSide(side, cluster)
      // Every answer about Cilium has this one, so it is listed with the target's assumptions.
      .filter(assumption => assumption !== 'cilium-defaults')
      .filter(assumption => evaluated.outcome.assumes.includes(assumption))
      .filter(assumption => assumption !== 'node-local' || side.why !== 'node-local' || !isAboutNode)
      .map(assumption => formatAssumption(assumption, side)),
  )
  const networkReason = {
    text,
    notes: [
      ...details,
      ...(isUndecidable ? [] : decidingSides.flatMap(listSideNotes)),
      ...new Set(sides.flatMap(rejectionsOf)),
      ...(ports?.notes ?? []),
      ...new Set(assumptionNotes.map(capitalize)),
    ],
    conditions,
    ...(conditions.length > 0 &&
      !isUndecidable && { outcomeIf: ports ? `is ${likelyVerdict} on ${ports.words}` : `is ${likelyVerdict}` }),
  }
  const reason = addMeshReason(networkReason, { evaluated, conditions: caseConditions }, cluster)
  if (decides) return leadWithUnknownNames(reason, unknownEnds, suggestedRequest)
  const labelsSuffix = `; ${unknownEnds.length > 1 ? 'their' : 'its'} labels do not matter`
  return withUnknownNames(reason, unknownEnds, suggestedRequest, labelsSuffix)
}

/** Whether the reason of an answer is about Istio, and not about the network policies. */
export function isDecidedByMesh({ mesh, egress, ingress }: EvaluatedConnection): boolean {
  const sides = [egress, ingress]
  if (!mesh || sides.some(({ verdict }) => verdict === 'denied')) return false
  if (mesh.verdict === 'denied') return true
  if (sides.some(({ verdict }) => verdict === 'depends')) return false
  return (
    mesh.verdict === 'depends' || (mesh.shown.cause.type !== 'open' && sides.every(({ why }) => why !== 'policies'))
  )
}

function addMeshReason(reason: Reason, { evaluated, conditions }: ShownCase, cluster: ManifestIndex): Reason {
  const { mesh, ports, outcome } = evaluated
  if (!mesh) return reason
  const meshReason = describeMeshVerdict(mesh, cluster)
  if (!isDecidedByMesh(evaluated)) {
    if (mesh.verdict === 'denied') return withNotes(reason, meshReason.text)
    if (mesh.verdict === 'depends' && outcome.allowed !== false)
      return withNotes(
        reason,
        `Istio's verdict also depends on ${listAnd([...new Set(mesh.conditions.map(({ on }) => on))])}`,
      )
    return mesh.shown.cause.type === 'rule' && outcome.allowed !== false ? withNotes(reason, meshReason.text) : reason
  }
  const allConditions = [...conditions, ...(meshReason.conditions ?? [])]
  const { likely } = mesh.shown
  return {
    text: meshReason.text,
    notes: [...(meshReason.notes ?? []), ...(mesh.verdict === 'allowed' ? (reason.notes ?? []) : (ports?.notes ?? []))],
    conditions: allConditions,
    ...(allConditions.length > 0 && likely && { outcomeIf: ports ? `is ${likely} on ${ports.words}` : `is ${likely}` }),
  }
}

/** Returns notes on a side's Pass rules, and on a matching rule whose layer 7 filters are not evaluated. */
function listSideNotes({ side, otherEnd, passes, ruling, policies, verdict }: SideResult): string[] {
  const passRules = passes.filter(pass => pass.evaluation !== ruling?.evaluation)
  const allowingRules = policies.flatMap(policy =>
    policy.allows === false
      ? []
      : policy.rules.flatMap(ruleResult => (ruleResult.matches === false ? [] : { policy, rule: ruleResult.rule })),
  )
  const isUnevaluated = ({ filters = [], ports }: NetworkPolicyRule) =>
    filters.some(path => !otherEnd.http || path.at(-1) !== 'rules' || !ports.some(({ http }) => http))
  const proxiedRule = verdict === 'denied' ? undefined : allowingRules.find(({ rule }) => isUnevaluated(rule))
  return [
    ...passRules.map(pass => `${capitalize(side)} ${formatRuling(pass)}`),
    ...(proxiedRule
      ? [
          `A proxy filters the requests for ${side} ${formatNetworkRuleTitle(proxiedRule.rule, proxiedRule.policy.indexed)}; this is not evaluated`,
        ]
      : []),
  ]
}

const rejectionsOf = ({ rejected }: SideResult): string[] =>
  rejected.map(({ title, policy }) => `${title} is left out; Cilium rejects it, because ${policy.extension?.rejection}`)

const formatUnread = (side: SideResult): string =>
  `${side.why === 'other-engine' ? 'It is up to ' : ''}${formatSideSentence(side)}`

/** The other texts of an exempt side start with a name, which must keep its case. */
function formatSideSentence(side: SideResult): string | undefined {
  const text = formatSide(side)
  return text && side.why === 'node-local' && side.otherEnd.requestName === NODE ? capitalize(text) : text
}

const isOpenByDefault = ({ why }: SideResult): boolean => why === 'unselected' || why === 'unmatched'

const isPassing = ({ ruling }: SideResult): boolean => ruling?.evaluation.rule.action === 'Pass'

/** If no rule allows the connection, finds the side that is exempt from policies, such as a pod that connects to itself. */
function findExemptSide(sides: readonly SideResult[]): SideResult | undefined {
  if (sides.some(side => isPassing(side) || side.why === 'policies')) return undefined
  return sides.find(side => !isOpenByDefault(side) && side.why !== 'address')
}

/**
 * Explains why a connection is allowed, by precedence: a Pass rule, allow rules, an exemption such as loopback, or that
 * no policy isolates the pods.
 */
function formatAllowed(sides: readonly SideResult[]): string {
  const passingSide = sides.find(isPassing)
  if (passingSide?.ruling) return `${capitalize(passingSide.side)} ${formatRuling(passingSide.ruling)}`
  const rulePhrases = sides.flatMap(side => (side.why === 'policies' ? `${side.side} ${formatAllowingRule(side)}` : []))
  if (rulePhrases.length > 0)
    return capitalize(
      `${rulePhrases.join(' and ')} allow${rulePhrases.length > 1 ? '' : 's'} it${formatAdmittedPeer(sides)}`,
    )
  const exemptSide = findExemptSide(sides)
  const sideText = exemptSide && formatSideSentence(exemptSide)
  const unisolatedEnds = sides
    .filter(isOpenByDefault)
    .map(({ side, selectedEnd }) => `${selectedEnd.title} for ${side}`)
  const sentenceStart = sides.some(({ why }) => why === 'unmatched') ? 'No rule denies it, and no' : 'No'
  return (
    sideText ??
    (unisolatedEnds.length > 0
      ? `${sentenceStart} policy ${formatIsolates(sides.filter(isOpenByDefault))} ${unisolatedEnds.join(' or ')}`
      : 'Policies apply only to pods, and both ends are addresses')
  )
}

/** Says which pods the allowing rule admits, for ingress if both sides have one: ", from every pod in shop". */
function formatAdmittedPeer(sides: readonly SideResult[]): string {
  const side = sides.findLast(({ why }) => why === 'policies')
  const peer = side && findAllowingRule(side).evaluation?.peers.find(({ matches }) => matches !== false)
  const pods = peer && formatAdmittedPods(peer)
  return pods ? `, ${side.side === 'egress' ? 'to' : 'from'} ${pods}` : ''
}

/** The sentence that says why a side denies the connection; undefined if it does not. */
export const describeDenialCause = (side: SideResult, resolvedConnection: ResolvedConnection): string | undefined =>
  side.verdict === 'denied' ? formatDenial(side, resolvedConnection)[0] : undefined

/**
 * Explains a denial. The first sentence names the deny rule, a misspelled podSelector, the closest rule or the isolating
 * policies. The last can name a policy that misses the pod by one label.
 */
function formatDenial(sideResult: SideResult, resolvedRequest: ResolvedConnection): string[] {
  const { side, ruling: denyRule } = sideResult
  if (denyRule) return [`${capitalize(side)} ${formatRuling(denyRule)}`]
  const misspelledPolicy = findMisspelledCause(sideResult)
  if (misspelledPolicy) return [describeMisspelledCause(misspelledPolicy)]
  return [...formatIsolation(sideResult, resolvedRequest), ...describeMissingLabel(sideResult)]
}

/**
 * Says that no rule of the isolating policies allows a connection, or what the closest rule allows instead. A second sentence
 * can say why the nearest peer fails.
 */
function formatIsolation(sideResult: SideResult, resolvedRequest: ResolvedConnection): string[] {
  const { side, selectedEnd, otherEnd: peerEndpoint } = sideResult
  const closestRule = findClosestNetworkRule(sideResult)
  const policies = listDenyingPolicies(sideResult)
  if (!closestRule) {
    const titles = policies.map(({ indexed }) => indexed.title)
    if (
      policies.length > 0 &&
      policies.every(({ rules }) => rules.length > 0 && rules.every(({ rule }) => rule.action))
    )
      return [
        `No ${side} rule allows it, and ${titles[0]} isolates ${selectedEnd.title}`,
        `A deny rule also isolates, unless enableDefaultDeny.${side} is false`,
      ]
    if (titles.length > 2)
      return [`${titles.length} policies isolate ${selectedEnd.title}, and no ${side} rule allows it`]
    if (policies.some(({ rules }) => rules.some(({ rule }) => rule.noMatch === undefined)))
      return [`No ${side} rule of ${titles.join(' or ')} allows it`]
    return [describeDenyAll(titles, sideResult)]
  }
  const { rule, ports, peerMatches } = closestRule.evaluation
  const title = `${capitalize(side)} ${formatNetworkRuleTitle(rule, closestRule.policy.indexed)}`
  if (peerMatches !== false) return [`${title} ${describePortMismatch(closestRule.evaluation, resolvedRequest)}`]
  const nearMissPeer = closestRule.nearPeer
  const direction = side === 'egress' ? 'to' : 'from'
  return [
    `${title} allows ${ports.length > 0 ? formatRequestedPort(resolvedRequest.connection) : 'every port'}, but not ${direction} ${peerEndpoint.title}`,
    ...(nearMissPeer
      ? [`Peer ${nearMissPeer.peer.index + 1}: ${formatPeerMatchPhrase(nearMissPeer, peerEndpoint)}`]
      : []),
  ]
}

/**
 * Formats "X denies all ingress of Y". Adds "the policy" and "the pod" if both have the same name, as is common in
 * charts.
 */
function describeDenyAll(titles: readonly string[], { side, selectedEnd }: SideResult): string {
  const denial = `${titles.join(' and ')} ${titles.length > 1 ? 'deny' : 'denies'} all ${side}`
  if (!titles.includes(selectedEnd.title)) return `${denial} of ${selectedEnd.title}`
  return `${titles.length > 1 ? 'The policies' : 'The policy'} ${denial} of the pod ${selectedEnd.title}`
}
