import type {
  AnswerSentence,
  Explanation,
  Headline,
  InstallationTable,
  StepRole,
  Suggestion,
} from '../../api/explanation.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Place } from '../../yaml/path.ts'
import { hasConditions, type Truth } from './truth.ts'

/** The kinds that answer requests. */
type AnsweringAnalyzer = Explanation['kind']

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
  /** For an end that denies a connection: the sentence of the reason or the notes that says why. */
  cause?: string
  at: Place
  /** Only one condition is not met. */
  near?: true
  /** It matches, and its action is to deny. */
  denies?: true
  /** The reason of the verdict is about this step, although it does not match. */
  decides?: true
  /** It only repeats the step above it. An editor marks its line, but lists leave it out. */
  repeats?: true
  /** Its object, if it is not that of the parent step. */
  object?: KubernetesObject
  steps?: StepDraft[]
}

/** The result of a step that compares something with the request. */
export function truthToStepResult(matches: Truth): StepDraft['result'] {
  if (hasConditions(matches)) return 'depends'
  return matches ? 'match' : 'no-match'
}

/**
 * The explanation of a verdict. Sentences have no period, and start with a capital letter unless a name comes first.
 */
export interface Reason {
  /** What a request may have meant in place of unknown names. */
  suggestion?: Suggestion | undefined
  /** What decides, in about 100 characters at most. It does not repeat the word of the verdict. */
  text: string
  notes?: readonly string[]
  /** If the outcome is open: what happens under `conditions`, such as "is denied". `text` explains it. */
  outcomeIf?: string
  /** The assumptions under which `text` is true: "these files are applied to shop". */
  conditions?: readonly string[]
  /** The unread sources that could change the answer: "the chart of HelmRelease web". */
  gaps?: readonly string[]
  /** The same sources as they follow "Not read:", if all of `gaps` are sources. */
  unread?: string | undefined
  /** For a pasted denial that the files allow: how the cluster can differ. */
  differences?: readonly AnswerSentence[]
}

export const withNotes = (reason: Reason, ...notes: string[]): Reason => ({
  ...reason,
  notes: [...(reason.notes ?? []), ...notes],
})

/**
 * An analyzer's answer before its paths in `object` are resolved to ranges. `reason` and `trace` are lazy, because
 * thousands of answers may be compared by outcome alone.
 */
export type ExplanationDraft = {
  [K in AnsweringAnalyzer]: {
    kind: K
    object: KubernetesObject
    reason(): Reason
    outcome: Extract<Explanation, { kind: K }>['outcome']
    trace(): StepDraft[]
    /** The verdict of the files that were read, if only a gap can change it. */
    leaning?: Headline | undefined
    deniedIn?: string[]
    isDeniedByKnownRoles?: boolean
    /** For a pasted denial: the files only allow the request under a release name that was guessed from it. */
    dependsOnReleaseName?: boolean
    /** For an allowed connection: whether the client still cannot resolve the destination's name. */
    isDnsBlocked?(): boolean
    /** For a connection: the policies that isolate an end, and have no rule that allows it. */
    isolatingPolicies?: readonly KubernetesObject[]
  } & InstallationTable
}[AnsweringAnalyzer]
