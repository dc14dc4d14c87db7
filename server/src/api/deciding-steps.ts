/**
 * Finds the steps of an evaluation trace that decided the verdict. The editor highlights these steps. The diagnostic of
 * a failed expectation links to the first step.
 */

import { RESULT_OF_WORD, verdictOfFiles } from './answer-notes.ts'
import type { Explanation, TraceStep } from './explanation.ts'
import { listVisibleRows, outlineAnswer } from './outline.ts'

/**
 * Returns the top-level steps that explain the verdict. For example, if ingress denies a connection, the allowing
 * egress step is dropped.
 */
function decidingBranches(explanation: Explanation): TraceStep[] {
  const { trace } = explanation
  const word = verdictOfFiles(explanation)
  if (word === 'Not logged' || RESULT_OF_WORD[word] === 'match') return trace
  const notAllowing = trace.filter(({ result }) => result !== 'match')
  // The steps of "Depends" can show the case in which everything allows the request.
  return word === 'Depends' && notAllowing.length === 0 ? trace : notAllowing
}

/**
 * Flattens a trace to its policy and rule steps. Conditions get no decoration, because the rule's reason already names
 * the deciding condition.
 */
const listDecoratableSteps = (trace: readonly TraceStep[]): TraceStep[] =>
  trace.flatMap(step => [
    ...(step.role === 'policy' || step.role === 'rule' ? [step] : []),
    // Objects that are about other pods or users decide nothing.
    ...(step.role === 'group' && step.result === 'not-reached' ? [] : listDecoratableSteps(step.steps ?? [])),
  ])

/**
 * Selects the steps to decorate. Audit policies show every rule, because order matters, and mounts show every step.
 * Other kinds only show the important steps and near misses.
 */
export function findMarkedSteps(explanation: Explanation): TraceStep[] {
  const steps = listDecoratableSteps(decidingBranches(explanation))
  if (explanation.kind === 'audit-policy' || explanation.kind === 'csi-driver') return steps
  const rows = listVisibleRows(outlineAnswer(explanation)).filter(
    ({ importance, step }) => importance !== 'other' || isNear(step),
  )
  const importantSteps = new Set(
    rows.flatMap(({ step }) => [step, ...(step.steps ?? []).filter(({ repeats }) => repeats)]),
  )
  // A NetworkPolicy's step is at its podSelector, where "allows it" would only repeat the mark of the matching rule.
  const repeatsRule = ({ role, result }: TraceStep) =>
    explanation.kind === 'network-policy' && role === 'policy' && result === 'match'
  return steps.filter(step => importantSteps.has(step) && !repeatsRule(step))
}

/** A matching rule with its conditions, but not the policy that contains it. */
export const isMatchingRuleStep = ({ role, result }: TraceStep): boolean => role === 'rule' && result === 'match'

/**
 * Lists the steps that explain the verdict, most relevant first: matching rules, or for "Denied", denying rules and
 * near misses.
 */
export function findDecidingSteps(explanation: Explanation): TraceStep[] {
  const steps = findMarkedSteps(explanation)
  const word = verdictOfFiles(explanation)
  if (word === 'Denied') return rankDenyingSteps(steps)
  // The trace of a mount starts with the cause of its reason, also if that is a field without effect.
  if (word === 'Can be mounted') return steps
  return [...steps.filter(isAllowingRule), ...steps.filter(isNear), ...steps.filter(isMatchingRuleStep)]
}

/** Orders the steps of a denied request by relevance. A step is listed once for each category that it is in. */
function rankDenyingSteps(steps: readonly TraceStep[]): TraceStep[] {
  // If a binding only fails because of its role, the role is what has to change.
  const hasFailingChild = (step: TraceStep) => step.steps?.some(child => isMiss(child) && steps.includes(child))
  const innermostSteps = steps.filter(step => !hasFailingChild(step))
  return [
    ...steps.filter(isDenial),
    ...steps.filter(isNamedRule),
    ...steps.filter(isInnermostDecidingStep),
    ...innermostSteps.filter(isNear),
    ...innermostSteps.filter(isMiss),
    ...innermostSteps.filter(isMatchingRuleStep),
  ]
}

const isInnermostDecidingStep = ({ decides, steps }: TraceStep): boolean =>
  decides === true && !steps?.some(child => child.decides)

/**
 * Checks for a real matching rule. This excludes a matching subject or a pod without policies, which have no conditions
 * or effect to show.
 */
const isAllowingRule = (step: TraceStep): boolean =>
  isMatchingRuleStep(step) && (step.brief !== undefined || (step.steps ?? []).some(({ result }) => result === 'match'))

const isNamedRule = ({ role, decides }: TraceStep): boolean => role === 'rule' && decides === true

const isNear = ({ near }: TraceStep): boolean => near === true

const isDenial = ({ denies }: TraceStep): boolean => denies === true

const isMiss = ({ result }: TraceStep): boolean => result === 'no-match'
