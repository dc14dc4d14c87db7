import { formatHeadline, RESULT_OF_WORD, SIGNS, titleOfTarget } from '../../../server/src/api/answer-notes.ts'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import type { RequestProblem } from '../../../server/src/api/request.ts'
import { capitalize, listFirstNames } from '../../../server/src/base/wording.ts'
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
 * Lists the quick pick's rows, grouped under headings. Enter accepts the first row, which has no heading: the typed
 * text, or the first suggestion if the text is empty or unfinished. `said` is the server's response to the typed text.
 */
export function listRequestChoices(pickerState: RequestSuggestion): ChoiceGroup[] {
  const text = pickerState.typed.trim()
  const groups = groupsFor(pickerState, text).filter(group => group.choices.length > 0)
  // A request that can be continued is unfinished, not wrong, so Enter continues it.
  const isUnfinished = !!pickerState.said && 'problem' in pickerState.said && (pickerState.completions ?? []).length > 0
  // No verdict is previewed for a half-typed name. A port counts as complete, even if it is a prefix of another port.
  const isInWord = !/[\s:/]\d+$/.test(text) && pickerState.completions?.some(line => !line.startsWith(`${text} `))
  if (text !== '' && !isUnfinished)
    return [{ heading: '', choices: [typedChoice(text, isInWord ? undefined : pickerState.said)] }, ...groups]
  const [firstGroup, ...otherGroups] = groups
  const [choice, ...otherChoices] = firstGroup?.choices ?? []
  if (!firstGroup || !choice) return []
  const defaultGroup = { heading: '', choices: [{ ...choice, description: choice.description ?? firstGroup.heading }] }
  return [defaultGroup, ...(otherChoices.length > 0 ? [{ ...firstGroup, choices: otherChoices }] : []), ...otherGroups]
}

/** Builds the picker's suggestion groups for the typed text. Groups can be empty. */
function groupsFor(pickerState: RequestSuggestion, text: string): ChoiceGroup[] {
  const { recent, examples = [], clipboard, questions = [], completions = [] } = pickerState
  const matchesText = (request: string): boolean =>
    request !== text && request.toLowerCase().includes(text.toLowerCase())
  // Help for a typed text waits for the server's response (`said`), so that it does not flash.
  const needsHelp =
    text === ''
      ? questions.length === 0
      : completions.length === 0 && pickerState.said !== undefined && !hasAnswer(pickerState.said)
  const shownExamples = examples.filter(example => needsHelp || matchesText(example))
  const recentMatches = recent.filter(request => matchesText(request) && !shownExamples.includes(request))
  // Forms are syntax samples with invented names, so they are only shown if the files provide no example.
  const needsForms = needsHelp && pickerState.examples?.length === 0
  return [
    {
      heading: 'at the cursor',
      choices: text === '' ? questions.map(question => ({ kind: 'question', label: question.title, question })) : [],
    },
    { heading: 'suggestions', choices: completions.map(line => toRequestChoice('completion', line)) },
    { heading: 'example', choices: shownExamples.slice(0, 1).map(request => toRequestChoice('example', request)) },
    { heading: 'clipboard', choices: clipboard === undefined ? [] : [toRequestChoice('clipboard', clipboard)] },
    { heading: 'recent', choices: recentMatches.map(request => toRequestChoice('recent', request)) },
    { heading: 'more examples', choices: shownExamples.slice(1).map(request => toRequestChoice('example', request)) },
    { heading: 'forms', choices: needsForms ? pickerState.forms.map(form => ({ kind: 'form', ...form })) : [] },
  ]
}

const toRequestChoice = (kind: RequestChoice['kind'], request: string): RequestChoice => ({
  kind,
  label: oneLine(request),
  request,
})

/** At least one object answers the request. */
export const hasAnswer = (said: ParsedInput | undefined): boolean =>
  !!said && 'answers' in said && said.answers.some(({ explanations }) => explanations.length > 0)

/** Builds the quick pick's row for the typed text, with its parse error or a preview of its verdict. */
function typedChoice(text: string, response: ParsedInput | undefined): RequestChoice {
  if (response && 'problem' in response) {
    const { message, offset } = response.problem
    return { kind: 'problem', label: message, request: text, detail: markedAt(text, offset) }
  }
  return {
    kind: 'typed',
    label: oneLine(text),
    request: text,
    ...(response && { detail: response.text ?? verdicts(response.answers, response.deciding) }),
  }
}

/** "✗ Denied · No role allows it"; of several requests, the one that the command is for. */
function verdicts(answers: readonly ExplainedVerdicts[], deciding = 0): string {
  const verdictTexts =
    answers[deciding]?.explanations.map(explanation =>
      'word' in explanation
        ? `${SIGNS[RESULT_OF_WORD[explanation.word]]} ${formatHeadline(explanation)} · ${formatReason(explanation)}`
        : explanation.verdict,
    ) ?? []
  const text = verdictTexts.join(' · ') || 'no policy in this file applies'
  return answers.length > 1 ? `${text} (request ${deciding + 1} of ${answers.length})` : text
}

/** If installations disagree, lists their verdicts, because the reason is only about one of them. */
const formatReason = ({ table, reason }: Explanation): string =>
  table
    ?.map(({ verdict, targets }) => `${capitalize(verdict)} in ${listFirstNames(targets, titleOfTarget)}`)
    .join(' · ') ?? reason

/** "get ▸podz -n shop" */
const markedAt = (text: string, offset: number): string => `${text.slice(0, offset)}▸${text.slice(offset)}`

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()
