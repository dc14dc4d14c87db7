import { deploymentLines, headlineOf, RESULT_OF_WORD, withPeriod } from '../../../server/src/api/answer-notes.ts'
import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import type { Range } from '../../../server/src/api/text.ts'
import { isGoFile } from '../../../server/src/base/file-names.ts'
import { DISPLAY_LIMITS } from '../../../server/src/base/limits.ts'
import { wrapWords } from '../../../server/src/base/wording.ts'
import type { Answers } from '../../../server/src/lsp/protocol.ts'
import { DOWNLOAD, withDownloadButton } from '../download/texts.ts'
import type { Answered, Explained } from './explained.ts'
import { fileNames } from './file-names.ts'
import { decidingBranches } from './marks.ts'

/** A row of the tree, as data. */
export interface TreeRow {
  label: string
  description?: string
  icon: Icon
  /** The place that a click opens. */
  place?: { uri: string; range: Range }
  children: TreeRow[]
  open: boolean
  /** The request that a click asks. */
  request?: string
  /** For requests: the index of the answer. */
  answer?: number
  /** The text for screen readers, if label and description are not enough. */
  spoken?: string
}

export type Icon =
  | `verdict-${'match' | 'no-match' | 'depends'}`
  | 'fix'
  | 'download'
  | 'text'
  | 'problem'
  | 'near'
  | TraceStep['result']

/** The verdict, its reason, what it assumes, what to ask next, and the steps. Other kinds follow, folded. */
export function treeRowsOf({ request, result }: Explained, canDownload = false): TreeRow[] {
  if ('problem' in result) return [leaf(request, 'problem'), ...textRows(result.problem)]
  const { answers, deciding, followUps = [] } = result
  const { title = request, explanations = [], others = [] } = answers[deciding] ?? {}
  const [first, ...more] = explanations
  if (!first) return [leaf(title, 'problem'), ...textRows('No policy in this file applies to this request.')]
  const verdict = forCommand(first, result)
  return [
    verdictRow(verdict, title),
    ...reasonRows(verdict, canDownload),
    ...followUps.map(({ title, request }) => ({ ...leaf(title, 'fix'), request })),
    ...(answers.length > 1 ? answers.map((one, i) => requestRow(one, i, i === deciding)) : stepRows(first)),
    ...[...more, ...others].map(explanation => ({
      ...verdictRow(explanation, explanation.engine),
      children: [...reasonRows(explanation, canDownload), ...stepRows(explanation)],
    })),
  ]
}

/** A command has the verdict of the request that decides, unless it does not always send that request. */
function forCommand(deciding: Explanation, { text, condition }: Pick<Answers, 'text' | 'condition'>): Explanation {
  if (text === undefined || deciding.kind !== 'rbac') return deciding
  if (condition) return { ...deciding, word: 'Depends', reason: `It can fail if ${condition}. ${deciding.reason}` }
  return deciding.word === 'Allowed' ? { ...deciding, remarks: [text, ...deciding.remarks] } : deciding
}

const verdictRow = (verdict: Explanation, about: string): TreeRow => ({
  ...leaf(headlineOf(verdict), `verdict-${RESULT_OF_WORD[verdict.word]}`),
  description: about,
  spoken: `${headlineOf(verdict)}: ${about}. ${withPeriod(verdict.reason)}`,
})

/** The editor dims descriptions, but not labels. */
function reasonRows(explanation: Explanation, canDownload: boolean): TreeRow[] {
  const { notes, hasButton } = withDownloadButton(deploymentLines(explanation), canDownload)
  return [
    ...textRows(withPeriod(explanation.reason)),
    ...(hasButton ? [leaf(DOWNLOAD.title, 'download')] : []),
    ...[notes.join(' · '), ...explanation.remarks.map(withPeriod)]
      .filter(line => line !== '')
      .map(line => ({ ...leaf('', 'text'), description: line, spoken: line })),
  ]
}

/** A row cannot wrap, and the view's message, which can, would come before the verdict. */
const textRows = (text: string): TreeRow[] =>
  wrapWords(text, DISPLAY_LIMITS.narrowColumns).map(line => leaf(line, 'text'))

/** One of the requests that a command sends. */
function requestRow({ title, explanations: [first] }: Answered, answer: number, open: boolean): TreeRow {
  if (!first) return { ...leaf(title, 'not-reached'), answer }
  const icon = RESULT_OF_WORD[first.word]
  return { label: title, description: headlineOf(first), icon, open, answer, children: stepRows(first) }
}

function stepRows(explanation: Explanation): TreeRow[] {
  const { uri, trace } = explanation
  const names = fileNames([uri, ...urisIn(trace)])
  const deciding = decidingBranches(explanation)
  return trace.map(step => {
    const row = stepNode(step, { names, ...(names.size === 1 && { uri }) })
    return { ...row, open: deciding.includes(step) && (row.open || (step === trace[0] && step.role === 'policy')) }
  })
}

const urisIn = (trace: readonly TraceStep[]): string[] =>
  trace.flatMap(({ uri, steps = [] }) => [uri, ...urisIn(steps)])

interface Around {
  /** The file that the rows above name. */
  uri?: string
  names: ReadonlyMap<string, string>
}

/** A row names its file if it differs from the one above. Rows that only group others do not. */
function stepNode(step: TraceStep, around: Around): TreeRow {
  const { role, label, reason, result, near, denies, uri, range, steps = [] } = step
  const isNamed = uri !== around.uri && role !== 'group' && role !== 'note'
  const hasPlace = role !== 'note' || isMarker(step)
  const inner: Around = { ...around, ...(isNamed && { uri }) }
  return {
    label,
    description: isNamed ? `${reason}  ${around.names.get(uri)}` : reason,
    icon: denies ? 'verdict-no-match' : near ? 'near' : result,
    ...(hasPlace && { place: { uri, range } }),
    open: isExpanded(step),
    children: steps.map(one => stepNode(one, inner)),
    spoken: `${label}, ${near ? 'almost matches' : SPOKEN[result]}: ${reason}`,
  }
}

const isExpanded = (step: TraceStep): boolean =>
  step.result === 'match' ||
  step.result === 'depends' ||
  (step.role === 'group' && step.result !== 'not-reached') ||
  (step.steps ?? []).some(inner => holdsNear(inner) || isMarker(inner))

/** It leads from a rule of a generated role to its source. */
const isMarker = ({ role, uri }: TraceStep): boolean => role === 'note' && isGoFile(uri)

const holdsNear = ({ near, steps = [] }: TraceStep): boolean => near === true || steps.some(holdsNear)

const SPOKEN: Record<TraceStep['result'], string> = {
  match: 'matches',
  'no-match': 'does not match',
  'not-reached': 'not reached',
  depends: 'depends',
}

const leaf = (label: string, icon: Icon): TreeRow => ({ label, icon, open: false, children: [] })

/**
 * An id for each row, which keeps rows expanded or collapsed while the answer changes. A rule whose result changes gets
 * a new row. Policies with the same name, and notes with the same label, are numbered.
 */
export function rowIds(nodes: readonly TreeRow[], above = ''): Map<TreeRow, string> {
  const ids = new Map<TreeRow, string>()
  const counts = new Map<string, number>()
  for (const node of nodes) {
    const name = `${above}/${node.answer ?? ''}${node.icon}:${node.label}`
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    const id = count === 0 ? name : `${name}#${count}`
    ids.set(node, id)
    for (const [inner, innerId] of rowIds(node.children, id)) ids.set(inner, innerId)
  }
  return ids
}
