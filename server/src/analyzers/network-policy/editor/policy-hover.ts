import { escapeMarkdown, paragraphs } from '../../../base/markdown.ts'
import { formatShortList, quoteIfNeeded } from '../../quoting.ts'
import { isolates } from '../defaults.ts'
import { type Direction, rulesForDirection } from '../model.ts'
import { DIRECTIONS } from '../parts.ts'
import { policiesAsWritten } from '../pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { selectedPods } from '../selected-pods.ts'
import { allowsEverything, directionInWords, impliedTypes } from './direction-words.ts'
import { podsFound } from './found.ts'
import { partlyRead } from './partly-read.ts'
import { ownNamespace } from './peer-words.ts'
import { podsInWords } from './selector-words.ts'

/** The effect of the whole policy. */
export function policyHover(target: PolicyContext): string {
  const { policy } = target
  const { name } = policy.metadata
  return paragraphs(
    `**NetworkPolicy${name === '' ? '' : ` ${escapeMarkdown(quoteIfNeeded(name))}`}**`,
    escapeMarkdown(selectedPodsInWords(target)),
    impliedTypes(target),
    directionHover(target, DIRECTIONS),
  )
}

/** "Selects pods with app=web in namespace shop. In these files: Deployment web." */
export function selectedPodsInWords(target: PolicyContext): string {
  const { podSelector } = target.policy
  const words = `Selects ${podsInWords(podSelector)} in ${ownNamespace(target.policy)}.`
  return [words, podsFound(podSelector, target)].filter(Boolean).join(' ')
}

/** What the policy does in these directions, and what other policies add. */
export function directionHover(target: PolicyContext, directions: readonly Direction[]): string {
  const { policy } = target
  const isLimited = (direction: Direction) =>
    isolates(policy, direction) && !rulesForDirection(policy, direction).some(allowsEverything)
  return paragraphs(
    ...directions.map(direction => directionInWords(target, direction)),
    directions.some(isLimited) ? othersInWords(target) : undefined,
    partlyRead(policy),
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
    policiesAsWritten(pod, target)
      .filter(otherPolicy => isOtherPolicy(target, otherPolicy))
      // Another file can contain the same policy, for example another version of it.
      .filter(otherPolicy => name === '' || otherPolicy.policy.metadata.name !== name)
      .map(({ title }) => title),
  )
  return [...new Set(titles)]
}
