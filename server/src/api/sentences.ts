/**
 * Lists the explanatory sentences that appear below a verdict such as "Denied", so that the terminal and the editor
 * show them in the same order.
 */

import { withPeriod } from './answer-notes.ts'
import { findDecidingSteps } from './deciding-steps.ts'
import type { AnswerSentence, Explanation, Remedy, TraceStep } from './explanation.ts'
import { listVisibleRows, outlineAnswer, type StepRow } from './outline.ts'

export interface Sentence {
  text: string
  /** If the sentence explains why a side denies a connection, the step for the responsible rule or policy. */
  step?: TraceStep
}

/** Tells whether to print a remedy after its sentence. */
export type RemedyTest = (remedy: Remedy) => boolean

/** Returns the reason and then the notes, each with its period and its remedy. */
export function listSentences(explanation: Explanation, isPrinted: RemedyTest = () => true): [Sentence, ...Sentence[]] {
  const { sentences, likely } = explanation
  const rows = listVisibleRows(outlineAnswer(explanation))
  const withStep = ({ text: sentence, remedy }: AnswerSentence): Sentence => {
    const denyingEnd = rows.find(({ step }) => step.cause === sentence)
    const text = remedy && isPrinted(remedy) ? `${withPeriod(sentence)} ${remedy.text}` : sentence
    return { text: withPeriod(text), ...(denyingEnd && { step: findCauseStep(denyingEnd) }) }
  }
  const notes = sentences.slice(1).map(withStep)
  // If both ends deny a connection, both reasons come before what was not read.
  const denyingEnds = likely ? notes.filter(({ step }) => step) : []
  return [withStep(sentences[0]), ...new Set([...denyingEnds, ...notes])]
}

/** Returns the reason with the step that it is about, and then the notes on the ends that deny a connection, and on errors. */
export function listLocatedReasons(explanation: Explanation, isPrinted?: RemedyTest): Sentence[] {
  const [reason, ...notes] = listSentences(explanation, isPrinted)
  const locatedNotes = notes.filter(({ step }) => step)
  const hasDenyingEnd = locatedNotes.some(({ step }) => !isErrorStep(step))
  const decidingStep = hasDenyingEnd ? undefined : findDecidingSteps(explanation).find(step => !isErrorStep(step))
  return [{ step: decidingStep, ...reason }, ...locatedNotes]
}

/** Whether a step is an error in a policy, role or binding. The other steps with a `cause` are the ends of a connection. */
export const isErrorStep = (step: TraceStep | undefined): boolean => step?.role === 'policy' && step.cause !== undefined

/** Finds the rule that is responsible for a denial, or else the policy that the sentence names first. */
function findCauseStep(denyingEnd: StepRow): TraceStep {
  const steps = listVisibleRows(denyingEnd.children).map(({ step }) => step)
  const namedRule = steps.find(({ role, decides, denies }) => role === 'rule' && (decides || denies))
  const policies = steps.filter(({ role }) => role === 'policy')
  return namedRule ?? policies.find(({ decides }) => decides) ?? policies[0] ?? denyingEnd.step
}

/** No edit is proposed for Istio's policies. */
export const isDeniedByMesh = (outcome: Explanation['outcome']): boolean =>
  'mesh' in outcome && outcome.mesh?.result === 'denied'
