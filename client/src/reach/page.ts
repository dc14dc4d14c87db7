import type { ReachList, ReachResult, ReachRow, WorkloadsResult } from '../../../server/src/lsp/protocol.ts'
import { answerNotesHtml, escapeHtml, pageHtml, partHtml, tableHtml } from '../page/html.ts'
import { type DiagramScope, scopeChoices, scopeTitle } from './scopes.ts'

/** The command that shows another scope, with the URI of the file and the scope. */
export const FOCUS = 'whichrule.focusReach'

interface Focus {
  uri: string
  scope: DiagramScope
  found: WorkloadsResult
}

/** The page with allowed connections: the diagram, with lists below it. */
export const pageOf = (
  { title, svg, lists, notes }: ReachResult,
  focus: Focus,
  nonce: string,
  canDownload = false,
): string =>
  pageHtml({
    title,
    nonce,
    body: `<style nonce="${nonce}">${STYLE}</style>
${focusHtml(focus)}
<div class="zoom" role="radiogroup" aria-label="Zoom">Zoom ${ZOOMS.map(zoomHtml).join('')}</div>
<div class="picture" tabindex="0">${svg}</div>
${answerNotesHtml(notes, canDownload)}
${lists.map(listHtml).join('\n')}`,
  })

function focusHtml({ uri, scope: shown, found }: Focus): string {
  const links = scopeChoices(found).map(({ label, scope }) => {
    const href = `command:${FOCUS}?${encodeURIComponent(JSON.stringify([uri, scope]))}`
    return `<li><a href="${escapeHtml(href)}">${escapeHtml(label)}</a></li>`
  })
  const name = escapeHtml(scopeTitle(shown) ?? 'all workloads')
  return `<details class="focus"><summary>Focus on: <b>${name}</b></summary><ul>${links.join('')}</ul></details>`
}

/** Radio buttons need no script, and arrow keys move between them. */
const ZOOMS = ['50%', '75%', '100%', '150%', '200%']

const zoomHtml = (zoom: string): string =>
  `<label><input type="radio" name="zoom" value="${zoom}"${zoom === '100%' ? ' checked' : ''}>${zoom}</label>`

const listHtml = ({ workloads, reaches, isReachedBy }: ReachList): string =>
  `<section class="reach"><h2>${workloads.map(partHtml).join(', ')}</h2>
${rowsHtml('Reaches', reaches)}${rowsHtml('Is reached by', isReachedBy)}</section>`

const rowsHtml = (head: string, rows: readonly ReachRow[]): string =>
  rows.length > 0 ? tableHtml(['Ports', head, 'Because of'], rows.map(rowOf)) : `<p>${head} nothing.</p>`

const rowOf = ({ ports, with: others, because }: ReachRow) => ({
  cells: [escapeHtml(ports), others.map(escapeHtml).join(', '), because.map(partHtml).join('')],
})

const STYLE = `
body .whichrule-reach { --wr-back: var(--vscode-editor-background); --wr-text: var(--vscode-editor-foreground); --wr-dim: var(--vscode-descriptionForeground); --wr-line: var(--vscode-descriptionForeground); --wr-node: var(--vscode-editorWidget-background); --wr-edge: var(--vscode-contrastBorder, var(--vscode-descriptionForeground)); --wr-mark: var(--vscode-textLink-activeForeground); }
.picture { overflow-x: auto; }
.focus, .zoom { margin: 0.8em 0; }
.focus summary, .zoom label { cursor: pointer; }
.focus ul { columns: 12em; list-style: none; margin: 0.4em 0; padding: 0 1em; line-height: 1.6; }
.zoom label { display: inline-block; margin: 0.15em; padding: 0.2em 0.5em; border: 1px solid var(--vscode-descriptionForeground); border-radius: 3px; }
.zoom input { position: absolute; opacity: 0; }
.zoom label:has(:checked) { background: var(--vscode-button-background); color: var(--vscode-button-foreground); font-weight: bold; outline: 1px solid var(--vscode-contrastActiveBorder, transparent); }
.zoom label:has(:focus-visible) { outline: 2px solid var(--vscode-focusBorder); outline-offset: 1px; }
${ZOOMS.map(zoom => `.zoom:has([value="${zoom}"]:checked) + .picture svg { zoom: ${zoom}; }`).join('\n')}
@media (max-width: 500px) {
  .reach tr { display: grid; grid-template-columns: 6em 1fr; }
  .reach tr > :not(:last-child) { border: 0; }
  .reach td:last-child { grid-column: 1 / -1; padding-top: 0; }
  .reach th:last-child { display: none; }
}
`
