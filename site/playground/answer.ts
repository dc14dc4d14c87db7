import { overall } from '../../server/src/features/query/overall.ts'
import {
  explain,
  type Problem,
  parseRequest,
  type Range,
  type SourceText,
  type TraceStep,
} from '../../server/src/index.ts'
import { requestTitle } from '../../server/src/request/format-request.ts'
import { requestFilesOf } from '../../server/src/workspace/request-files.ts'
import { createSnapshot } from '../../server/src/workspace/snapshot.ts'
import { fileOfText } from '../../server/src/workspace/source-file.ts'

/** A line for each answer, and their steps. A kubectl command can send several requests. */
export function answerTo(request: string, file: SourceText): { verdicts: string[]; steps: TraceStep[] } {
  const parsed = parseRequest(request, requestFilesOf(createSnapshot([fileOfText(file)])))
  if ('problem' in parsed) return { verdicts: [parsed.problem.message], steps: [] }
  const answers = parsed.requests.map(one => ({ request: one, explanations: explain([file], one) }))
  const { deciding, text } = overall(answers, parsed.main)
  const verdicts = answers.flatMap(({ request, explanations }) =>
    explanations.map(({ verdict }) => (answers.length > 1 ? `${requestTitle(request)}: ${verdict}` : verdict)),
  )
  if (text) verdicts.unshift(text)
  return {
    verdicts: verdicts.length > 0 ? verdicts : ['No policy or role in the editor applies to this request.'],
    steps: answers[deciding]?.explanations.flatMap(({ trace }) => trace) ?? [],
  }
}

export const matchingRules = (steps: readonly TraceStep[]): Range[] =>
  steps
    .filter(({ result }) => result === 'match')
    .flatMap(({ role, range, steps = [] }) => (role === 'rule' ? [range] : matchingRules(steps)))

export function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]>,
  ...children: (Node | string)[]
) {
  const made = Object.assign(document.createElement(tag), properties)
  made.append(...children)
  return made
}

const RESULTS = {
  match: ['✓', 'matches'],
  'no-match': ['✗', 'does not match'],
  depends: ['?', 'depends'],
  'not-reached': ['–', 'not reached'],
} as const

type Reveal = (range: Range) => void

export const stepList = (steps: readonly TraceStep[], reveal: Reveal): HTMLElement =>
  element(
    'ul',
    {},
    ...steps.map(({ result, label, reason, range, role, near, steps = [] }) => {
      const [sign, ariaLabel] = RESULTS[result]
      const mark = element('span', { className: result, role: 'img', ariaLabel }, sign)
      const row = element('button', { onclick: () => reveal(range) }, mark, ' ', element('b', {}, label), ` ${reason}`)
      const isOpen = steps.length > 0 && (role !== 'rule' || result === 'match' || near)
      return element('li', {}, row, ...(isOpen ? [stepList(steps, reveal)] : []))
    }),
  )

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
