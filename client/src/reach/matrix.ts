import { cutList, PHRASES_LIMIT } from '../../../server/src/base/wording.ts'
import type { ReachCell, ReachHeading, ReachMatrix } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, linkToCommand, REVEAL } from '../page/html.ts'
import { FOCUS } from './scopes.ts'

/** The command that explains a request, with the URI of the file and the request. */
export const EXPLAIN = 'whichrule.showWhy'

/** A row for each source and a column for each destination. The line below it describes the current cell. */
export function renderMatrix({ title, sources, destinations, cells }: ReachMatrix, uri: string): string {
  const columnGroups = groupByNamespace(destinations)
  const rows = sources.map((source, i) => {
    const data = (cells[i] ?? []).map(cell => renderCell(cell, uri))
    const row = `<tr><th scope="row">${renderSource(source, uri)}</th>${data.join('')}</tr>`
    return { namespace: source.namespace, row }
  })
  const bodies = groupByNamespace(rows).map(({ label, members }) => {
    const heading = `<tr class="group"><th scope="rowgroup" title="${label}"><div><span>${label}</span></div></th><td colspan="${destinations.length}"></td></tr>`
    return `<tbody>${label && heading}${members.map(({ row }) => row).join('\n')}</tbody>`
  })
  return `${renderLegend(cells.flat())}
<div class="connections"><table role="grid" aria-readonly="true" aria-label="${escapeHtml(title)}, sources by destinations">
<colgroup></colgroup>${columnGroups.map(({ members }) => `<colgroup span="${members.length}"></colgroup>`).join('')}
<thead><tr><td class="corner" rowspan="2">to →<br>from ↓</td>${columnGroups.map(renderColumnGroup).join('')}</tr>
<tr>${columnGroups.map(renderDestinations).join('')}</tr></thead>
${bodies.join('\n')}</table></div>
<p class="current" aria-hidden="true">Click a cell to explain it, or use the arrow keys and Enter.</p>`
}

interface Group<T> {
  /** HTML; empty if the files do not name the namespace. */
  label: string
  members: T[]
}

/** Keeps the order, so a namespace can have two groups: one in the scope and one outside of it. */
function groupByNamespace<T extends { namespace?: string | undefined }>(headings: readonly T[]): Group<T>[] {
  const groups: Group<T>[] = []
  for (const heading of headings) {
    const label = escapeHtml(heading.namespace ?? 'others')
    const last = groups.at(-1)
    if (last?.label === label) last.members.push(heading)
    else groups.push({ label, members: [heading] })
  }
  return groups
}

/** A namespace has no room above a single column, so it is in front of the name instead. */
function renderColumnGroup({ label, members: { length } }: Group<ReachHeading>): string {
  return `<th scope="colgroup" colspan="${length}" title="${label}"><div><span>${length > 1 ? label : ''}</span></div></th>`
}

/** A column only has room for one name, without the start that all share. The row of the same workloads has the rest. */
function renderDestinations({ members: headings }: Group<ReachHeading>): string {
  const start = findSharedStart(headings.map(({ members }) => members[0]?.name ?? ''))
  const columns = headings.map(({ namespace, members }) => {
    const place = namespace && headings.length === 1 ? `${namespace}/` : ''
    const name = place + (members[0]?.name ?? '')
    const shortName = start === '' ? name : `…${name.slice(start.length)}`
    const text = members.length > 1 ? `${shortName} +${members.length - 1}` : shortName
    return `<th scope="col" title="${escapeHtml(listNames(members))}"><span>${escapeHtml(text)}</span></th>`
  })
  return columns.join('')
}

/** The words before a hyphen with which all of several names begin, such as the name of a release. */
function findSharedStart(names: readonly string[]): string {
  const [first = '', ...rest] = names
  const starts = Array.from(first.matchAll(/-/g), ({ index }) => first.slice(0, index + 1))
  return starts.findLast(start => rest.length > 0 && rest.every(name => name.startsWith(start))) ?? ''
}

/** Each name leads to the picture of its workload. */
function renderSource({ members }: ReachHeading, uri: string): string {
  const { shown, more } = cutList(members, PHRASES_LIMIT)
  const names = shown.map(({ name, workload }) => {
    if (workload === undefined) return `<div>${escapeHtml(name)}</div>`
    return `<a href="${escapeHtml(linkToCommand(FOCUS, uri, { workload }))}" tabindex="-1">${escapeHtml(name)}</a>`
  })
  if (more === undefined) return names.join('')
  const hidden = escapeHtml(listNames(members.slice(shown.length)))
  return `${names.join('')}<div class="notes" title="${hidden}">and ${more}</div>`
}

const listNames = (members: ReachHeading['members']): string => members.map(({ name }) => name).join(', ')

const SIGNS: Readonly<Record<ReachCell['allowed'], string[]>> = { all: [], some: [], none: ['✗'], depends: ['?'] }

/** The text alone tells the verdict: ports, a cross or a question mark. */
function renderCell(cell: ReachCell | null, uri: string): string {
  if (!cell) return '<td></td>'
  const { allowed, ports, isPartial, description, request, place } = cell
  const text = [...ports, ...SIGNS[allowed]].map(escapeHtml).join('<br>') + (isPartial ? '*' : '')
  const href = request ? linkToCommand(EXPLAIN, uri, request) : linkToCommand(REVEAL, place?.uri, place?.range)
  const link = `<a href="${escapeHtml(href)}" tabindex="-1" aria-label="${escapeHtml(description)}">${text}</a>`
  return `<td class="is-${allowed}">${link}</td>`
}

/** Only what occurs. */
function renderLegend(cells: readonly (ReachCell | null)[]): string {
  const has = (allowed: ReachCell['allowed']) => cells.some(cell => cell?.allowed === allowed)
  const entries = [
    has('some') && '<b class="is-some">80</b> allowed on TCP 80',
    has('all') && '<b class="is-all">all</b> every port',
    has('none') && '<b class="is-none">✗</b> denied',
    has('depends') && '<b class="is-depends">?</b> depends',
    cells.some(cell => cell?.isPartial) && '* only some addresses',
  ]
  return `<p class="legend">${entries.flatMap(entry => (entry ? `<span>${entry}</span>` : [])).join(' ')}</p>`
}

/** The headings stay in view while the cells scroll. Long names wrap, because they often differ only at the end. */
export const MATRIX_STYLE = `
body { --line: var(--vscode-contrastBorder, color-mix(in srgb, var(--vscode-foreground) 18%, transparent)); }
body:is(.vscode-high-contrast, .vscode-high-contrast-light) { --line: color-mix(in srgb, var(--vscode-foreground) 35%, transparent); }
.legend { display: flex; flex-wrap: wrap; gap: 0.3em 1em; margin: 0.6em 0; color: var(--vscode-descriptionForeground); }
.legend b { display: inline-block; min-width: 2.2em; text-align: center; font-weight: normal; }
.connections { overflow: auto; max-height: max(20em, 100vh - 11.5em); scroll-padding: calc(var(--corner-height) + 2em) 0 0 var(--corner-width); }
.connections table { width: auto; margin: 0; border-collapse: separate; border-spacing: 0; font-size: 0.92em; }
.connections :is(th, td) { height: 1.9em; padding: 0; border: solid var(--line); border-width: 0 1px 1px 0; vertical-align: middle; }
.connections :is(th, .corner) { color: var(--vscode-foreground); background: var(--vscode-editor-background); }
.connections thead { position: sticky; top: 0; z-index: 3; }
.connections :is(tbody th, .corner) { position: sticky; left: 0; z-index: 1; padding: 0.1em 0.5em 0.1em 0; }
.connections .corner { vertical-align: bottom; text-align: right; color: var(--vscode-descriptionForeground); }
.connections [scope$="group"] { font-weight: bold; }
.connections [scope$="group"] div { contain: inline-size; }
.connections [scope$="group"] span { display: block; width: max-content; max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.connections [scope="colgroup"] span { position: sticky; left: var(--corner-width); box-sizing: border-box; padding: 0 0.3em; }
.connections tbody [scope="rowgroup"] { top: var(--corner-height); z-index: 2; }
.connections [scope="col"] { padding: 0.3em 0.15em; vertical-align: bottom; text-align: center; }
.connections [scope="col"] span { display: inline-block; vertical-align: bottom; writing-mode: vertical-rl; rotate: 180deg; height: max-content; max-height: clamp(9em, 20vh, 12em); text-align: left; line-height: 1.1; }
.connections [scope="row"] > * { display: block; width: max-content; max-width: min(17em, 32vw); color: inherit; text-decoration: none; }
.connections [scope="row"] > :not(:first-child) { margin-top: 0.2em; }
.connections [scope="row"] a:hover { text-decoration: underline; }
.connections .group td { border-right: 0; }
.connections td a { display: grid; place-content: center; box-sizing: border-box; min-width: 2.7em; height: 100%; min-height: 1.9em; padding: 0 0.15em; color: inherit; font-size: 0.92em; line-height: 1.1; text-align: center; text-decoration: none; white-space: nowrap; }
.connections :is(a:hover, :focus):not(th a:hover) { outline: 2px solid var(--vscode-focusBorder); outline-offset: -2px; }
.connections th.is-current { background: linear-gradient(var(--line), var(--line)), var(--vscode-editor-background); }
.is-some, .is-all, .is-depends { color: var(--vscode-editor-foreground); background: color-mix(in srgb, var(--tint) 32%, transparent); }
.is-some { --tint: var(--vscode-testing-iconPassed); }
.is-all { --tint: var(--vscode-charts-blue); }
.is-depends { --tint: var(--vscode-editorWarning-foreground); }
.is-none { color: var(--vscode-descriptionForeground); }
:is(.vscode-high-contrast, .vscode-high-contrast-light) :is(.is-some, .is-all, .is-depends) { box-shadow: inset 0 0 0 1px var(--tint); }
.current { min-height: 4em; margin: 0.6em 0 0; white-space: pre-line; }
`
