import { escapeMarkdown, joinParagraphs } from '../../../base/markdown.ts'
import { formatShortList, quoteIfNeeded } from '../../quoting.ts'
import { isolatesDirection } from '../defaults.ts'
import { type Direction, rulesForDirection } from '../model.ts'
import { DIRECTIONS } from '../parts.ts'
import { selectingPoliciesAsWritten } from '../pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { selectedPods } from '../selected-pods.ts'
import { allowsAllTraffic, describeImpliedTypes, directionInWords } from './direction-words.ts'
import { describePodMatches } from './found.ts'
import { describeIncompleteness } from './partly-read.ts'
import { policyNamespaceInWords } from './peer-words.ts'
import { podSelectorInWords } from './selector-words.ts'

/** The effect of the whole policy. */
export function wholePolicyHover(target: PolicyContext): string {
  const { policy } = target
  const { name } = policy.metadata
  return joinParagraphs(
    `**NetworkPolicy${name === '' ? '' : ` ${escapeMarkdown(quoteIfNeeded(name))}`}**`,
    escapeMarkdown(selectedPodsInWords(target)),
    describeImpliedTypes(target),
    directionHover(target, DIRECTIONS),
  )
}

/** "Selects pods with app=web in namespace shop. In these files: Deployment web." */
export function selectedPodsInWords(target: PolicyContext): string {
  const { podSelector } = target.policy
  const words = `Selects ${podSelectorInWords(podSelector)} in ${policyNamespaceInWords(target.policy)}.`
  return [words, describePodMatches(podSelector, target)].filter(Boolean).join(' ')
}

/** What the policy does in these directions, and what other policies add. */
export function directionHover(target: PolicyContext, directions: readonly Direction[]): string {
  const { policy } = target
  const isLimited = (direction: Direction) =>
    isolatesDirection(policy, direction) && !rulesForDirection(policy, direction).some(allowsAllTraffic)
  return joinParagraphs(
    ...directions.map(direction => directionInWords(target, direction)),
    directions.some(isLimited) ? othersInWords(target) : undefined,
    describeIncompleteness(policy),
  )
}

/** Policies are additive, so others for the same pods can allow more. */
function othersInWords(target: PolicyContext): string {
  const titles = othersOf(target)
  if (titles.length === 0) return 'Traffic that another policy allows is also allowed.'
  return escapeMarkdown(
    `Other policies that select some or all of these pods: ${formatShortList(titles)}. Traffic that any of them allows is also allowed.`,
  )
}

function othersOf(target: PolicyContext): string[] {
  const { policy, hasDeployed } = target
  if (!hasDeployed || policy.podSelector.incomplete) return []
  const { name } = policy.metadata
  const titles = selectedPods(target).flatMap(pod =>
    selectingPoliciesAsWritten(pod, target)
      .filter(otherPolicy => isOtherPolicy(target, otherPolicy))
      // Another file can contain the same policy, for example another version of it.
      .filter(otherPolicy => name === '' || otherPolicy.policy.metadata.name !== name)
      .map(({ title }) => title),
  )
  return [...new Set(titles)]
}
