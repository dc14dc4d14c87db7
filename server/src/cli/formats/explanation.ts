import { deploymentLines, headlineOf, RESULT_OF_WORD, SIGNS, withPeriod } from '../../api/answer-notes.ts'
import type { Explanation, TraceStep } from '../../api/explanation.ts'
import { type OutlineRow, outlineAnswer } from '../../api/outline.ts'
import type { Request } from '../../api/request.ts'
import { printable } from '../../base/printable.ts'
import { overall } from '../../features/query/overall.ts'
import { requestTitle } from '../../request/format-request.ts'
import { type Paint, paintFor } from '../color.ts'
import type { View } from '../report.ts'
import { jsonText } from './json.ts'

/** One request with all explanations. */
export interface AnsweredRequest {
  request: Request
  explanations: Explanation[]
  /** Of several requests, the one that the kubectl command is for. */
  main?: true
}

export type ExplanationFormat = (answer: AnsweredRequest, view: View) => string

/** The formats of `explain --format`. */
export const explanationFormats = { text, json } satisfies Record<string, ExplanationFormat>

export type ExplanationFormatName = keyof typeof explanationFormats

export const EXPLANATION_FORMATS = Object.keys(explanationFormats) as ExplanationFormatName[]

/** The parts of the output for a text that is one or several requests; `main` is the index of the main one. */
export function answersAs(
  format: ExplanationFormatName,
  answers: readonly AnsweredRequest[],
  main: number | undefined,
  view: View,
): string[] {
  const isMain = (index: number): boolean => answers.length > 1 && index === (main ?? 0)
  const parts = answers.map((answer, i) =>
    explanationFormats[format](isMain(i) ? { ...answer, main: true } : answer, view),
  )
  if (format !== 'text') return parts
  const { text: whole, deciding } = overall(answers, main)
  const isDenied = answers[deciding]?.explanations.some(({ word }) => word === 'Denied' || word === 'Not mounted')
  return [
    ...(whole === undefined ? [] : [`${paintFor(view.color).bold(printable(whole))}\n`]),
    ...parts.slice(0, -1),
    ...parts.slice(-1).map(last => (isDenied ? `${last}${NEXT_STEP}\n` : last)),
  ]
}

const NEXT_STEP = 'To get the edit that allows it, run "whichrule allow" with the same request.'

function json({ request, explanations, main }: AnsweredRequest, view: View): string {
  return jsonText({ request, ...(main && { main }), explanations }, view)
}

/** For each answer: the verdict with the request, the reason, what is assumed, and the tree. */
function text({ request, explanations }: AnsweredRequest, view: View): string {
  const paint = paintFor(view.color)
  const title = printable(requestTitle(request))
  const source = view.nameObject ? 'that was read' : 'in these files'
  if (explanations.length === 0) return `${paint.bold(title)}\n└ no policy ${source} applies to this request\n`
  const blocks = explanations.map(explanation => {
    const result = RESULT_OF_WORD[explanation.word]
    const notes = [...explanation.remarks.map(withPeriod), ...deploymentLines(explanation)]
    return [
      `${paint.bold(paint.result(result, `${SIGNS[result]} ${headlineOf(explanation)}`))}  ${title}`,
      printable(withPeriod(explanation.reason)),
      ...notes.map(line => paint.dim(printable(line))),
      ...drawn(toBranches(outlineAnswer(explanation), paint, view)),
      '',
    ].join('\n')
  })
  return blocks.join('\n')
}

/** Conditions are next to their rule, and groups and notes have no line of their own. */
function placeOf({ role, uri, range }: TraceStep, { nameObject }: View): string {
  if (role !== 'policy' && role !== 'rule') return ''
  return printable(nameObject?.(uri, range) ?? `${uri}:${range.start.line + 1}`)
}

interface Branch {
  line: string
  below: Branch[]
}

/** Without --verbose, only the rows that are open show their children. */
function toBranches(given: readonly OutlineRow[], paint: Paint, view: View, placeAbove = ''): Branch[] {
  const rows = given.flatMap((row): OutlineRow[] => (view.isVerbose && !('step' in row) ? row.children : [row]))
  const labels = rows.map(row => printable('step' in row ? row.step.label : row.label))
  const width = labels.reduce((most, { length }) => Math.max(most, length), 0)
  return rows.map((row, i) => {
    const label = labels[i]?.padEnd(width)
    if (!('step' in row))
      return {
        line: paint.dim(`${SIGNS['not-reached']} ${label}  ${printable(row.reason)} (--verbose lists them)`),
        below: [],
      }
    const { step, isOpen, children } = row
    const place = placeOf(step, view)
    const sign = paint.result(step.denies ? 'no-match' : step.result, SIGNS[step.result])
    const line = `${sign} ${label}  ${printable(step.reason)}`.trimEnd()
    return {
      line: place === '' || place === placeAbove ? line : `${line}  ${paint.dim(place)}`,
      below: isOpen || view.isVerbose ? toBranches(children, paint, view, place) : [],
    }
  })
}

function drawn(branches: readonly Branch[]): string[] {
  return branches.flatMap(({ line, below }, i) => {
    const last = i === branches.length - 1
    return [`${last ? '└' : '├'} ${line}`, ...drawn(below).map(inner => `${last ? ' ' : '│'} ${inner}`)]
  })
}
