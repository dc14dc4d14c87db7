import {
  chooseAnswerResult,
  formatHeadline,
  formatHolderName,
  formatNoHolders,
  formatSource,
  SIGNS,
} from '../../../server/src/api/answer-notes.ts'
import type { Explanation } from '../../../server/src/api/explanation.ts'
import { formatTargetNames } from '../../../server/src/api/target-names.ts'
import { capitalize, listFirstNames } from '../../../server/src/base/wording.ts'
import type { Answers, ExplainResult } from '../../../server/src/lsp/protocol.ts'

/** A row of the text box, as data. */
export interface RequestChoice {
  kind: 'typed' | 'problem' | 'recent' | 'example' | 'clipboard'
  label: string
  description?: string
  detail?: string
  request: string
}

export interface TextBoxState {
  typed: string
  /** The answer for the typed text; undefined until the server has answered. */
  response?: ExplainResult | undefined
  recent: readonly string[]
  /** Requests about the object at the cursor. */
  examples: readonly string[]
  clipboard?: string
}

/** Lists the rows of the text box. Enter accepts the first: the typed text or, in an empty box, the clipboard's. */
export function listRequestChoices({ typed, response, recent, examples, clipboard }: TextBoxState): RequestChoice[] {
  const text = typed.trim()
  const suggest = (kind: RequestChoice['kind'], requests: readonly string[]): RequestChoice[] =>
    requests
      .filter(request => request !== text && request.toLowerCase().includes(text.toLowerCase()))
      .map(request => ({ kind, label: oneLine(request), description: kind, request }))
  return [
    ...(text === '' ? [] : [typedChoice(text, response)]),
    ...suggest('clipboard', clipboard === undefined ? [] : [clipboard]),
    ...suggest('recent', recent),
    ...suggest(
      'example',
      examples.filter(example => !recent.includes(example)),
    ),
  ]
}

/** At least one object answers the request. */
export const hasAnswer = (response: ExplainResult | undefined): boolean =>
  !!response && 'answers' in response && response.answers.some(({ explanations }) => explanations.length > 0)

/** Builds the row for the typed text, with its parse error or a preview of its verdict. */
function typedChoice(text: string, response: ExplainResult | undefined): RequestChoice {
  if (response && 'problem' in response) {
    const { message, offset } = response.problem
    return { kind: 'problem', label: message, request: text, detail: markedAt(text, offset) }
  }
  return { kind: 'typed', label: oneLine(text), request: text, ...(response && { detail: formatPreview(response) }) }
}

/** "✗ Denied · No role allows it"; of several requests, the one that the command is for. */
function formatPreview({ text: summary, holders, answers, deciding }: Answers): string {
  if (summary !== undefined) return summary
  if (holders)
    return (
      listFirstNames([...new Set(holders.holders.map(formatHolderName))]) ||
      (holders.hasCloudGrants ? formatNoHolders(holders) : `no one in ${formatSource(holders)}`)
    )
  const verdicts = (answers[deciding]?.explanations ?? []).map(
    explanation =>
      `${SIGNS[chooseAnswerResult(explanation)]} ${formatHeadline(explanation)} · ${formatReason(explanation)}`,
  )
  const text = verdicts.join(' · ') || 'no policy in this file applies'
  return answers.length > 1 ? `${text} (request ${deciding + 1} of ${answers.length})` : text
}

/**
 * Formats the reason, and then what was not read if the answer is a leaning. If installations disagree, lists their
 * verdicts, because the reason is only about one of them.
 */
function formatReason(explanation: Explanation): string {
  const { table, likely, reason, sentences } = explanation
  if (table)
    return table.map(({ verdict, targets }) => `${capitalize(verdict)} in ${formatTargetNames(targets)}`).join(' · ')
  const unread = sentences.find(({ topic }) => topic === 'unread')
  return likely && unread ? `${reason} · ${unread.text}` : reason
}

/** "get ▸podz -n shop" */
const markedAt = (text: string, offset: number): string => `${text.slice(0, offset)}▸${text.slice(offset)}`

const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim()
