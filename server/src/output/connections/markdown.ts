import type { Reach, ReachVerdict } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { escapeMarkdown } from '../../base/markdown.ts'
import { type ElsewhereSection, listElsewhere } from './elsewhere.ts'
import type { EndpointGroup, WorkloadConnections } from './lists.ts'
import { formatPeerNames } from './names.ts'
import { buildDiagramNodes, type DiagramNode, verdictBetweenNodes, verdictWithinNode } from './picture/actors.ts'
import { formatReachTitle, reachListNotes } from './picture/notes.ts'
import { type ShortLists, shortenLists } from './short-lists.ts'
import { formatAllowedPorts, formatVerdictReason, oneLine } from './words.ts'

const NO_LISTS: ShortLists = { lists: [], notes: [] }

/** A line break in a name would start a heading or another block. */
const escapeLine = (text: string): string => escapeMarkdown(oneLine(text))

/** A table of allowed connections, or lists if it would be too wide or the scope is one workload. */
export function formatReachMarkdown(reach: Reach): string {
  const headings = tableHeadings(reach)
  const isTable = reach.inScope > 1 && headings.length <= DISPLAY_LIMITS.columns
  const { lists, notes: truncationNotes } = isTable ? NO_LISTS : shortenLists(reach)
  const generalNotes = reachListNotes(reach)
  const elsewhere = listElsewhere(reach)
  const notes = [...truncationNotes, ...elsewhere.notes, ...generalNotes].map(note => `- ${escapeLine(note)}`)
  const body = isTable ? [matrixTable(reach, headings)] : lists.map(listTables)
  const parts = [
    `## ${escapeLine(formatReachTitle(reach))}`,
    ...body,
    ...elsewhere.sections.map(elsewhereTable),
    ...(notes.length > 0 ? [notes.join('\n')] : []),
  ]
  return `${parts.join('\n\n')}\n`
}

function matrixTable(reach: Reach, headings: readonly HeadingCell[]): string {
  const head = ['from ↓ to →', ...headings.map(({ title }) => escapeMarkdown(title))]
  const rows = headings.map(from => [
    `**${escapeMarkdown(from.title)}**`,
    ...headings.map(to =>
      fieldsAt(reach, from, to)
        .map(field => fieldText(reach, field))
        .join('<br>'),
    ),
  ])
  return table(head, rows)
}

function fieldText(reach: Reach, { title, verdict }: CellLine): string {
  const ports = title === undefined ? formatAllowedPorts(verdict) : `${title}: ${formatAllowedPorts(verdict)}`
  return `${escapeMarkdown(ports)}<br>*${escapeMarkdown(formatVerdictReason(reach, verdict))}*`
}

/** "Reaches" and "Is reached by" for one workload, or for several equivalent ones. */
function listTables({ members, reaches, isReachedBy }: WorkloadConnections): string {
  const titles = members.map(({ title }) => escapeLine(title)).join(', ')
  return [`### ${titles}`, listTable('Reaches', reaches), listTable('Is reached by', isReachedBy)].join('\n\n')
}

const listTable = (title: string, lists: readonly EndpointGroup[]): string =>
  table(
    [title, 'Ports', 'Reason'],
    lists.map(({ names, ports, reason }) => [formatPeerNames(names), ports, reason].map(escapeMarkdown)),
  )

function elsewhereTable({ title, rows }: ElsewhereSection): string {
  const cells = rows.map(({ text, ports, because }) => [text, ports, because.map(part => part.text).join('')])
  return `### ${escapeLine(title)}\n\n${table(
    ['Connection', 'Ports', 'Reason'],
    cells.map(row => row.map(escapeMarkdown)),
  )}`
}

function table(head: readonly string[], rows: readonly string[][]): string {
  const line = (cells: readonly string[]) => `| ${cells.map(oneLine).join(' | ')} |`
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n')
}

/** A row and a column of the table. */
interface HeadingCell {
  title: string
  /** undefined: addresses. */
  actor: DiagramNode | undefined
}

/** One line of a table cell. A cell for addresses can have several. */
interface CellLine {
  /** The addresses; undefined if the row and the column already name both ends. */
  title: string | undefined
  verdict: ReachVerdict
}

/**
 * Lists the row and column headings of the connection matrix: the workloads that the user asked about (the scope),
 * other workloads that policies treat differently from arbitrary pods, all remaining pods, and IP addresses.
 */
function tableHeadings(reach: Reach): HeadingCell[] {
  const nodes = buildDiagramNodes(reach)
  const otherPodsNode = nodes.at(-1)
  const nodesInScope = nodes.filter(({ inScope }) => inScope)
  const distinctOutsideNodes = nodes.filter(
    actor =>
      !actor.inScope &&
      actor !== otherPodsNode &&
      !(otherPodsNode && isLike(reach, nodesInScope, actor, otherPodsNode)),
  )
  const workloadHeadings = [...nodesInScope, ...distinctOutsideNodes].map(actor => ({ title: actor.title, actor }))
  const otherPodsHeadings =
    otherPodsNode && !otherPodsNode.inScope ? [{ title: otherPodsNode.title, actor: otherPodsNode }] : []
  return [...workloadHeadings, ...otherPodsHeadings, { title: 'addresses', actor: undefined }]
}

/** Whether both have the same results with everything in the scope. */
function isLike({ matrix }: Reach, scopedActors: readonly DiagramNode[], a: DiagramNode, b: DiagramNode): boolean {
  const rowA = matrix[a.representative] ?? []
  const rowB = matrix[b.representative] ?? []
  return scopedActors.every(
    ({ representative: i }) => rowA[i] === rowB[i] && matrix[i]?.[a.representative] === matrix[i]?.[b.representative],
  )
}

/** Empty if there is no verdict for the pair. */
function fieldsAt(reach: Reach, from: HeadingCell, to: HeadingCell): CellLine[] {
  if (from.actor && to.actor) {
    const verdict =
      from === to ? verdictWithinNode(reach, from.actor) : verdictBetweenNodes(reach, from.actor, to.actor)
    return verdict ? [{ title: undefined, verdict }] : []
  }
  if (from.actor) return addresses(reach, from.actor, 'to')
  return to.actor ? addresses(reach, to.actor, 'from') : []
}

const addresses = ({ verdicts }: Reach, { workload, inScope }: DiagramNode, direction: 'from' | 'to'): CellLine[] =>
  (inScope && workload ? workload.outside[direction] : []).flatMap(({ title, verdict: number }) => {
    const verdict = verdicts[number]
    return verdict ? [{ title, verdict }] : []
  })
