import {
  formatDeploymentLines,
  formatHeadline,
  RESULT_OF_WORD,
  withPeriod,
} from '../../../server/src/api/answer-notes.ts'
import type { Explanation, TraceStep } from '../../../server/src/api/explanation.ts'
import { type OutlineRow, outlineAnswer, type StepRow } from '../../../server/src/api/outline.ts'
import type { Range } from '../../../server/src/api/text.ts'
import { isGoFile } from '../../../server/src/base/file-names.ts'
import type { Answers } from '../../../server/src/lsp/protocol.ts'
import { DOWNLOAD, withDownloadButton } from '../download/texts.ts'
import type { Answered, Explained } from './explained.ts'
import { shortestUniqueFileNames } from './file-names.ts'

/** A row of the tree, as data. */
export interface TreeRow {
  label: string
  description?: string
  icon: Icon
  /** The place that a click opens. */
  place?: { uri: string; range: Range }
  children: TreeRow[]
  open: boolean
  /** What a click asks. */
  followUp?: NonNullable<Answers['followUps']>[number]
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
  | 'denies'
  | TraceStep['result']

/** The verdict, its reason, what it assumes, what to ask next, and the steps. Further answers follow, folded. */
export function buildExplainTreeRows({ request, result }: Explained, canDownload = false): TreeRow[] {
  if ('problem' in result) return [leaf(request, 'problem'), ...splitSentences(result.problem).map(textRow)]
  const { answers, deciding, followUps = [] } = result
  const { title = request, explanations = [] } = answers[deciding] ?? {}
  const [first, ...more] = explanations
  if (!first) return [leaf(title, 'problem'), textRow('No policy in this file applies to this request.')]
  const verdict = forCommand(first, result)
  return [
    verdictRow(verdict, title),
    ...reasonRows(verdict, canDownload),
    ...followUps.map(followUp => ({ ...leaf(followUp.title, 'fix'), followUp })),
    ...(answers.length > 1 ? answers.map((answer, i) => requestRow(answer, i, i === deciding)) : stepRows(first)),
    ...more.map(explanation => ({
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
  ...leaf(formatHeadline(verdict), `verdict-${RESULT_OF_WORD[verdict.word]}`),
  description: about,
  spoken: `${formatHeadline(verdict)}: ${about}. ${withPeriod(verdict.reason)}`,
})

/** The editor dims descriptions, but not labels. */
function reasonRows(explanation: Explanation, canDownload: boolean): TreeRow[] {
  const { notes, hasButton } = withDownloadButton(formatDeploymentLines(explanation), canDownload)
  return [
    textRow(withPeriod(explanation.reason)),
    ...(hasButton ? [leaf(DOWNLOAD.title, 'download')] : []),
    ...[notes.join(' · '), ...explanation.remarks.map(withPeriod)]
      .filter(line => line !== '')
      .map(line => ({ ...leaf('', 'text'), description: line, spoken: line })),
  ]
}

const textRow = (text: string): TreeRow => leaf(text, 'text')

/** A row cannot wrap, so a long text gets a row for each sentence. */
const splitSentences = (text: string): string[] => text.split(/(?<=[.?]) (?=[A-Z])/)

/** One of the requests that a command sends. */
function requestRow({ title, explanations: [first] }: Answered, answer: number, open: boolean): TreeRow {
  if (!first) return { ...leaf(title, 'not-reached'), answer }
  const icon = RESULT_OF_WORD[first.word]
  return { label: title, description: formatHeadline(first), icon, open, answer, children: stepRows(first) }
}

function stepRows(explanation: Explanation): TreeRow[] {
  const { uri, trace } = explanation
  const names = shortestUniqueFileNames([uri, ...urisIn(trace)])
  return outlineAnswer(explanation).map(row => toTreeRow(row, { names, ...(names.size === 1 && { uri }) }))
}

const urisIn = (trace: readonly TraceStep[]): string[] =>
  trace.flatMap(({ uri, steps = [] }) => [uri, ...urisIn(steps)])

interface Around {
  /** The file that the rows above name. */
  uri?: string
  names: ReadonlyMap<string, string>
}

/** A row names its file if it differs from the one above. Rows that only group others do not. */
function toTreeRow(row: OutlineRow, around: Around): TreeRow {
  if (!('step' in row)) {
    const children = row.children.map(child => toTreeRow(child, around))
    return { label: row.label, description: row.reason, icon: 'not-reached', open: false, children }
  }
  const { role, label, reason, result, near, uri, range } = row.step
  const isNamed = uri !== around.uri && role !== 'group' && role !== 'note'
  // A note in a Go file leads from a rule of a generated role to its marker.
  const hasPlace = role !== 'note' || isGoFile(uri)
  const inner: Around = { ...around, ...(isNamed && { uri }) }
  return {
    label,
    description: isNamed ? `${reason}  ${around.names.get(uri)}` : reason,
    icon: chooseIcon(row),
    ...(hasPlace && { place: { uri, range } }),
    open: row.isOpen,
    children: row.children.map(child => toTreeRow(child, inner)),
    spoken: `${label}, ${near ? 'almost matches' : SPOKEN[result]}: ${reason}`,
  }
}

function chooseIcon({ step: { result, near, denies }, importance }: StepRow): Icon {
  if (denies) return 'verdict-no-match'
  if (importance === 'decides' && result === 'no-match') return 'denies'
  return near ? 'near' : result
}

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
export function assignTreeRowIds(nodes: readonly TreeRow[], above = ''): Map<TreeRow, string> {
  const ids = new Map<TreeRow, string>()
  const counts = new Map<string, number>()
  for (const node of nodes) {
    const name = `${above}/${node.answer ?? ''}${node.icon}:${node.label}`
    const count = counts.get(name) ?? 0
    counts.set(name, count + 1)
    const id = count === 0 ? name : `${name}#${count}`
    ids.set(node, id)
    for (const [inner, innerId] of assignTreeRowIds(node.children, id)) ids.set(inner, innerId)
  }
  return ids
}
