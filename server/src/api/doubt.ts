/** Why something cannot be judged. Answers, lists, expectations, diffs and the editor all take their words from here. */

import { capitalize, listAnd, PHRASES_LIMIT, shortenList } from '../base/wording.ts'

export type DoubtReason =
  | 'not-downloaded'
  | 'missing'
  | 'skipped'
  | 'encrypted'
  | 'invalid'
  | 'invalid-yaml'
  | 'rejected'
  | 'cannot-render'
  | 'required-values'
  | 'unknown-value'
  | 'outside-files'
  | 'not-evaluated'
  | 'over-limit'
  | 'disabled'
  | 'replaced'
  | 'not-applied'
  | 'no-effect'

export interface Doubt {
  why: DoubtReason
  /** What is missing, invalid or unknown, or who rejects it: "values-prod.yaml", "$DOMAIN", "kube-apiserver". */
  about?: string | undefined
  /** A parser's message, or another detail: 'no template "shop.name" is defined'. */
  message?: string | undefined
}

interface ReasonWords {
  /** Follows the name of a source, in parentheses. */
  label(about: string | undefined): string
  sentence(about: string | undefined): string
  /** A report prints it once. The advice for downloads is a command, which each host words itself. */
  advice?: string
  /** Replaces `advice` if that names a command. */
  editorAdvice?: string
}

const describeState = (state: string): ReasonWords => ({
  label: about => (about === undefined ? state : `${about} is ${state}`),
  sentence: (about = 'it') => `${about.startsWith('the ') || about === 'it' ? capitalize(about) : about} is ${state}`,
})

const describeFact = (label: string, sentence: string): ReasonWords => ({
  label: () => label,
  sentence: () => sentence,
})

const labelUnknown = (about: string | undefined): string => (about === undefined ? 'unknown' : `unknown: ${about}`)

const REASONS: Readonly<Record<DoubtReason, ReasonWords>> = {
  'not-downloaded': describeState('not downloaded'),
  missing: describeState('not in these files'),
  skipped: describeState('not read'),
  encrypted: describeState('encrypted with SOPS'),
  invalid: { ...describeState('invalid'), advice: 'Fix that first.' },
  'invalid-yaml': { ...describeState('invalid YAML'), advice: 'Fix that first.' },
  rejected: {
    label: about => `${about} rejects it`,
    sentence: about => `${about} rejects it`,
    advice: '"whichrule check" shows the error.',
    editorAdvice: 'Check Workspace shows the error.',
  },
  'cannot-render': { label: () => 'cannot be rendered', sentence: (about = 'It') => `${about} cannot be rendered` },
  'required-values': {
    ...describeFact('not set', 'Helm fails without further values'),
    advice: 'If you pass them, list that target in .whichrule.yaml.',
  },
  'unknown-value': {
    label: labelUnknown,
    sentence: (about = 'a value') => `It depends on ${about}, which these files do not show`,
    advice: 'Check the real values.',
  },
  'outside-files': {
    label: labelUnknown,
    sentence: about => `These files do not show ${about}`,
    advice: 'Check that by hand.',
  },
  'not-evaluated': {
    label: about => (about === undefined ? 'not evaluated' : `not evaluated: ${about}`),
    sentence: (about = 'it') => `Whichrule does not evaluate ${about}`,
  },
  'over-limit': describeFact('too large', 'It exceeds a limit of Whichrule'),
  disabled: {
    ...describeFact('turned off', 'It is turned off in every installation in these files'),
    advice: 'Check what it does if someone turns it on.',
  },
  replaced: describeFact('replaced', 'Every installation in these files replaces the changed default'),
  'not-applied': describeFact('not applied', 'No compared target applies it'),
  'no-effect': describeFact('no effect', 'These files show no effect'),
}

const withMessage = (text: string, message: string | undefined): string => (message ? `${text}: ${message}` : text)

/** Names what an answer depends on: "the chart of HelmRelease shop/db at apps/db.yaml:7 (not downloaded)". */
export const formatDoubtedSource = (title: string, { why, about, message }: Doubt, place?: string): string =>
  `${place?.startsWith(`${title}:`) ? place : [title, place].filter(Boolean).join(' at ')} (${withMessage(REASONS[why].label(about), message)})`

/** "The chart is not downloaded", without a period. */
export const formatDoubtSentence = ({ why, about, message }: Doubt): string =>
  withMessage(REASONS[why].sentence(about), message)

/** These reasons have one sentence for any number of things. */
const TAKES_LIST: readonly DoubtReason[] = ['unknown-value', 'outside-files', 'not-evaluated']

/** Says each reason once. */
export function formatDoubtSentences(doubts: readonly Doubt[]): string[] {
  const detailed = new Set(doubts.flatMap(({ why, about, message }) => ((about ?? message) ? why : [])))
  const telling = doubts.filter(({ why, about, message }) => (about ?? message) || !detailed.has(why))
  const groups = Map.groupBy(telling, ({ why, about, message }) =>
    JSON.stringify([why, message, TAKES_LIST.includes(why) || about]),
  )
  return Array.from(groups.values(), alike => {
    const things = [...new Set(alike.flatMap(({ about }) => about ?? []))]
    return formatDoubtSentence({ ...alike[0], about: listAnd(shortenList(things, PHRASES_LIMIT)) || undefined })
  })
}

export const adviseOnDoubt = (why: DoubtReason, isForEditor: boolean): string | undefined =>
  (isForEditor && REASONS[why].editorAdvice) || REASONS[why].advice
