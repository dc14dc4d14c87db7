import { escapeMarkdown, joinParagraphs, numberFirstItems } from '../../../base/markdown.ts'
import { capitalize } from '../../../base/wording.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { Direction, NetworkPolicyRule, Peer } from '../model/model.ts'
import { ipBlockHover } from './block-hover.ts'
import { describePeerMatches } from './found.ts'
import { describeIncompleteness } from './partly-read.ts'
import { formatPeer } from './peer-words.ts'

/** Returns the hover for `from` or `to`, which lists all peers. Returns undefined if a template generates the list. */
export function peersHover(rule: NetworkPolicyRule, context: PolicyContext): string | undefined {
  const { direction, peers, incomplete } = rule
  const title = `**${direction === 'Ingress' ? 'from' : 'to'}**`
  const [first] = peers
  if (!first) return incomplete ? undefined : `${title} · ${EMPTY[direction]}`
  const toMarkdown = (peer: Peer) => escapeMarkdown(formatPeer(peer, context.policy))
  const matchesText = escapeIfGiven(describePeerMatches(peers, context))
  if (peers.length === 1)
    return joinParagraphs(`${title} · ${toMarkdown(first)}`, matchesText, describeIncompleteness(rule, context))
  const lines = numberFirstItems(peers, (peer, i) => `${i + 1}. ${toMarkdown(peer)}`)
  return joinParagraphs(
    `${title} · any one of these ${peers.length} peers is enough (OR):`,
    lines,
    matchesText,
    describeIncompleteness(rule, context),
  )
}

const EMPTY: Readonly<Record<Direction, string>> = {
  Ingress: 'empty: from everywhere, inside and outside the cluster.',
  Egress: 'empty: to everywhere, inside and outside the cluster.',
}

/** Returns the hover for one peer, shown on the dash of its list item. */
export function peerHover(peer: Peer, rule: NetworkPolicyRule, context: PolicyContext): string | undefined {
  const { podSelector, namespaceSelector, ipBlock, incomplete } = peer
  if (ipBlock) return joinParagraphs(formatPeerAlternatives(peer, rule), ipBlockHover(ipBlock, context))
  if (!podSelector && !namespaceSelector && incomplete) return undefined
  const words = escapeMarkdown(peerSentence(peer, context))
  return joinParagraphs(formatPeerAlternatives(peer, rule), words, escapeIfGiven(describePeerMatches([peer], context)))
}

const escapeIfGiven = (text: string | undefined): string | undefined => text && escapeMarkdown(text)

/** "Pods with app=web in namespaces with team=ops. Both selectors must match (AND)." */
function peerSentence(peer: Peer, context: PolicyContext): string {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector && !namespaceSelector) return 'Empty peer. kube-apiserver rejects it.'
  const words = capitalize(formatPeer(peer, context.policy))
  if (!namespaceSelector) return `${words}, not in other namespaces.`
  const isBoth = podSelector && !selectsAll(podSelector) && !selectsAll(namespaceSelector)
  return isBoth ? `${words}. Both selectors must match (AND).` : `${words}.`
}

/** Returns the heading "Peer 1 of 3", or undefined for a rule's only peer. */
export const formatPeerAlternatives = ({ index }: Peer, { peers }: NetworkPolicyRule): string | undefined =>
  peers.length > 1 ? `**Peer ${index + 1} of ${peers.length}** · any one of them is enough (OR)` : undefined
