import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import { capitalize } from '../../../base/wording.ts'
import { NAMESPACE_NAME_LABEL } from '../../../cluster/read-namespace.ts'
import type { LabelSelector, SelectorRequirement } from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { NetworkPolicyRule, Peer } from '../model.ts'
import type { PolicyContext } from '../policy-context.ts'
import { describeNamespaceMatches, describePeerMatches, describePodMatches } from './found.ts'
import { formatPeerAlternatives, peerHover } from './peer-hover.ts'
import { formatSelectedPods } from './policy-hover.ts'
import { describeLabelCondition, formatNamespaceSelector, formatPodSelector } from './selector-words.ts'

/** spec.podSelector; `rest` is the path inside it. */
export function podSelectorHover(rest: Path, context: PolicyContext): string {
  const requirement = conditionAt(context.policy.podSelector, rest)
  return requirement
    ? told(describeLabelCondition(requirement), describePodMatches(only(requirement), context))
    : escapeMarkdown(formatSelectedPods(context))
}

/** The podSelector of a peer. */
export function peerPodsHover(
  rest: Path,
  peer: Peer,
  rule: NetworkPolicyRule,
  context: PolicyContext,
): string | undefined {
  const requirement = peer.podSelector && conditionAt(peer.podSelector, rest)
  if (!requirement) return peerHover(peer, rule, context)
  return told(
    describeLabelCondition(requirement),
    describePeerMatches([{ ...peer, podSelector: only(requirement) }], context),
  )
}

/** The namespaceSelector of a peer. */
export function peerNamespacesHover(
  rest: Path,
  peer: Peer,
  rule: NetworkPolicyRule,
  context: PolicyContext,
): string | undefined {
  const { namespaceSelector, podSelector } = peer
  if (!namespaceSelector) return undefined
  const requirement = conditionAt(namespaceSelector, rest)
  if (requirement) {
    const isName = requirement.key === NAMESPACE_NAME_LABEL
    const name = isName ? 'Every namespace has this label; its value is the name of the namespace.' : undefined
    return joinParagraphs(
      told(describeLabelCondition(requirement), describeNamespaceMatches(only(requirement), context)),
      name,
    )
  }
  const pods = podSelector
    ? `Together with the podSelector: ${formatPodSelector(podSelector)} in these namespaces (AND).`
    : 'No podSelector: all pods in these namespaces.'
  return joinParagraphs(
    formatPeerAlternatives(peer, rule),
    told(
      `${capitalize(formatNamespaceSelector(namespaceSelector))}.`,
      describeNamespaceMatches(namespaceSelector, context),
    ),
    told(pods, describePeerMatches([peer], context)),
  )
}

const told = (words: string, matchesText: string | undefined): string =>
  escapeMarkdown(matchesText === undefined ? words : `${words} ${matchesText}`)

/** The condition at a path inside a selector. */
function conditionAt({ path, matchLabels, matchExpressions }: LabelSelector, [list, at]: Path) {
  if (list === 'matchExpressions' && typeof at === 'number') return matchExpressions[at]
  const value = list === 'matchLabels' && typeof at === 'string' ? matchLabels.get(at) : undefined
  if (value === undefined) return undefined
  return { path, key: String(at), operator: 'In', values: [value], incomplete: hasPlaceholder(value) }
}

const only = (condition: SelectorRequirement): LabelSelector => ({
  path: condition.path,
  matchLabels: new Map(),
  matchExpressions: [condition],
  incomplete: condition.incomplete,
})
