import { formatHeadline, RESULT_OF_WORD, SIGNS } from '../../../server/src/api/answer-notes.ts'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import type { RequestProblem } from '../../../server/src/api/request.ts'
import type { Question } from '../../../server/src/lsp/protocol.ts'
import type { Form } from './kind-texts.ts'

/** A row of the picker, as data. */
export interface RequestChoice {
  kind: 'typed' | 'problem' | 'recent' | 'example' | 'clipboard' | 'form' | 'question' | 'completion'
  label: string
  description?: string
  detail?: string
  /** The request to explain, or for a form, the text to put into the box. */
  request?: string
  question?: Question
}

/** The part of the server's answer that the picker needs. */
export type ParsedInput =
  | { problem: RequestProblem }
  | { answers: readonly ExplainedVerdicts[]; text?: string; deciding?: number }
  | null

interface ExplainedVerdicts {
  explanations: readonly (Explanation | { verdict: string })[]
}

export interface RequestSuggestion {
  typed: string
  /** The answer for the typed text; undefined until the server has answered. */
  said?: ParsedInput
  recent: readonly string[]
  /** undefined until the server has answered. */
  examples: readonly string[] | undefined
  /** About the object at the cursor. */
  questions?: readonly Question[]
  /** Lines that continue the typed text. */
  completions?: readonly string[]
  clipboard?: string
  forms: readonly Form[]
}

export interface ChoiceGroup {
  heading: string
  choices: RequestChoice[]
}

/**
 * Lists the rows in display order, grouped under headings. Enter accepts the first row, which has no heading. That row is the
 * typed text, or in an empty box a sample request for the object under the cursor.
 */
export function listRequestChoices(offer: RequestSuggestion): ChoiceGroup[] {
  const text = offer.typed.trim()
  const groups = groupsFor(offer, text).filter(group => group.choices.length > 0)
  // A request that can be continued is unfinished, not wrong, so Enter continues it.
  const isUnfinished = !!offer.said && 'problem' in offer.said && (offer.completions ?? []).length > 0
  // No verdict is previewed for a half-typed name. A port counts as complete, even if it is a prefix of another port.
  const isInWord = !/[\s:/]\d+$/.test(text) && offer.completions?.some(line => !line.startsWith(`${text} `))
  if (text !== '' && !isUnfinished)
    return [{ heading: '', choices: [typedChoice(text, isInWord ? undefined : offer.said)] }, ...groups]
  const [first, ...more] = groups
  const [choice, ...others] = first?.choices ?? []
  if (!first || !choice) return []
  const alone = { heading: '', choices: [{ ...choice, description: choice.description ?? first.heading }] }
  return [alone, ...(others.length > 0 ? [{ ...first, choices: others }] : []), ...more]
}

/** Builds the picker's suggestion groups for the typed text. Groups can be empty. */
function groupsFor(offer: RequestSuggestion, text: string): ChoiceGroup[] {
  const { recent, examples = [], clipboard, questions = [], completions = [] } = offer
  const contains = (request: string): boolean => request !== text && request.toLowerCase().includes(text.toLowerCase())
  // The help waits for the answer, so that it does not flash.
  const needsHelp =
    text === ''
      ? questions.length === 0
      : completions.length === 0 && offer.said !== undefined && !hasAnswer(offer.said)
  const shownExamples = examples.filter(example => needsHelp || contains(example))
  const shownRecent = recent.filter(request => contains(request) && !shownExamples.includes(request))
  // The forms have invented names, so they are only for files that give no example.
  const needsForms = needsHelp && offer.examples?.length === 0
  return [
    {
      heading: 'at the cursor',
      choices: text === '' ? questions.map(question => ({ kind: 'question', label: question.title, question })) : [],
    },
    { heading: 'suggestions', choices: completions.map(line => asked('completion', line)) },
    { heading: 'example', choices: shownExamples.slice(0, 1).map(request => asked('example', request)) },
    { heading: 'clipboard', choices: clipboard === undefined ? [] : [asked('clipboard', clipboard)] },
    { heading: 'recent', choices: shownRecent.map(request => asked('recent', request)) },
    { heading: 'more examples', choices: shownExamples.slice(1).map(request => asked('example', request)) },
    { heading: 'forms', choices: needsForms ? offer.forms.map(form => ({ kind: 'form', ...form })) : [] },
  ]
}

const asked = (kind: RequestChoice['kind'], request: string): RequestChoice => ({
  kind,
  label: oneLine(request),
  request,
})

/** At least one object answers the request. */
export const hasAnswer = (said: ParsedInput | undefined): boolean =>
  !!said && 'answers' in said && said.answers.some(({ explanations }) => explanations.length > 0)

function typedChoice(text: string, said: ParsedInput | undefined): RequestChoice {
  if (said && 'problem' in said) {
    const { message, offset } = said.problem
    return { kind: 'problem', label: message, request: text, detail: markedAt(text, offset) }
  }
  return {
    kind: 'typed',
    label: oneLine(text),
    request: text,
    ...(said && { detail: said.text ?? verdicts(said.answers, said.deciding) }),
  }
}

/** "✗ Denied · No role allows it"; of several requests, the one that the command is for. */
function verdicts(answers: readonly ExplainedVerdicts[], deciding = 0): string {
  const verdictTexts =
    answers[deciding]?.explanations.map(explanation =>
      'word' in explanation
        ? `${SIGNS[RESULT_OF_WORD[explanation.word]]} ${formatHeadline(explanation)} · ${explanation.reason}`
        : explanation.verdict,
    ) ?? []
  const text = verdictTexts.join(' · ') || 'no policy in this file applies'
  return answers.length > 1 ? `${text} (request ${deciding + 1} of ${answers.length})` : text
}

/** "get ▸podz -n shop" */
const markedAt = (text: string, offset: number): string => `${text.slice(0, offset)}▸${text.slice(offset)}`

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()
