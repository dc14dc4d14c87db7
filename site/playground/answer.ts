import { chooseAnswerResult, formatHeadline, formatProvenanceLine, SIGNS } from '../../server/src/api/answer-notes.ts'
import type { FoldedRow, OutlineRow, StepRow } from '../../server/src/api/outline.ts'
import { listSentences } from '../../server/src/api/sentences.ts'
import { summarizeCommand } from '../../server/src/features/query/overall.ts'
import { getRequestFiles } from '../../server/src/features/query/request-files.ts'
import {
  type Explanation,
  explain,
  type Problem,
  parseRequest,
  type Range,
  type SourceText,
  type TraceStep,
} from '../../server/src/index.ts'
import { formatRequestTitle } from '../../server/src/request/line/format-request.ts'
import { fileOfText } from '../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot/snapshot.ts'

type Result = TraceStep['result']
type Reveal = (range: Range) => void

/** A kubectl command can send several requests. Each has its verdicts, and `deciding` is about the one that matters. */
export function answerTo(request: string, file: SourceText): { verdicts: HTMLElement[]; deciding: Explanation[] } {
  const parsed = parseRequest(request, getRequestFiles(createSnapshot([fileOfText(file)])))
  if ('problem' in parsed) return { verdicts: [element('p', {}, parsed.problem.message)], deciding: [] }
  const answers = parsed.requests.map(one => ({ request: one, explanations: explain([file], one) }))
  const { deciding, text } = summarizeCommand(answers, parsed.main)
  const verdicts = answers.flatMap(one =>
    one.explanations.map(answer => verdictOf(answer, formatRequestTitle(one.request))),
  )
  const summary = verdicts.length > 0 ? text : 'No policy or role in the editor applies to this request.'
  if (summary) verdicts.unshift(element('p', {}, summary))
  return { verdicts, deciding: answers[deciding]?.explanations ?? [] }
}

function verdictOf(answer: Explanation, request: string): HTMLElement {
  const result = chooseAnswerResult(answer)
  const [reason = '', ...reasonNotes] = listSentences(answer).map(({ text }) => text)
  const sign = element('span', { ariaHidden: 'true' }, `${SIGNS[result]} `)
  return element(
    'div',
    { className: `verdict ${result}` },
    element('p', {}, element('strong', {}, sign, formatHeadline(answer)), ' ', element('code', {}, request)),
    element('p', {}, reason),
    ...[...reasonNotes, ...answer.notes, ...formatProvenanceLine(answer)].map(line =>
      element('p', { className: 'dim' }, line),
    ),
  )
}

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
) {
  const made = Object.assign(document.createElement(tag), properties)
  made.append(...children)
  return made
}

const RESULT_WORDS: Readonly<Record<Result, string>> = {
  match: 'matches',
  'no-match': 'does not match',
  depends: 'depends',
  'not-reached': 'not reached',
}

/** Only what decides is open. */
export const stepList = (rows: readonly OutlineRow[], reveal: Reveal): HTMLElement =>
  element(
    'ul',
    {},
    ...rows.map(row => element('li', {}, ...('step' in row ? stepItem(row, reveal) : [foldedItem(row, reveal)]))),
  )

function stepItem({ step, isOpen, children }: StepRow, reveal: Reveal): HTMLElement[] {
  const { result, label, reason, range, denies } = step
  const sign = element(
    'span',
    { className: denies ? 'no-match' : result, role: 'img', ariaLabel: RESULT_WORDS[result] },
    SIGNS[result],
  )
  const why = element('span', { className: 'dim' }, reason && ` · ${reason}`)
  const button = element('button', { onclick: () => reveal(range) }, sign, label, why)
  return isOpen && children.length > 0 ? [button, stepList(children, reveal)] : [button]
}

const foldedItem = ({ label, reason, children }: FoldedRow, reveal: Reveal): HTMLElement =>
  element('details', {}, element('summary', { className: 'dim' }, `${label} ${reason}`), stepList(children, reveal))

export const problemRow = ({ severity, range, message, rule }: Problem, reveal: Reveal): HTMLElement =>
  element(
    'li',
    {},
    element(
      'button',
      { onclick: () => reveal(range) },
      element('b', { className: severity }, `Line ${range.start.line + 1}, ${severity}:`),
      ` ${message}`,
    ),
    ' ',
    element('a', { href: `../rules/${rule}.html`, target: '_blank' }, rule),
  )
