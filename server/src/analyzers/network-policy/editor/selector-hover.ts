import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import { capitalize } from '../../../base/wording.ts'
import { NAMESPACE_NAME_LABEL } from '../../../kubernetes/names.ts'
import type { LabelSelector, SelectorRequirement } from '../../../objects/selectors.ts'
import type { Path } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import type { NetworkPolicyRule, Peer } from '../model/model.ts'
import { describeLabelCondition, formatNamespaceSelector, formatPodSelector } from '../model/selector-words.ts'
import { describeNamespaceMatches, describePeerMatches, describePodMatches } from './found.ts'
import { formatPeerAlternatives, peerHover } from './peer-hover.ts'
import { formatSelectedPods } from './policy-hover.ts'

/** Returns the hover for spec.podSelector. `rest` is the path inside the selector. */
export function podSelectorHover(rest: Path, context: PolicyContext): string {
  const requirement = conditionAt(context.policy.podSelector, rest)
  return requirement
    ? formatWithMatches(
        describeLabelCondition(requirement),
        describePodMatches(toSingleConditionSelector(requirement), context),
      )
    : escapeMarkdown(formatSelectedPods(context))
}

/** Returns the hover for a peer's podSelector, or for the condition at `rest` inside it. */
export function peerPodsHover(
  rest: Path,
  peer: Peer,
  rule: NetworkPolicyRule,
  context: PolicyContext,
): string | undefined {
  const requirement = peer.podSelector && conditionAt(peer.podSelector, rest)
  if (!requirement) return peerHover(peer, rule, context)
  return formatWithMatches(
    describeLabelCondition(requirement),
    describePeerMatches([{ ...peer, podSelector: toSingleConditionSelector(requirement) }], context),
  )
}

/** Returns the hover for a peer's namespaceSelector, or for the condition at `rest` inside it. */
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
    const isNameLabel = requirement.key === NAMESPACE_NAME_LABEL
    const nameLabelNote = isNameLabel
      ? 'Every namespace has this label; its value is the name of the namespace.'
      : undefined
    return joinParagraphs(
      formatWithMatches(
        describeLabelCondition(requirement),
        describeNamespaceMatches(toSingleConditionSelector(requirement), context),
      ),
      nameLabelNote,
    )
  }
  const podsSentence = podSelector
    ? `Together with the podSelector: ${formatPodSelector(podSelector)} in these namespaces (AND).`
    : 'No podSelector: all pods in these namespaces.'
  return joinParagraphs(
    formatPeerAlternatives(peer, rule),
    formatWithMatches(
      `${capitalize(formatNamespaceSelector(namespaceSelector))}.`,
      describeNamespaceMatches(namespaceSelector, context),
    ),
    formatWithMatches(podsSentence, describePeerMatches([peer], context)),
  )
}

const formatWithMatches = (words: string, matchesText: string | undefined): string =>
  escapeMarkdown(matchesText === undefined ? words : `${words} ${matchesText}`)

/** The condition at a path inside a selector. */
function conditionAt({ path, matchLabels, matchExpressions }: LabelSelector, [list, at]: Path) {
  if (list === 'matchExpressions' && typeof at === 'number') return matchExpressions[at]
  const value = list === 'matchLabels' && typeof at === 'string' ? matchLabels.get(at) : undefined
  if (value === undefined) return undefined
  return { path, key: String(at), operator: 'In', values: [value], incomplete: hasPlaceholder(value) }
}

const toSingleConditionSelector = (condition: SelectorRequirement): LabelSelector => ({
  path: condition.path,
  matchLabels: new Map(),
  matchExpressions: [condition],
  incomplete: condition.incomplete,
})
