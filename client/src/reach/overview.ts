import { formatCommandUri } from '../../../server/src/base/command-uri.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type { ReachElsewhere, ReachOverview, ReachOverviewRow, ReachPair } from '../../../server/src/lsp/protocol.ts'
import { REVEAL, sentencePartHtml } from '../page/html.ts'

/** The command that explains a request, with the URI of the file and the request. */
export const EXPLAIN = 'whichrule.showWhy'

const FILTER_LABEL = 'Filter by workload, namespace or port'

/** A filter, a list for each section, and the sentence about what is denied. */
export function renderOverview({ sections, elsewhere = [], denied }: ReachOverview, uri: string): string {
  const lists = sections.map(({ title, rows, isFolded }) => {
    const groups = Map.groupBy(rows, ({ heading }) => heading)
    const list = Array.from(groups, ([heading, members]) => renderGroup(heading, members, uri)).join('\n')
    return isFolded
      ? `<section><details><summary>${escapeXml(title)}</summary>${list}</details></section>`
      : `<section><h2>${escapeXml(title)}</h2>${list}</section>`
  })
  return `<input id="filter" type="search" placeholder="${FILTER_LABEL}" aria-label="${FILTER_LABEL}">
<p id="matches" class="notes" role="status"></p>
${[...lists, ...elsewhere.map(renderElsewhere)].join('\n')}
<p id="denied">${escapeXml(denied)}</p>`
}

/** A row links to its rules, and not to an answer, because they are in another installation. */
function renderElsewhere({ title, rows }: ReachElsewhere): string {
  const items = rows.map(({ text, ports, names, because }) => {
    const label = `<div>${escapeXml(text)} <span class="notes">(${because.map(sentencePartHtml).join('')})</span></div>`
    return `<li class="row" data-names="${escapeXml([title, ports, ...names].join(' '))}">${label}${renderPorts(ports)}</li>`
  })
  return `<section><h2>${escapeXml(title)}</h2><div class="row-group"><ul class="rows">${items.join('\n')}</ul></div></section>`
}

const renderPorts = (ports: string): string =>
  ports === '' ? '' : `<span class="port-list">${escapeXml(ports)}</span>`

function renderGroup(heading: string, rows: readonly ReachOverviewRow[], uri: string): string {
  const items = rows.map(row => renderRow(row, uri)).join('\n')
  return `<div class="row-group"><h3>${escapeXml(heading)}</h3><ul class="rows">${items}</ul></div>`
}

/** Renders a row of the connection overview. Its sign only repeats the heading, so screen readers skip it. */
function renderRow(row: ReachOverviewRow, uri: string): string {
  const { type, sign, text, ports, heading, names, pairs, deniedElsewhere } = row
  const signHtml = type === 'allowed' ? '' : `<span class="sign" aria-hidden="true">${escapeXml(sign)}</span> `
  const markHtml = deniedElsewhere ? ` <span class="notes">(${escapeXml(deniedElsewhere)})</span>` : ''
  const label = signHtml + escapeXml(text) + markHtml
  const [example] = pairs
  const parts = [
    pairs.length > 1 ? renderMergedPairs(label, row, uri) : `<div>${label}</div>`,
    renderPorts(ports),
    example ? renderExplainLink(example, uri) : '',
  ]
  return `<li class="row" data-names="${escapeXml([heading, text, ports, ...names].join(' '))}">${parts.join('')}</li>`
}

function renderMergedPairs(labelHtml: string, { pairs, morePairs }: ReachOverviewRow, uri: string): string {
  const items = pairs.map(
    pair => `<li class="pair"><a href="${escapeXml(linkToPair(pair, uri))}">${escapeXml(pair.text)}</a></li>`,
  )
  const more = morePairs > 0 ? `<li class="notes">and ${morePairs} more. Focus on a workload to see its own.</li>` : ''
  return `<details><summary>${labelHtml}</summary><ul>${items.join('')}${more}</ul></details>`
}

function renderExplainLink(pair: ReachPair, uri: string): string {
  const action = pair.request === undefined ? 'Open' : 'Explain'
  const label = escapeXml(`${action} ${pair.text}`)
  return `<a class="explain" href="${escapeXml(linkToPair(pair, uri))}" title="${label}" aria-label="${label}">${action}</a>`
}

const linkToPair = ({ request, place }: ReachPair, uri: string): string =>
  request === undefined ? formatCommandUri(REVEAL, place?.uri, place?.range) : formatCommandUri(EXPLAIN, uri, request)

export const OVERVIEW_STYLE = `
main { max-width: 60em; }
main [hidden] { display: none; }
#filter { box-sizing: border-box; width: 100%; padding: 0.35em 0.5em; font: inherit; color: var(--vscode-input-foreground); background: var(--vscode-input-background); border: 1px solid var(--vscode-input-border, var(--vscode-contrastBorder, transparent)); border-radius: 2px; }
#filter::placeholder { color: var(--vscode-input-placeholderForeground); }
#filter:focus { outline: 1px solid var(--vscode-focusBorder); }
#matches:empty { margin: 0; }
.rows, .rows ul { list-style: none; margin: 0; padding: 0; }
.row { display: flex; flex-wrap: wrap; align-items: baseline; justify-content: end; gap: 0.15em 0.8em; padding: 0.2em 0 0.2em 1.06em; }
.row summary { text-indent: -1.06em; }
.row-group h3 { margin: 0.2em 0; }
.row-group:has(.sign) h3 { font-weight: normal; color: var(--vscode-descriptionForeground); }
.row-group { padding: 0.3em 0; border-top: 1px solid var(--vscode-contrastBorder, var(--vscode-editorWidget-border, transparent)); }
.row > :first-child { flex: 1 1 11em; min-width: 0; }
.row li { margin: 0.25em 0 0 1em; }
.row a { text-decoration: none; }
.row a:hover { text-decoration: underline; }
.sign { font-weight: bold; color: var(--vscode-editorWarning-foreground); }
.port-list { padding: 0 0.5em; border: 1px solid var(--vscode-contrastBorder, transparent); border-radius: 0.7em; background: var(--vscode-textCodeBlock-background); }
#denied, section > details { margin-top: 1.5em; }
`
