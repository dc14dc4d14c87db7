import { RESULT_OF_WORD, SIGNS, verdictOfFiles } from '../../../server/src/api/answer-notes.ts'
import type { Explanation, TraceStep, VerdictWord } from '../../../server/src/api/explanation.ts'
import { listVisibleRows, outlineAnswer } from '../../../server/src/api/outline.ts'

/** The decorations of one file. Lines count from 0, and spans include their last line. */
export interface Marks {
  matching: LineRange[]
  denying: LineRange[]
  /** An audit rule that matches, and sets the level None. */
  neutral: LineRange[]
  faded: LineRange[]
  notes: Note[]
}

export interface LineRange {
  first: number
  last: number
}

/** A note after the end of a line. */
export interface Note {
  line: number
  text: string
  tone: Tone
  /** The whole reason of each step on the line. */
  hover: string[]
}

/** In order of importance. */
export const TONES = ['denied', 'match', 'neutral', 'near', 'other'] as const

export type Tone = (typeof TONES)[number]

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
function findMarkedSteps(explanation: Explanation): TraceStep[] {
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

type TonedStep = TraceStep & { brief: string; tone: Tone }

/** The decorations for each file, by URI. */
export function buildMarksByUri(explanations: readonly Explanation[]): Map<string, Marks> {
  const steps = explanations.flatMap(explanation =>
    findMarkedSteps(explanation).map(step => ({
      ...step,
      brief: briefOf(step, explanation),
      tone: toneOf(step, verdictOfFiles(explanation)),
    })),
  )
  const uris = new Set(steps.map(({ uri }) => uri))
  return new Map(Array.from(uris, uri => [uri, marksOfText(steps.filter(step => step.uri === uri))]))
}

/** The text of a step's note at the end of its line. */
function briefOf({ brief, label, reason, result }: TraceStep, { kind }: Explanation): string {
  if (result === 'not-reached') return `${label} ${reason}`
  if (kind === 'audit-policy' && result === 'match') return 'matches this request'
  return brief ?? reason
}

/** Only a request that gets through has green marks. */
function toneOf({ role, result, near, denies }: TraceStep, word: VerdictWord): Tone {
  if (denies) return 'denied'
  const verdict = RESULT_OF_WORD[word]
  if (result === 'match' && verdict === 'match') return 'match'
  if (result === 'match') return word === 'Not logged' ? 'neutral' : 'other'
  const isDenied = result === 'no-match' && verdict === 'no-match'
  if (isDenied && (near || role === 'policy' || word === 'Not mounted')) return 'denied'
  return near || result === 'depends' ? 'near' : 'other'
}

function marksOfText(steps: readonly TonedStep[]): Marks {
  const matches = (tone: Tone) => outermost(steps.filter(step => isMatch(step) && step.tone === tone).map(stepLines))
  const faded = steps.filter(({ result }) => result === 'not-reached').map(stepLines)
  return {
    matching: matches('match'),
    denying: matches('denied'),
    neutral: matches('neutral'),
    faded,
    notes: notesOf(steps),
  }
}

/** A matching rule with its conditions, but not the policy that contains it. */
const isMatch = ({ role, result }: TraceStep): boolean => role === 'rule' && result === 'match'

/** Removes nested and duplicate ranges, because overlapping backgrounds would be darker. */
const outermost = (lines: readonly LineRange[]): LineRange[] =>
  lines.filter(({ first, last }, index) =>
    lines.every((otherRange, at) => {
      const isAround = otherRange.first <= first && last <= otherRange.last
      const isSame = otherRange.first === first && last === otherRange.last
      return at === index || !isAround || (isSame && at > index)
    }),
  )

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
  return [...steps.filter(isMatchingRule), ...steps.filter(isNear), ...steps.filter(isMatch)]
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
    ...innermostSteps.filter(isMatch),
  ]
}

const isInnermostDecidingStep = ({ decides, steps }: TraceStep): boolean =>
  decides === true && !steps?.some(child => child.decides)

/**
 * Checks for a real matching rule. This excludes a matching subject or a pod without policies, which have no conditions
 * or effect to show.
 */
const isMatchingRule = (step: TraceStep): boolean =>
  isMatch(step) && (step.brief !== undefined || (step.steps ?? []).some(({ result }) => result === 'match'))

const isNamedRule = ({ role, decides }: TraceStep): boolean => role === 'rule' && decides === true

const isNear = ({ near }: TraceStep): boolean => near === true

const isDenial = ({ denies }: TraceStep): boolean => denies === true

const isMiss = ({ result }: TraceStep): boolean => result === 'no-match'

const stepLines = ({ range: { start, end } }: TraceStep): LineRange => ({
  first: start.line,
  // A span that ends before the first character of a line does not include that line.
  last: end.character === 0 && end.line > start.line ? end.line - 1 : end.line,
})

/**
 * Builds one end-of-line note per line. It shows the step whose tone comes first in `TONES`, and its hover lists all
 * steps.
 */
function notesOf(steps: readonly TonedStep[]): Note[] {
  const notes = new Map<number, Note>()
  for (const step of steps) {
    const { result, label, reason, subject, brief, tone, range } = step
    const { line } = range.start
    const text = `${SIGNS[result]} ${brief}`
    const existingNote = notes.get(line)
    const winningNote =
      existingNote && TONES.indexOf(existingNote.tone) <= TONES.indexOf(tone) ? existingNote : { line, text, tone }
    notes.set(line, {
      ...winningNote,
      hover: [...(existingNote?.hover ?? []), `${SIGNS[result]} ${subject ?? label}: ${reason}`],
    })
  }
  return [...notes.values()]
}
