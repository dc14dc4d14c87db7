import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import { shorten } from '../../../server/src/base/wording.ts'

/** The decorations of one file. Lines count from 0, and spans include their last line. */
export interface Marks {
  matching: LineRange[]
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
}

export type Tone = 'match' | 'near' | 'other'

const SIGNS: Record<TraceStep['result'], string> = { match: '✓', 'no-match': '✗', 'not-reached': '–', depends: '?' }

/** The request or connection is not allowed. */
export const isRejection = (outcome: Explanation['outcome']): boolean =>
  'allowed' in outcome && outcome.allowed === false

/** The steps with notes. Conditions have none, because the reason of their rule names the one that decides. */
const notable = (trace: readonly TraceStep[]): TraceStep[] =>
  trace.flatMap(step => [
    ...(step.role === 'policy' || step.role === 'rule' ? [step] : []),
    ...notable(step.steps ?? []),
  ])

/** The decorations for each file in the explanations, by URI. */
export function marksOf(explanations: readonly Explanation[]): Map<string, Marks> {
  const steps = explanations.flatMap(({ trace, outcome }) =>
    // The reason of a rule that logs is only a level.
    notable(trace).map(step => ('level' in outcome && step.result === 'match' ? withRequest(step) : step)),
  )
  const uris = new Set(steps.map(({ uri }) => uri))
  return new Map(Array.from(uris, uri => [uri, marksOfText(steps.filter(step => step.uri === uri))]))
}

const withRequest = (step: TraceStep): TraceStep => ({ ...step, reason: `${step.reason} · this request` })

const marksOfText = (steps: readonly TraceStep[]): Marks => ({
  matching: outermost(steps.filter(isMatch).map(stepLines)),
  faded: steps.filter(({ result }) => result === 'not-reached').map(stepLines),
  notes: notesOf(steps),
})

/** A matching rule with its conditions, but not the policy that contains it. */
const isMatch = ({ role, result }: TraceStep): boolean => role === 'rule' && result === 'match'

/** Each line once, because overlapping backgrounds would be darker. */
const outermost = (lines: readonly LineRange[]): LineRange[] =>
  lines.filter(({ first, last }, index) =>
    lines.every((other, at) => {
      const isAround = other.first <= first && last <= other.last
      const isSame = other.first === first && last === other.last
      return at === index || !isAround || (isSame && at > index)
    }),
  )

/** What to show first: the rules that match. If nothing is allowed, near misses and what denies the request. */
export function deciding({ outcome, trace }: Explanation): TraceStep[] {
  const steps = notable(trace)
  const order = isRejection(outcome) ? [isNear, isMiss, isMatch] : [isMatchWithConditions, isNear, isMatch]
  return order.flatMap(isFirst => steps.filter(isFirst))
}

const isMatchWithConditions = (step: TraceStep): boolean =>
  isMatch(step) && (step.steps ?? []).some(({ result }) => result === 'match')

const isNear = ({ near }: TraceStep): boolean => near === true

const isMiss = ({ result }: TraceStep): boolean => result === 'no-match'

const stepLines = ({ range: { start, end } }: TraceStep): LineRange => ({
  first: start.line,
  // A span that ends before the first character of a line does not include that line.
  last: end.character === 0 && end.line > start.line ? end.line - 1 : end.line,
})

/**
 * One note per line. If several steps are on the same line, the one that matches, otherwise the first. Steps about
 * different subjects are shown next to each other.
 */
function notesOf(steps: readonly TraceStep[]): Note[] {
  const lines = new Map<number, Map<string | undefined, TraceStep>>()
  for (const step of steps) {
    const { line } = step.range.start
    const onLine = lines.get(line) ?? new Map<string | undefined, TraceStep>()
    if (!onLine.has(step.subject) || step.result === 'match') onLine.set(step.subject, step)
    lines.set(line, onLine)
  }
  return Array.from(lines, ([line, onLine]) => noteOf(line, [...onLine.values()]))
}

const noteOf = (line: number, steps: readonly TraceStep[]): Note => ({
  line,
  text: shortened(steps.map(markText).join('  ')),
  tone: steps.map(toneOf).toSorted((one, other) => TONES.indexOf(one) - TONES.indexOf(other))[0] ?? 'other',
})

function markText({ result, label, reason, subject, brief }: TraceStep): string {
  const text = result === 'not-reached' ? `${label} ${reason}` : (brief ?? reason)
  return `${SIGNS[result]} ${subject === undefined ? '' : `${subject}: `}${text}`
}

/** In order of importance. */
export const TONES: readonly Tone[] = ['match', 'near', 'other']

const toneOf = ({ result, near }: TraceStep): Tone => (result === 'match' ? 'match' : near ? 'near' : 'other')

const shortened = (text: string): string => shorten(text, DISPLAY_LIMITS.hintLength)
