import type { CoverageResult, LogResult } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, notesHtml, pageHtml, partHtml, tableHtml } from '../page/html.ts'

/** The command that reads audit logs, with the URI of the policy. */
export const READ_LOG = 'whichrule.showAuditLog'

/** Which rules and requests fill audit logs. */
export function auditLogPage(title: string, log: LogResult, nonce: string): string {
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
  return pageHtml({ title, nonce, body: body.join('\n') })
}

/**
 * What an audit policy records of the operations that matter, with a link to the rule that decides. With the URI of the
 * policy, the page offers to read audit logs.
 */
export function coveragePage(title: string, found: CoverageResult, nonce: string, uri?: string): string {
  const { groups, note } = found
  const notes = note === undefined ? [] : [`<p>${escapeHtml(note)}</p>`]
  const tables = groups.map(group => {
    const rows = group.rows.map(({ title, logged, isLogged, rule, request, requests }) => ({
      look: isLogged ? 'all' : 'none',
      cells: [
        escapeHtml(title),
        escapeHtml(logged),
        partHtml(rule).replace('rule ', 'rule&nbsp;'),
        `<details><summary>${escapeHtml(request || 'Show')}</summary>${notesHtml(requests.map(escapeHtml))}</details>`,
      ],
    }))
    return `<h2>${escapeHtml(group.title)}</h2>\n${tableHtml(['Operation', 'Logged', 'Rule', 'Requests'], rows)}`
  })
  const address = `command:${READ_LOG}?${encodeURIComponent(JSON.stringify([uri]))}`
  const logs = uri === undefined ? [] : [`<p><a href="${escapeHtml(address)}">Show what fills an audit log</a></p>`]
  return pageHtml({
    title,
    nonce,
    body: [`<h1>${escapeHtml(title)}</h1>`, ...notes, ...logs, ...tables].join('\n'),
  })
}
