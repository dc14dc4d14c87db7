import { isAdminRequest } from '../../api/admin-request.ts'
import {
  chooseAnswerResult,
  DOWNLOAD_ADVICE,
  formatFileLine,
  formatHeadline,
  formatProvenanceLine,
  RESULT_OF_WORD,
  SIGNS,
  toMark,
} from '../../api/answer-notes.ts'
import type { Explanation, TraceStep } from '../../api/explanation.ts'
import { attributeToShown, narrowToShown } from '../../api/installations.ts'
import { type OutlineRow, outlineAnswer } from '../../api/outline.ts'
import type { Request } from '../../api/request.ts'
import { isDeniedByMesh, listSentences, type Sentence } from '../../api/sentences.ts'
import { formatTargetNames, titleOfTarget } from '../../api/target-names.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { quoteForShell } from '../../base/shell.ts'
import { capitalize } from '../../base/wording.ts'
import { summarizeCommand } from '../../features/query/overall.ts'
import { createColumn } from '../../output/columns.ts'
import { formatRequestTitle, formatVerbAndTarget } from '../../request/line/format-request.ts'
import { normalizeRequest } from '../../request/model/normalize.ts'
import type { View } from '../check/report.ts'
import { createPaint, type Paint } from '../terminal/color.ts'
import { formatJsonOutput } from './json.ts'

/** One request with all explanations. */
interface AnsweredRequest {
  request: Request
  explanations: Explanation[]
  /** Of several requests, the one that the kubectl command is for. */
  main?: true
}

type ExplanationFormat = (answer: AnsweredRequest, view: View) => string

/** The formats of `explain --format`. */
export const explanationFormats = { text, json } satisfies Record<string, ExplanationFormat>

type ExplanationFormatName = keyof typeof explanationFormats

export const EXPLANATION_FORMATS = Object.keys(explanationFormats) as ExplanationFormatName[]

/**
 * Formats the answers for one input, which can expand to several requests, as a kubectl command does. `main` is the
 * index of the main request.
 */
export function formatAnswers(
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
  const { text: summary, deciding: decidingIndex } = summarizeCommand(answers, main)
  const { request, explanations = [] } = answers[decidingIndex] ?? {}
  const nextStep = explanations.map(each => suggestNextStep(each, request)).find(step => step !== undefined)
  // Without a summary, the first lines must be those of the request that the command is for.
  const orderedParts =
    summary === undefined
      ? [...parts.slice(decidingIndex, decidingIndex + 1), ...parts.toSpliced(decidingIndex, 1)]
      : [formatSummary(summary, answers[decidingIndex] as AnsweredRequest, view), ...parts]
  return [
    ...orderedParts.slice(0, -1),
    ...orderedParts.slice(-1).map(last => (nextStep ? `${last}${nextStep}\n` : last)),
  ]
}

/** Formats the verdict of a kubectl command, and below it the reason of the request that decides. */
function formatSummary(summary: string, { request, explanations }: AnsweredRequest, view: View): string {
  const paint = createPaint(view.color)
  const reasons = explanations.flatMap(explanation => {
    if (explanation.kind !== 'rbac' || !('verb' in request)) return []
    const [reason] = listShownSentences(explanation)
    // The summary of an allowed command is about all its requests, and the reason only about the main one.
    const scope = explanation.word === 'Allowed' ? `For ${formatVerbAndTarget(normalizeRequest(request))}: ` : ''
    return `${toPrintableLine(scope)}${formatSentence(reason, paint, view)}\n`
  })
  return `${paint.bold(toPrintableLine(summary))}\n${reasons.join('')}`
}

function listShownSentences(explanation: Explanation): [Sentence, ...Sentence[]] {
  const [reason, ...notes] = listSentences(narrowToShown(explanation))
  return [{ ...reason, text: attributeToShown(reason.text, explanation) }, ...notes]
}

/** Says how to allow a denied request, or how to get one verdict instead of a table. */
function suggestNextStep(
  { word, likely = word, table = [], targets, sentences, outcome }: Explanation,
  request: Request | undefined,
): string | undefined {
  if (likely === 'Denied' && !isAdminRequest(request) && !isDeniedByMesh(outcome))
    return 'To get the edit that allows it, run "whichrule allow" with the same request.'
  // Selecting a target would only hide the other readings of the files.
  if (sentences.at(-1)?.remedy?.id === 'configure-targets') return undefined
  // Only a target that is the first row by itself is advised. A part of that row can lack the policy that denies.
  const name = targets.find(target => target === table[0]?.targets[0])
  return name && toPrintableLine(`To get one verdict, add --target ${quoteForShell(name)}`)
}

function json({ request, explanations, main }: AnsweredRequest, view: View): string {
  return formatJsonOutput({ request, ...(main && { main }), explanations }, view)
}

/** Formats each answer as text: the verdict, its causes, what would change it, the assumptions, and the rule tree. */
function text({ request, explanations }: AnsweredRequest, view: View): string {
  const paint = createPaint(view.color)
  const title = toPrintableLine(formatRequestTitle(request))
  const source = view.nameObject ? 'that was read' : 'in these files'
  if (explanations.length === 0) return `${paint.bold(title)}\n└ no policy ${source} applies to this request\n`
  const blocks = explanations.map(explanation => {
    const result = chooseAnswerResult(explanation)
    const shown = narrowToShown(explanation)
    const { sentences, needsDownload, omissions = [] } = explanation
    const details = [
      ...formatProvenanceLine(shown),
      ...(view.isVerbose ? omissions : []),
      ...(needsDownload && !sentences.some(({ remedy }) => remedy) ? [DOWNLOAD_ADVICE] : []),
    ]
    return [
      `${paint.bold(paint.result(result, `${SIGNS[result]} ${formatHeadline(explanation)}`))}  ${title}`,
      ...formatTable(explanation, paint, view),
      ...listShownSentences(explanation).map(sentence => formatSentence(sentence, paint, view)),
      ...explanation.notes.map(toPrintableLine),
      ...details.map(line => paint.dim(toPrintableLine(line))),
      ...drawTree(toBranches(outlineAnswer(shown), { paint, view, explanation })),
      '',
    ].join('\n')
  })
  return blocks.join('\n')
}

/** Formats one line for each verdict of installations that disagree. */
function formatTable(explanation: Explanation, paint: Paint, { isVerbose }: View): string[] {
  const { table = [] } = explanation
  const padVerdict = createColumn(table.map(({ verdict }) => verdict))
  return table.map(({ verdict, word, targets }) => {
    const result = toMark(RESULT_OF_WORD[word], explanation)
    const names = toPrintableLine(isVerbose ? targets.map(titleOfTarget).join(', ') : formatTargetNames(targets))
    return `  ${paint.result(result, `${SIGNS[result]} ${padVerdict(capitalize(verdict))}`)}   ${names}`
  })
}

function formatSentence({ text, step }: Sentence, paint: Paint, view: View): string {
  const place = step ? placeOf(step, view) : ''
  return place === '' ? toPrintableLine(text) : `${toPrintableLine(text)}  ${paint.dim(place)}`
}

/**
 * Returns the location of a policy or rule step. Other steps get none: conditions are next to their rule, and groups
 * and notes have no source line.
 */
function placeOf({ role, uri, range }: TraceStep, { nameObject }: View): string {
  if (role !== 'policy' && role !== 'rule') return ''
  return toPrintableLine(nameObject?.(uri, range) ?? formatFileLine(uri, range))
}

interface TreeStyle {
  paint: Paint
  view: View
  explanation: Explanation
}

interface Branch {
  line: string
  below: Branch[]
}

/** Converts outline rows to tree branches. Without --verbose, only expanded rows show their children. */
function toBranches(outlineRows: readonly OutlineRow[], style: TreeStyle, parentPlace = ''): Branch[] {
  const { paint, view, explanation } = style
  // A row without a step is a summary such as "3 other rules", which --verbose replaces with its children.
  const rows = outlineRows.flatMap((row): OutlineRow[] => (view.isVerbose && !('step' in row) ? row.children : [row]))
  const labels = rows.map(row => toPrintableLine('step' in row ? row.step.label : row.label))
  const padLabel = createColumn(labels)
  return rows.map((row, i) => {
    const label = padLabel(labels[i] ?? '')
    if (!('step' in row))
      return {
        line: paint.dim(`${SIGNS['not-reached']} ${label}  ${toPrintableLine(row.reason)} (--verbose lists them)`),
        below: [],
      }
    const { step, isOpen: isExpanded, children } = row
    const place = placeOf(step, view)
    const mark = toMark(step.result, explanation)
    const sign = paint.result(step.denies ? 'no-match' : mark, SIGNS[mark])
    const line = `${sign} ${label}  ${toPrintableLine(step.reason)}`.trimEnd()
    return {
      line: place === '' || place === parentPlace ? line : `${line}  ${paint.dim(place)}`,
      below: isExpanded || view.isVerbose ? toBranches(children, style, place) : [],
    }
  })
}

function drawTree(branches: readonly Branch[]): string[] {
  return branches.flatMap(({ line, below }, i) => {
    const last = i === branches.length - 1
    return [`${last ? '└' : '├'} ${line}`, ...drawTree(below).map(inner => `${last ? ' ' : '│'} ${inner}`)]
  })
}
