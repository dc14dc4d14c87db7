import { escapeMarkdown, paragraphs } from '../../../base/markdown.ts'
import { capital } from '../../../base/wording.ts'
import { selectsAll } from '../../../objects/selectors.ts'
import type { Direction, NetworkPolicyRule, Peer } from '../model.ts'
import type { PolicyContext } from '../policy-context.ts'
import { blockHover } from './block-hover.ts'
import { peersFound } from './found.ts'
import { partlyRead } from './partly-read.ts'
import { peerInWords } from './peer-words.ts'

/** At most this many peers are shown; a rule may have thousands. */
const MOST = 8

/** `from` or `to`: all peers; undefined if a template fills them in. */
export function peersHover(rule: NetworkPolicyRule, review: PolicyContext): string | undefined {
  const { direction, peers, partial } = rule
  const title = `**${direction === 'Ingress' ? 'from' : 'to'}**`
  if (peers.length === 0) return partial ? undefined : `${title} · ${EMPTY[direction]}`
  const shown = peers.slice(0, MOST).map(peer => escapeMarkdown(peerInWords(peer, review.policy)))
  const found = escapeIfGiven(peersFound(peers, review))
  if (peers.length === 1) return paragraphs(`${title} · ${shown[0]}`, found, partlyRead(rule))
  const rest = peers.length > MOST ? `And ${peers.length - MOST} more.` : undefined
  const lines = shown.map((words, i) => `${i + 1}. ${words}`).join('\n')
  return paragraphs(
    `${title} · any one of these ${peers.length} peers is enough (OR):`,
    lines,
    rest,
    found,
    partlyRead(rule),
  )
}

const EMPTY: Readonly<Record<Direction, string>> = {
  Ingress: 'empty: from everywhere, inside and outside the cluster.',
  Egress: 'empty: to everywhere, inside and outside the cluster.',
}

/** One peer, at its dash. */
export function peerHover(peer: Peer, rule: NetworkPolicyRule, review: PolicyContext): string | undefined {
  const { podSelector, namespaceSelector, ipBlock, partial } = peer
  if (ipBlock) return paragraphs(orInWords(peer, rule), blockHover(ipBlock))
  if (!podSelector && !namespaceSelector && partial) return undefined
  const words = escapeMarkdown(peerSentence(peer, review))
  return paragraphs(orInWords(peer, rule), words, escapeIfGiven(peersFound([peer], review)))
}

const escapeIfGiven = (text: string | undefined): string | undefined => text && escapeMarkdown(text)

/** "Pods with app=web in namespaces with team=ops. Both selectors must match (AND)." */
function peerSentence(peer: Peer, review: PolicyContext): string {
  const { podSelector, namespaceSelector } = peer
  if (!podSelector && !namespaceSelector) return 'Empty peer. kube-apiserver rejects it.'
  const words = capital(peerInWords(peer, review.policy))
  if (!namespaceSelector) return `${words}, not in other namespaces.`
  const isBoth = podSelector && !selectsAll(podSelector) && !selectsAll(namespaceSelector)
  return isBoth ? `${words}. Both selectors must match (AND).` : `${words}.`
}

/** Set if a peer is one of several. */
export const orInWords = ({ index }: Peer, { peers }: NetworkPolicyRule): string | undefined =>
  peers.length > 1 ? `**Peer ${index + 1} of ${peers.length}** · any one of them is enough (OR)` : undefined
