import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import { formatShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import { selectingPoliciesAsWritten } from '../analysis/pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../analysis/policy-context.ts'
import { selectedPods } from '../analysis/selected-pods.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS } from '../model/parts.ts'
import { formatPodSelector } from '../model/selector-words.ts'
import { allowsAllTraffic, describeImpliedTypes, formatDirection } from './direction-words.ts'
import { describePodMatches } from './found.ts'
import { describeIncompleteness } from './partly-read.ts'
import { formatPolicyNamespace } from './peer-words.ts'

/** The effect of the whole policy. */
export function wholePolicyHover(context: PolicyContext): string {
  const { policy } = context
  const { name } = policy.metadata
  return joinParagraphs(
    `**NetworkPolicy${name === '' ? '' : ` ${escapeMarkdown(quoteIfNeeded(name))}`}**`,
    escapeMarkdown(formatSelectedPods(context)),
    describeImpliedTypes(context),
    directionHover(context, DIRECTIONS),
  )
}

/** "Selects pods with app=web in namespace shop. In these files: Deployment web." */
export function formatSelectedPods(context: PolicyContext): string {
  const { podSelector } = context.policy
  const words = `Selects ${formatPodSelector(podSelector)} in ${formatPolicyNamespace(context.policy)}.`
  return [words, describePodMatches(podSelector, context)].filter(Boolean).join(' ')
}

/** What the policy does in these directions, and what other policies add. */
export function directionHover(context: PolicyContext, directions: readonly Direction[]): string {
  const { policy } = context
  const isLimited = (direction: Direction) =>
    isolatesDirection(policy, direction) && !rulesForDirection(policy, direction).some(allowsAllTraffic)
  return joinParagraphs(
    ...directions.map(direction => formatDirection(context, direction)),
    directions.some(isLimited) ? formatOthers(context) : undefined,
    describeIncompleteness(policy, context),
  )
}

/** Names the other policies that select the same pods. Policies are additive, so these can allow more. */
function formatOthers(context: PolicyContext): string {
  const titles = listOverlappingPolicyTitles(context)
  if (titles.length === 0) return 'Traffic that another policy allows is also allowed.'
  return escapeMarkdown(
    `Other policies that select some or all of these pods: ${formatShortList(titles)}. Traffic that any of them allows is also allowed.`,
  )
}

/** Lists the other policies that select any of this policy's pods. Empty if the document is checked alone. */
function listOverlappingPolicyTitles(context: PolicyContext): string[] {
  const { policy, hasDeployed } = context
  if (!hasDeployed || policy.podSelector.incomplete) return []
  const { name } = policy.metadata
  const titles = selectedPods(context).flatMap(pod =>
    selectingPoliciesAsWritten(pod, context)
      .filter(otherPolicy => isOtherPolicy(context, otherPolicy))
      // Another file can contain the same policy, for example another version of it.
      .filter(otherPolicy => name === '' || otherPolicy.policy.metadata.name !== name)
      .map(({ title }) => title),
  )
  return [...new Set(titles)]
}
