import { escapeMarkdown, paragraphs } from '../../../base/markdown.ts'
import { selects } from '../../../objects/selectors.ts'
import { formatShortList, quoteIfNeeded } from '../../quoting.ts'
import { isolates, namespaceOf } from '../defaults.ts'
import { type Direction, rulesForDirection } from '../model.ts'
import { DIRECTIONS } from '../parts.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { selectedPods } from '../selected-pods.ts'
import { allowsEverything, directionInWords, impliedTypes } from './direction-words.ts'
import { podsFound } from './found.ts'
import { partlyRead } from './partly-read.ts'
import { ownNamespace } from './peer-words.ts'
import { podsInWords } from './selector-words.ts'

/** The effect of the whole policy. */
export function policyHover(review: PolicyContext): string {
  const { policy } = review
  const { name } = policy.metadata
  return paragraphs(
    `**NetworkPolicy${name === '' ? '' : ` ${escapeMarkdown(quoteIfNeeded(name))}`}**`,
    escapeMarkdown(selectedPodsInWords(review)),
    impliedTypes(review),
    directionHover(review, DIRECTIONS),
  )
}

/** "Selects pods with app=web in namespace shop. In these files: Deployment web." */
export function selectedPodsInWords(review: PolicyContext): string {
  const { podSelector } = review.policy
  const words = `Selects ${podsInWords(podSelector)} in ${ownNamespace(review.policy)}.`
  return [words, podsFound(podSelector, review)].filter(Boolean).join(' ')
}

/** What the policy does in these directions, and what other policies add. */
export function directionHover(review: PolicyContext, directions: readonly Direction[]): string {
  const { policy } = review
  const isLimited = (direction: Direction) =>
    isolates(policy, direction) && !rulesForDirection(policy, direction).some(allowsEverything)
  return paragraphs(
    ...directions.map(direction => directionInWords(review, direction)),
    directions.some(isLimited) ? othersInWords(review) : undefined,
    partlyRead(policy),
  )
}

/** Policies are additive, so others for the same pods can allow more. */
function othersInWords(review: PolicyContext): string {
  const titles = othersOf(review)
  if (titles.length === 0) return 'Traffic that another policy allows is also allowed.'
  return escapeMarkdown(
    `Other policies that select some or all of these pods: ${formatShortList(titles)}. Traffic that any of them allows is also allowed.`,
  )
}

function othersOf(review: PolicyContext): string[] {
  const { policy, lookup, hasAround } = review
  if (!hasAround || policy.podSelector.partial) return []
  const { name } = policy.metadata
  const titles = selectedPods(review).flatMap(({ labels }) =>
    lookup
      .policies(namespaceOf(policy), labels)
      .filter(other => isOtherPolicy(review, other) && selects(other.policy.podSelector, labels))
      // Another file can contain the same policy, for example another version of it.
      .filter(other => name === '' || other.policy.metadata.name !== name)
      .map(({ title }) => title),
  )
  return [...new Set(titles)]
}
