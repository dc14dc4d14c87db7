import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import { capitalize } from '../../../base/wording.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { schemaAt } from '../../../objects/schema-terms.ts'
import type { Path } from '../../../yaml/path.ts'
import type { Spot } from '../../../yaml/spot.ts'
import type { CheckContext } from '../../contract/context.ts'
import { createPolicyContext, type PolicyContext } from '../analysis/policy-context.ts'
import { readNetworkPolicyObject } from '../evaluate/policy-of.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, type NetworkPolicyRule, type Peer, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS, SECTIONS } from '../model/parts.ts'
import { networkPolicySchema } from '../model/schema.ts'
import { exceptHover, ipBlockHover } from './block-hover.ts'
import { allowsAllTraffic, describeImpliedTypes, EVERYTHING, isPolicyTypeUnknown } from './direction-words.ts'
import { describePeerMatches } from './found.ts'
import { describeIncompleteness } from './partly-read.ts'
import { peerHover, peersHover } from './peer-hover.ts'
import { formatPeers, formatRulePorts } from './peer-words.ts'
import { directionHover, wholePolicyHover } from './policy-hover.ts'
import { portHover, portsHover } from './port-hover.ts'
import { peerNamespacesHover, peerPodsHover, podSelectorHover } from './selector-hover.ts'

type HoverText = string | undefined

/** The effect of the part of the policy at `path`. A key also gets its description from the schema. */
export function networkPolicyHover(
  object: KubernetesObject,
  { path, part }: Omit<Spot, 'span'>,
  context: CheckContext,
): HoverText {
  const relativePath = path.slice(object.path.length)
  const policyContext = () => createPolicyContext(object, readNetworkPolicyObject(object, context), context)
  if (WHOLE.has(relativePath.join('.')))
    return joinParagraphs(wholePolicyHover(policyContext()), escapeMarkdown(networkPolicySchema.description))
  const effect = relativePath[0] === 'spec' ? specHover(relativePath.slice(1), policyContext()) : undefined
  const schema = part === 'key' ? schemaAt(networkPolicySchema, relativePath) : undefined
  return effect && joinParagraphs(effect, schema && escapeMarkdown(schema.description))
}

const WHOLE: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata', 'metadata.name', 'spec'])

function specHover([field, ...rest]: Path, context: PolicyContext): HoverText {
  if (field === 'podSelector') return podSelectorHover(rest, context)
  if (field === 'policyTypes') return typesHover(rest, context)
  const direction = DIRECTIONS.find(candidate => SECTIONS[candidate] === field)
  return direction && sectionHover(direction, rest, context)
}

function typesHover([index]: Path, context: PolicyContext): HoverText {
  if (index === undefined) return joinParagraphs(describeImpliedTypes(context), directionHover(context, DIRECTIONS))
  const direction = DIRECTIONS.find(candidate => candidate === context.policy.policyTypes[Number(index)])
  return direction && directionHover(context, [direction])
}

/** Returns the hover for a path below `spec.ingress` or `spec.egress`, such as [0, 'from', 1, 'podSelector']. */
function sectionHover(
  direction: Direction,
  [ruleIndex, listKey, itemIndex, ...rest]: Path,
  context: PolicyContext,
): HoverText {
  if (ruleIndex === undefined) return directionHover(context, [direction])
  const rule = rulesForDirection(context.policy, direction)[Number(ruleIndex)]
  if (!rule) return undefined
  if (listKey === undefined) return ruleHover(rule, context)
  if (listKey === 'ports')
    return itemIndex === undefined ? portsHover(rule) : portAt(Number(itemIndex), rest, rule, context)
  if (listKey !== (direction === 'Ingress' ? 'from' : 'to')) return undefined
  if (itemIndex === undefined) return peersHover(rule, context)
  const peer = rule.peers[Number(itemIndex)]
  return peer && peerPartHover(rest, peer, rule, context)
}

const PORT_FIELDS: ReadonlySet<unknown> = new Set([undefined, 'port', 'protocol', 'endPort'])

function portAt(index: number, [field]: Path, rule: NetworkPolicyRule, context: PolicyContext): HoverText {
  const port = rule.ports[index]
  return port && PORT_FIELDS.has(field) ? portHover(port, rule, context) : undefined
}

function peerPartHover([part, ...rest]: Path, peer: Peer, rule: NetworkPolicyRule, context: PolicyContext): HoverText {
  switch (part) {
    case undefined:
      return peerHover(peer, rule, context)
    case 'podSelector':
      return peerPodsHover(rest, peer, rule, context)
    case 'namespaceSelector':
      return peerNamespacesHover(rest, peer, rule, context)
    case 'ipBlock':
      return blockPartHover(rest, peer, context)
  }
  return undefined
}

function blockPartHover([field, index]: Path, { ipBlock }: Peer, context: PolicyContext): HoverText {
  const except = field === 'except' && index !== undefined ? ipBlock?.except[Number(index)] : undefined
  if (except !== undefined) return exceptHover(except)
  return ipBlock && ipBlockHover(ipBlock, context)
}

/** What a rule allows. */
function ruleHover(rule: NetworkPolicyRule, context: PolicyContext): string {
  const { direction, index, peers } = rule
  const count = rulesForDirection(context.policy, direction).length
  return joinParagraphs(
    `**${direction} rule ${index + 1} of ${count}**`,
    escapeMarkdown(formatAllowed(rule, context)),
    escapeOf(describePeerMatches(peers, context)),
    effectOf(direction, context),
    describeIncompleteness(rule, context),
  )
}

function formatAllowed(rule: NetworkPolicyRule, { policy }: PolicyContext): string {
  const { direction } = rule
  if (allowsAllTraffic(rule)) {
    const noOverrideClause = isolatesDirection(policy, direction) ? ', and no other NetworkPolicy can block that' : ''
    return `${capitalize(EVERYTHING[direction])}${noOverrideClause}.`
  }
  const peers = formatPeers(rule, policy, ANYWHERE[direction])
  const peersPhrase = direction === 'Ingress' && rule.peers.length > 1 ? `${peers},` : peers
  return direction === 'Ingress'
    ? `${capitalize(peersPhrase)} can connect to the selected pods: ${formatRulePorts(rule)}.`
    : `The selected pods can connect to ${peersPhrase}: ${formatRulePorts(rule)}.`
}

const ANYWHERE: Readonly<Record<Direction, string>> = {
  Ingress: 'everyone, inside and outside the cluster,',
  Egress: 'everything, inside and outside the cluster',
}

function effectOf(direction: Direction, context: PolicyContext): string | undefined {
  if (isolatesDirection(context.policy, direction) || isPolicyTypeUnknown(context, direction)) return undefined
  return `No effect: policyTypes does not list ${direction}.`
}

const escapeOf = (text: string | undefined): string | undefined => text && escapeMarkdown(text)
