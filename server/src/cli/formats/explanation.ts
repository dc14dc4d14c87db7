import { deploymentLines } from '../../api/answer-notes.ts'
import type { Explanation, TraceStep } from '../../api/explanation.ts'
import type { Request } from '../../api/request.ts'
import { titleOfAnalyzer } from '../../features/query/explain.ts'
import { overall } from '../../features/query/overall.ts'
import { requestTitle } from '../../request/format-request.ts'
import { type Paint, paintFor } from '../color.ts'
import { printable } from '../printable.ts'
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
  const whole = format === 'text' ? overall(answers, main).text : undefined
  return whole === undefined ? parts : [`${paintFor(view.color).bold(printable(whole))}\n`, ...parts]
}

function json({ request, explanations, main }: AnsweredRequest, view: View): string {
  return jsonText({ request, ...(main && { main }), explanations }, view)
}

/** A tree: the request, then the objects that apply to it, then their rules in the order of evaluation. */
function text({ request, explanations }: AnsweredRequest, { color, nameObject }: View): string {
  const paint = paintFor(color)
  const branches = explanations.map(explanation => ({
    line: `${titleOfAnalyzer(explanation.kind)}  ${paint.bold(printable(explanation.verdict))}  ${paint.dim(documentTitle(explanation, nameObject))}`,
    below: [
      ...stepsTree(explanation.trace, paint),
      ...deploymentLines(explanation).map(line => ({ line: paint.dim(printable(line)), below: [] })),
    ],
  }))
  const source = nameObject ? 'that was read' : 'in these files'
  const tree = branches.length === 0 ? [`└ no policy ${source} applies to this request`] : drawn(branches)
  return [paint.bold(printable(requestTitle(request))), ...tree, ''].join('\n')
}

function documentTitle({ kind, uri, document, trace, outcome }: Explanation, nameObject: View['nameObject']): string {
  // The first steps of a connection are its ends, and the policies are below them.
  const steps =
    kind === 'network-policy' ? trace.flatMap(({ steps = [] }) => steps.filter(({ role }) => role === 'policy')) : trace
  const deciding = kind === 'network-policy' && outcome.allowed === false ? 'no-match' : 'match'
  const step = steps.find(step => step.result === deciding && step.uri === uri)
  const place = nameObject?.(uri, step?.range) ?? (step ? `${uri}:${step.range.start.line + 1}` : uri)
  return printable(step || document === 0 ? place : `${place} (document ${document + 1})`)
}

interface Branch {
  line: string
  below: Branch[]
}

const SIGN: Record<TraceStep['result'], string> = { match: '✓', 'no-match': '✗', 'not-reached': '–', depends: '?' }

function stepsTree(steps: readonly TraceStep[], paint: Paint): Branch[] {
  const width = steps.reduce((most, { label }) => Math.max(most, label.length), 0)
  return steps.map(({ label, result, reason, steps: inner = [] }) => ({
    line: `${paint.result(result, SIGN[result])} ${printable(label).padEnd(width)}  ${printable(reason)}`.trimEnd(),
    below: stepsTree(inner, paint),
  }))
}

function drawn(branches: readonly Branch[]): string[] {
  return branches.flatMap(({ line, below }, i) => {
    const last = i === branches.length - 1
    return [`${last ? '└' : '├'} ${line}`, ...drawn(below).map(inner => `${last ? ' ' : '│'} ${inner}`)]
  })
}
