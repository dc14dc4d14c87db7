import { formatFileLine, formatTargetLines } from '../../api/answer-notes.ts'
import type { Reach, ReachVerdict } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { toPrintableLine } from '../../base/printable.ts'
import { createColumn } from '../columns.ts'
import {
  type Elsewhere,
  type ElsewherePart,
  type ElsewhereRow,
  listElsewhere,
  listElsewhereSentences,
} from './elsewhere.ts'
import { createConnectionLists, type EndpointGroup, type WorkloadConnections } from './lists.ts'
import { formatReachMarkdown } from './markdown.ts'
import { withoutUnfilteredPorts } from './mesh.ts'
import { formatPeerNames } from './names.ts'
import { buildOverview } from './overview/overview.ts'
import { createPortsColumn, formatOverview, toParagraph } from './overview/text.ts'
import { reachListNotes, reachOverviewNotes } from './picture/notes.ts'
import { buildReachPicture, type PictureNode } from './picture/picture.ts'
import { mergeDeniedRows } from './short-lists.ts'
import { renderReachSvg } from './svg/svg.ts'
import { formatAllowedPorts, formatInInstallation, formatVerdictReason, oneLine } from './words.ts'

/** Makes a line less prominent in a terminal. */
type Dim = (line: string) => string

/** Returns the location to display for an object that is not in a file. */
type NameObject = (uri: string) => string | undefined

const FORMATS = {
  text: reachText,
  markdown: formatReachMarkdown,
  mermaid: formatMermaid,
  svg: (reach: Reach) => renderReachSvg(reach),
  json: (reach: Reach) => `${JSON.stringify(reach)}\n`,
} satisfies Record<string, (reach: Reach, dim: Dim, nameObject?: NameObject) => string>

type ReachFormat = keyof typeof FORMATS

export const REACH_FORMATS = Object.keys(FORMATS) as ReachFormat[]

/** The result as text, for people or other programs. */
export const formatReach = (
  reach: Reach,
  format: ReachFormat,
  dim: Dim = line => line,
  nameObject?: NameObject,
): string => FORMATS[format](format === 'json' ? reach : withoutUnfilteredPorts(reach), dim, nameObject)

/** For a terminal: an overview of several workloads, or the connections of a single one with their rules. */
function reachText(reach: Reach, dim: Dim, nameObject?: NameObject): string {
  const isOverview = reach.inScope > 1
  const elsewhere = formatElsewhere(listElsewhere(reach), nameObject)
  const parts = isOverview
    ? formatOverview(buildOverview(reach), elsewhere)
    : [...formatWorkload(reach, nameObject), ...elsewhere]
  const targetLines = formatTargetLines(reach)
  const otherNotes = (isOverview ? reachOverviewNotes : reachListNotes)(reach).filter(
    note => !targetLines.includes(note),
  )
  const notes = [...otherNotes.map(toPrintableLine), ...targetLines.map(line => dim(toPrintableLine(line)))]
  return [...parts, ...(notes.length > 0 ? [`${notes.join('\n')}\n`] : [])].join('\n')
}

function formatWorkload(reach: Reach, nameObject?: NameObject): string[] {
  const { groups, listsFor } = createConnectionLists(reach)
  return groups.map(group => formatConnectionLists(listsFor(group), formatInInstallation(reach), nameObject))
}

/** A paragraph for each group of other installations. Each rule has its place, because `--workload` shows no more of it. */
function formatElsewhere({ sections, notes }: Elsewhere, nameObject?: NameObject): string[] {
  const formatPart = ({ text, place }: ElsewherePart) =>
    place ? `${text} at ${nameObject?.(place.uri) ?? formatFileLine(place.uri, place.range)}` : text
  const paragraphs = sections.map(({ title, rows }) => {
    const padPorts = createPortsColumn(rows)
    const formatRow = ({ sign, ports, text, because }: ElsewhereRow) =>
      `    ${sign} ${ports === '' ? '' : `${padPorts(ports)}  `}${text}  (${because.map(formatPart).join('')})`
    return [title, ...rows.map(formatRow)]
  })
  return [...paragraphs, ...notes.map(note => [note])].map(toParagraph)
}

/**
 * Formats a group of equivalent workloads for the terminal: their names, then their outgoing and incoming connections.
 */
function formatConnectionLists(
  { members, reaches, isReachedBy }: WorkloadConnections,
  inInstallation: string,
  nameObject?: NameObject,
): string {
  const padPorts = createColumn([...reaches, ...isReachedBy].map(({ ports }) => ports))
  const row = ({ allowed, ports, names, reason }: EndpointGroup) =>
    `    ${SIGN[allowed]} ${padPorts(ports)}  ${formatPeerNames(names, PEERS_LIMIT)}  (${reason})`
  const section = (title: string, lists: readonly EndpointGroup[]) => [
    `  ${title}${inInstallation === '' ? '' : `,${inInstallation}`}`,
    ...mergeDeniedRows(lists).map(row),
  ]
  const head = members.map(({ title, uri, range }) => `${title}  ${nameObject?.(uri) ?? formatFileLine(uri, range)}`)
  return [...head, ...section('reaches', reaches), ...section('is reached by', isReachedBy), '']
    .map(toPrintableLine)
    .join('\n')
}

const SIGN: Readonly<Record<ReachVerdict['allowed'], string>> = { all: '✓', some: '✓', none: '✗', depends: '?' }

const PEERS_LIMIT = { most: DISPLAY_LIMITS.items, kept: DISPLAY_LIMITS.items - 1 }

/** A Mermaid flowchart of allowed connections, with ports and rules on the arrows. */
function formatMermaid(reach: Reach): string {
  const { title, nodes, edges, notes } = buildReachPicture(reach)
  return [
    `%% ${oneLine(title)}`,
    ...[...listElsewhereSentences(reach), ...notes].map(note => `%% ${oneLine(note)}`),
    'flowchart LR',
    ...nodes.map((node, i) => `  n${i}${nodeText(node)}`),
    ...edges.map(({ from, to, verdict }) => {
      const label = [formatAllowedPorts(verdict), formatVerdictReason(reach, verdict)].map(escaped).join('<br/>')
      return `  n${from} -->|"${label}"| n${to}`
    }),
    '',
  ].join('\n')
}

const SHAPES: Readonly<Record<PictureNode['type'], [string, string]>> = {
  workload: ['[', ']'],
  pods: ['([', '])'],
  addresses: ['{{', '}}'],
  anyone: ['{{', '}}'],
}

function nodeText({ type, title, marks }: PictureNode): string {
  const [open, close] = SHAPES[type]
  return `${open}"${[title, ...marks].map(escaped).join('<br/>')}"${close}`
}

/** Inside quotes, Mermaid decodes entity codes and treats no other character as syntax. */
const escaped = (text: string): string =>
  oneLine(text).replaceAll(/[^\p{L}\p{N} .,:()/_-]/gu, char => `#${char.codePointAt(0) ?? 0};`)
