import { SIGNS } from '../../../server/src/api/answer-notes.ts'
import type { CoverageResult, CoverageRow, LogResult } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, notesHtml, renderPageHtml, sentencePartHtml, tableHtml } from '../page/html.ts'

/** The command that reads audit logs, with the URI of the policy. */
export const READ_LOG = 'whichrule.showAuditLog'

/** Renders the page that breaks down an audit log's volume by rule and request. */
export function renderAuditLogPage(title: string, log: LogResult, nonce: string): string {
  const rows = log.rows.map(({ share, size, events, what, level }) => ({
    look: level === '' ? 'none' : 'all',
    cells: [what, level, share, size, events].map(escapeHtml),
  }))
  const body = [
    `<h1>${escapeHtml(log.title)}</h1>`,
    notesHtml([...log.problems, ...log.notes].map(escapeHtml)),
    tableHtml(['Rule', 'Level', 'Share', 'Size', 'Events'], rows, 'log'),
    ...(log.suggestions
      ? [`<p>${escapeHtml(log.suggestions.title)}</p>`, `<pre>${escapeHtml(log.suggestions.yaml)}</pre>`]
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
  const notes = note === undefined ? [] : [`<p>${escapeHtml(note)}</p>`]
  const unloggedGroup = { title: 'Not logged', rows: groups.flatMap(({ rows }) => rows.filter(row => !row.isLogged)) }
  const tables = [unloggedGroup, ...groups.map(group => ({ ...group, rows: group.rows.filter(row => row.isLogged) }))]
    .filter(({ rows }) => rows.length > 0)
    .map(({ title, rows }) => `<h2>${escapeHtml(title)}</h2>\n${tableHtml(HEADS, rows.map(rowOf), 'levels')}`)
  const address = `command:${READ_LOG}?${encodeURIComponent(JSON.stringify([uri]))}`
  const auditLogLink =
    uri === undefined ? [] : [`<p><a href="${escapeHtml(address)}">Show what fills an audit log</a></p>`]
  return renderPageHtml({
    title,
    nonce,
    body: [`<h1>${escapeHtml(summary)}</h1>`, ...notes, ...auditLogLink, ...tables].join('\n'),
  })
}

const HEADS = ['Operation', 'Logged', 'Rule']

function rowOf({ title, logged, isLogged, rule, request, requests }: CoverageRow) {
  const result = isLogged ? 'match' : 'no-match'
  const summary = `${escapeHtml(title)} <span class="notes">${escapeHtml(request)}</span>`
  return {
    cells: [
      `<details><summary>${summary}</summary>${notesHtml(requests.map(escapeHtml))}</details>`,
      `<b class="${result}">${SIGNS[result]}</b> ${escapeHtml(logged)}`,
      sentencePartHtml(rule),
    ],
  }
}
