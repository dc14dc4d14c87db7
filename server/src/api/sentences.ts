/** The sentences below a verdict, which the terminal and the editor show in the same order. */

import { withPeriod } from './answer-notes.ts'
import { findDecidingSteps } from './deciding-steps.ts'
import type { Explanation, TraceStep } from './explanation.ts'
import { listVisibleRows, outlineAnswer, type StepRow } from './outline.ts'

export interface Sentence {
  text: string
  /** If the sentence explains why a side denies a connection, the step for the responsible rule or policy. */
  step?: TraceStep
}

/** Returns the reason and then the notes, each with its period. */
export function listSentences(explanation: Explanation): [Sentence, ...Sentence[]] {
  const rows = listVisibleRows(outlineAnswer(explanation))
  const withStep = (sentence: string): Sentence => {
    const denyingEnd = rows.find(({ step }) => step.cause === sentence)
    return { text: withPeriod(sentence), ...(denyingEnd && { step: findCauseStep(denyingEnd) }) }
  }
  return [withStep(explanation.reason), ...explanation.reasonNotes.map(withStep)]
}

/**
 * Returns the reason with the step that it is about, and then the notes on the ends that deny a connection. The sentence
 * about unread sources, with which a leaning starts, is left out.
 */
export function listLocatedReasons(explanation: Explanation): Sentence[] {
  const [reason, ...notes] = listSentences(explanation).slice(explanation.likely ? 1 : 0)
  if (!reason) return []
  const denyingEnds = notes.filter(({ step }) => step)
  const [decidingStep] = denyingEnds.length === 0 ? findDecidingSteps(explanation) : []
  return [{ step: decidingStep, ...reason }, ...denyingEnds]
}

/** Finds the rule that is responsible for a denial, or else the policy that the sentence names first. */
function findCauseStep(denyingEnd: StepRow): TraceStep {
  const steps = listVisibleRows(denyingEnd.children).map(({ step }) => step)
  const namedRule = steps.find(({ role, decides, denies }) => role === 'rule' && (decides || denies))
  const policies = steps.filter(({ role }) => role === 'policy')
  return namedRule ?? policies.find(({ decides }) => decides) ?? policies[0] ?? denyingEnd.step
}
