import { SIGNS } from '../../../server/src/api/answer-notes.ts'
import { formatCommandUri } from '../../../server/src/base/command-uri.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type { CoverageResult, CoverageRow, LogResult } from '../../../server/src/lsp/protocol.ts'
import { notesHtml, renderPageHtml, sentencePartHtml, tableHtml } from '../page/html.ts'

/** The command that reads audit logs, with the URI of the policy. */
export const READ_LOG = 'whichrule.showAuditLog'

/** Renders the page that breaks down an audit log's volume by rule and request. */
export function renderAuditLogPage(title: string, log: LogResult, nonce: string): string {
  const rows = log.rows.map(({ share, size, events, what, level, place }) => ({
    look: level === '' ? 'none' : 'all',
    cells: [sentencePartHtml({ text: what, ...(place && { place }) }), ...[level, share, size, events].map(escapeXml)],
  }))
  const body = [
    `<h1>${escapeXml(log.title)}</h1>`,
    notesHtml([...log.problems, ...log.notes].map(escapeXml)),
    tableHtml(['Rule', 'Level', 'Share', 'Size', 'Events'], rows, 'log'),
    ...(log.suggestions
      ? [`<p>${escapeXml(log.suggestions.title)}</p>`, `<pre>${escapeXml(log.suggestions.yaml)}</pre>`]
      : []),
  ]
  return renderPageHtml({ title, nonce, body: body.join('\n') })
}

/**
 * Renders the page that shows how an audit policy logs sensitive operations, with the unlogged operations first. With
 * the policy's `uri`, the page offers to read audit logs.
 */
export function renderCoveragePage(title: string, coverage: CoverageResult, nonce: string, uri?: string): string {
  const { summary = title, groups, note } = coverage
  const notes = note === undefined ? [] : [`<p>${escapeXml(note)}</p>`]
  const unloggedGroup = { title: 'Not logged', rows: groups.flatMap(({ rows }) => rows.filter(row => !row.isLogged)) }
  const tables = [unloggedGroup, ...groups.map(group => ({ ...group, rows: group.rows.filter(row => row.isLogged) }))]
    .filter(({ rows }) => rows.length > 0)
    .map(({ title, rows }) => `<h2>${escapeXml(title)}</h2>\n${tableHtml(HEADS, rows.map(rowOf), 'levels')}`)
  const address = formatCommandUri(READ_LOG, uri)
  const auditLogLink =
    uri === undefined ? [] : [`<p><a href="${escapeXml(address)}">Show what fills an audit log</a></p>`]
  return renderPageHtml({
    title,
    nonce,
    body: [`<h1>${escapeXml(summary)}</h1>`, ...notes, ...auditLogLink, ...tables].join('\n'),
  })
}

const HEADS = ['Operation', 'Logged', 'Rule']

function rowOf({ title, logged, isLogged, rule, request, requests }: CoverageRow) {
  const result = isLogged ? 'match' : 'no-match'
  const summary = `${escapeXml(title)} <span class="notes">${escapeXml(request)}</span>`
  return {
    cells: [
      `<details><summary>${summary}</summary>${notesHtml(requests.map(escapeXml))}</details>`,
      `<b class="${result}">${SIGNS[result]}</b> ${escapeXml(logged)}`,
      sentencePartHtml(rule),
    ],
  }
}
