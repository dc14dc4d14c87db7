import type { Explanation, StepRole } from '../api/explanation.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { Place } from '../yaml/path.ts'
import { hasConditions, type Truth } from './truth.ts'

/** The kinds that answer requests. */
export type AnsweringAnalyzer = Explanation['kind']

export type AnalyzerId = AnsweringAnalyzer | 'kube-apiserver'

/** A step of a trace before it has ranges. */
export interface StepDraft {
  /** Default: a condition. A step at the place of its whole object becomes a note. */
  role?: Exclude<StepRole, 'note'>
  label: string
  result: 'match' | 'no-match' | 'not-reached' | 'depends'
  reason: string
  /** What the reason is about, if its line does not show it. */
  subject?: string
  /** A few words to show at the end of the step's line, if the reason is too long for that. */
  brief?: string
  at: Place
  /** Only one condition is not met. */
  near?: true
  /** Its object, if it is not that of the parent step. */
  object?: KubernetesObject
  steps?: StepDraft[]
}

/** The result of a step that compares something with the request. */
export const stepResult = (matches: Truth): StepDraft['result'] =>
  hasConditions(matches) ? 'depends' : matches ? 'match' : 'no-match'

/**
 * The explanation of a kind, before it has ranges: its steps have paths in `object`. The answers to thousands of requests
 * are compared without their texts, so these are only written on demand.
 */
export type ExplanationDraft = {
  [K in AnsweringAnalyzer]: {
    kind: K
    object: KubernetesObject
    /** With the condition under which the verdict is right: "these files are applied to shop". */
    verdict(condition?: string): string
    outcome: Extract<Explanation, { kind: K }>['outcome']
    trace(): StepDraft[]
  }
}[AnsweringAnalyzer]
