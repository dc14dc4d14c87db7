import { formatCommandUri } from '../../../server/src/base/command-uri.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type {
  ReachElsewhere,
  ReachList,
  ReachResult,
  ReachRow,
  WorkloadsResult,
} from '../../../server/src/lsp/protocol.ts'
import { PANEL_SCRIPT } from '../page/buttons.ts'
import { answerNotesHtml, renderPageHtml, sentencePartHtml, tableHtml } from '../page/html.ts'
import { EXPLAIN, OVERVIEW_STYLE, renderOverview } from './overview.ts'
import { OVERVIEW_SCRIPT } from './overview-script.ts'
import { type DiagramScope, FOCUS, formatDiagramScope, listDiagramScopeChoices } from './scopes.ts'

interface Focus {
  uri: string
  scope: DiagramScope
  workloads: WorkloadsResult
}

/** The page with allowed connections: one list for many workloads, or a picture with lists below it. */
export function renderReachPage(result: ReachResult, focus: Focus, nonce: string, canDownload = false): string {
  const { title } = result
  const notes = answerNotesHtml(result.notes, result, canDownload) + foldedNotesHtml(result.targetNotes)
  const top = (style: string) => `<style nonce="${nonce}">${STYLE}${style}</style>\n${focusHtml(focus)}`
  if ('sections' in result) {
    const body = [top(OVERVIEW_STYLE), renderOverview(result, focus.uri), notes].join('\n')
    return renderPageHtml({ title, nonce, body, script: PANEL_SCRIPT + OVERVIEW_SCRIPT })
  }
  const { svg, lists, installation, elsewhere = [] } = result
  const picture =
    lists.length > 0
      ? `<div class="picture">${svg}</div><p class="narrow notes">Widen this page to see the diagram.</p>`
      : `<p>No workloads in ${escapeXml(installation ?? 'these files')}.</p>`
  const where = installation === undefined ? '' : ` in ${escapeXml(installation)}`
  const heading =
    installation === undefined ? [] : [`<p>The diagram and its lists show ${escapeXml(installation)}.</p>`]
  const sections = [...lists.map(list => listHtml(list, where, focus.uri)), ...elsewhere.map(elsewhereHtml)]
  return renderPageHtml({ title, nonce, body: [top(''), ...heading, picture, ...sections, notes].join('\n') })
}

const foldedNotesHtml = (notes: readonly string[]): string =>
  notes.length > 0
    ? `<details class="about"><summary>About these files</summary>${answerNotesHtml(notes, {}, false)}</details>`
    : ''

function focusHtml({ uri, scope: shown, workloads: workloadsResult }: Focus): string {
  const links = listDiagramScopeChoices(workloadsResult).map(({ label, scope }) => {
    const href = formatCommandUri(FOCUS, uri, scope)
    return `<li><a href="${escapeXml(href)}">${escapeXml(label)}</a></li>`
  })
  const name = escapeXml(formatDiagramScope(shown) ?? 'all workloads')
  return `<details class="focus"><summary>Focus on: <b>${name}</b></summary><ul>${links.join('')}</ul></details>`
}

const listHtml = ({ workloads, reaches, isReachedBy }: ReachList, where: string, uri: string): string =>
  `<section class="reach"><h2>${workloads.map(sentencePartHtml).join(', ')}</h2>
${rowsHtml('incoming', isReachedBy, where, uri)}${rowsHtml('outgoing', reaches, where, uri)}</section>`

function elsewhereHtml({ title, rows }: ReachElsewhere): string {
  const tableRows = rows.map(({ text, ...row }) => rowOf({ ...row, with: text }))
  return `<section class="reach"><h2>${escapeXml(title)}</h2>${tableHtml(['Ports', 'Connection', 'Reason'], tableRows)}</section>`
}

const PEER_HEADINGS = { incoming: 'Incoming from', outgoing: 'Outgoing to' } as const

/** Renders the connections of one direction. The uncertain ones are folded below the others. */
function rowsHtml(
  direction: keyof typeof PEER_HEADINGS,
  rows: readonly ReachRow[],
  where: string,
  uri: string,
): string {
  if (rows.length === 0) return `<p>No ${direction} connections${where}.</p>`
  const toTable = (someRows: readonly ReachRow[]) =>
    someRows.length > 0
      ? tableHtml(
          ['Ports', PEER_HEADINGS[direction], 'Reason'],
          someRows.map(row => rowOf(row, uri)),
        )
      : ''
  const certainTable = toTable(rows.filter(({ allowed }) => allowed !== 'depends'))
  const uncertainTable = toTable(rows.filter(({ allowed }) => allowed === 'depends'))
  if (uncertainTable === '') return certainTable
  return `${certainTable}<details class="about"><summary>Uncertain ${direction} connections</summary>${uncertainTable}</details>`
}

/** With a request, the ports link to its answer. */
function rowOf({ ports, with: others, because, request }: Omit<ReachRow, 'allowed'>, uri?: string) {
  const label = escapeXml(`Explain ${request}`)
  const portsHtml =
    request === undefined
      ? escapeXml(ports)
      : `<a href="${escapeXml(formatCommandUri(EXPLAIN, uri, request))}" title="${label}">${escapeXml(ports)}</a>`
  return { cells: [portsHtml, escapeXml(others), because.map(sentencePartHtml).join('')] }
}

const STYLE = `
body .whichrule-reach { --wr-back: var(--vscode-editor-background); --wr-text: var(--vscode-editor-foreground); --wr-dim: var(--vscode-descriptionForeground); --wr-line: var(--vscode-descriptionForeground); --wr-node: var(--vscode-editorWidget-background); --wr-edge: var(--vscode-contrastBorder, var(--vscode-descriptionForeground)); --wr-mark: var(--vscode-textLink-activeForeground); }
.picture { overflow-x: auto; }
.picture svg { max-width: 100%; }
.focus, .about { margin: 0.8em 0; }
.focus ul { columns: 12em; list-style: none; margin: 0.4em 0; padding: 0 1em; line-height: 1.6; }
.narrow { display: none; }
@media (max-width: 400px) {
  .picture { display: none; }
  .narrow { display: block; }
}
@media (max-width: 500px) {
  .reach tr { display: grid; grid-template-columns: 6em 1fr; }
  .reach tr > :not(:last-child) { border: 0; }
  .reach td:last-child { grid-column: 1 / -1; padding-top: 0; }
  .reach th:last-child { display: none; }
}
`
