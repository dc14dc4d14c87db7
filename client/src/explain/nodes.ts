import { deploymentLines } from '../../../server/src/api/answer-notes.ts'
import type { TraceStep } from '../../../server/src/api/explanation.ts'
import type { Range } from '../../../server/src/api/text.ts'
import type { Answered, Explained } from './explained.ts'
import { fileNames } from './file-names.ts'
import { isRejection } from './marks.ts'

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

export type Icon = 'request' | 'fix' | 'engine' | 'problem' | 'near' | TraceStep['result']

/** The top rows: a request, or several if a kubectl command sends several. */
export function treeRowsOf({ request, result }: Explained): TreeRow[] {
  if ('problem' in result)
    return [{ ...leaf(request, 'request'), open: true, children: [leaf(result.problem, 'problem')] }]
  const followUps = (result.followUps ?? []).map(({ title, request }) => ({ ...leaf(title, 'fix'), request }))
  return [...followUps, ...result.answers.map((answer, index) => answerNode(answer, index, result.chosen === index))]
}

function answerNode({ title, explanations, others = [] }: Answered, answer: number, open: boolean): TreeRow {
  const asked = explanations.length > 0 ? explanations.map(engineNode) : [leaf(NOTHING, 'problem')]
  return { label: title, icon: 'request', open, answer, children: [...asked, ...othersNodes(others)] }
}

/** Their verdicts are also folded away, because "Denied" below an audit level reads like a part of the answer. */
function othersNodes(others: Answered['explanations']): TreeRow[] {
  const engines = [...new Set(others.map(({ engine }) => engine))].join(' and ')
  return others.length > 0 ? [{ ...leaf(`${engines} in these files`, 'engine'), children: others.map(engineNode) }] : []
}

const NOTHING = 'No policy in this file applies to this request.'

function engineNode({ engine, verdict, uri, trace, outcome, ...about }: Answered['explanations'][number]): TreeRow {
  const names = fileNames([uri, ...urisIn(trace)])
  const description = names.size === 1 ? `${verdict}  ${names.get(uri)}` : verdict
  const top = { names, isTop: true, isRejected: isRejection(outcome) }
  const around: Around = names.size === 1 ? { ...top, uri } : top
  // The editor dims descriptions, but not labels.
  const named = deploymentLines(about).map(line => ({ ...leaf('', 'engine'), description: line, spoken: line }))
  const children = [...trace.map(step => stepNode(step, around)), ...named]
  return { label: engine, description, icon: 'engine', open: true, children }
}

const urisIn = (trace: readonly TraceStep[]): string[] =>
  trace.flatMap(({ uri, steps = [] }) => [uri, ...urisIn(steps)])

interface Around {
  /** The file that the rows above name. */
  uri?: string
  names: ReadonlyMap<string, string>
  isTop: boolean
  /** The whole answer is a denial. */
  isRejected: boolean
}

/** A row names its file if it differs from the one above. Rows that only group others do not. */
function stepNode(step: TraceStep, around: Around): TreeRow {
  const { role, label, reason, result, near, uri, range, steps = [] } = step
  const isNamed = uri !== around.uri && role !== 'group' && role !== 'note'
  const inner: Around = { ...around, isTop: false, ...(isNamed && { uri }) }
  return {
    label,
    description: isNamed ? `${reason}  ${around.names.get(uri)}` : reason,
    icon: near ? 'near' : result,
    ...(role !== 'note' && { place: { uri, range } }),
    open: isExpanded(step, around),
    children: steps.map(one => stepNode(one, inner)),
    spoken: `${label}, ${near ? 'almost matches' : SPOKEN[result]}: ${reason}`,
  }
}

/**
 * Expands the steps that decide, and near misses. If the request is denied, the half that allows it stays collapsed.
 */
function isExpanded(step: TraceStep, { isTop, isRejected }: Around): boolean {
  if (isTop && step.result === 'match') return !isRejected
  return step.result === 'match' || (step.role === 'group' && step.result !== 'not-reached') || holdsNear(step)
}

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
