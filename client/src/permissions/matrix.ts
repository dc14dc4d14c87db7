import { formatBindingVia, formatNamespace, USUAL_VERBS } from '../../../server/src/api/answer-notes.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { groupBy } from '../../../server/src/base/group-by.ts'
import { formatGrantingRule } from '../../../server/src/kubernetes/rule-number.ts'
import type { MarkedPermission } from '../../../server/src/lsp/protocol.ts'
import { linkHtml } from '../page/html.ts'

type Entry = MarkedPermission['actions'][number] & { permission: MarkedPermission }

export const DANGER = '<b class="alarm">!</b>'

/** Verbs without a column, such as bind and "*", share the last one. */
const columnOf = ({ verb }: Entry): string => (COLUMNS.includes(verb) ? verb : 'other')
const COLUMNS: readonly string[] = [...USUAL_VERBS, 'other']

/** A row for each resource in each namespace, and a column for each verb that occurs. */
export function renderPermissionMatrix(permissions: readonly MarkedPermission[]): string {
  const entries = permissions.flatMap(permission => permission.actions.map(action => ({ ...action, permission })))
  const columns = COLUMNS.filter(column => entries.some(entry => columnOf(entry) === column))
  const tableBodies = Array.from(
    groupBy(entries, ({ permission }) => formatNamespace(permission.namespace)),
    ([namespaceLabel, namespaceEntries]) => {
      const rows = [...groupBy(namespaceEntries, titleOf)].sort(
        ([titleA, entriesA], [titleB, entriesB]) => rankOf(entriesA) - rankOf(entriesB) || titleA.localeCompare(titleB),
      )
      const head = `<tr><th scope="rowgroup" colspan="${columns.length + 1}">${escapeXml(namespaceLabel)}</th></tr>`
      return `<tbody>${[head, ...rows.map(([title, row]) => rowHtml(title, row, columns))].join('\n')}</tbody>`
    },
  )
  const heads = columns.map(column => `<th scope="col"><span>${column}</span></th>`).join('')
  return `<table class="matrix"><thead><tr><th scope="col">Resource</th>${heads}</tr></thead>${tableBodies.join('')}</table>`
}

const titleOf = ({ shortRequestTarget, permission: { onlyIn } }: Entry): string =>
  shortRequestTarget + (onlyIn ? ` (only in ${onlyIn.join(' and ')})` : '')

/** Dangerous rows come first. */
const rankOf = (row: readonly Entry[]): number => (row.some(({ danger }) => danger) ? 0 : 1)

function rowHtml(title: string, row: readonly Entry[], columns: readonly string[]): string {
  const limits = [...new Set(row.flatMap(({ permission }) => permission.limits ?? []))].map(limit => ` (${limit})`)
  const head = escapeXml(title + limits.join('')).replaceAll(/\(.*?\)+/g, '<span class="notes">$&</span>')
  const cells = columns.map(column => {
    const cellEntries = row.filter(entry => columnOf(entry) === column)
    return `<td>${Array.from(groupBy(cellEntries, ({ verb }) => verb).values(), cellHtml).join(' ')}</td>`
  })
  return `<tr><th scope="row">${head}</th>${cells.join('')}</tr>`
}

/** Renders a cell that links to the first rule that grants the verb. Its tooltip lists all granting rules. */
function cellHtml(grants: readonly Entry[]): string {
  const [first] = grants
  if (!first) return ''
  const { requestTarget, danger, permission } = first
  const verb = first.verb === '*' ? 'all' : first.verb
  const tooltipLines = [
    `${first.verb === '*' ? 'every verb' : verb} on ${requestTarget} ${formatNamespace(permission.namespace)}`,
    ...(danger ? [`Dangerous: can ${danger}`] : []),
    ...new Set(grants.flatMap(({ usage }) => (usage ? `Audit log: ${usage.text}` : []))),
    ...new Set(
      grants.map(
        ({ permission }) => `${formatGrantingRule(permission)}, ${formatBindingVia(permission)}, ${permission.subject}`,
      ),
    ),
  ]
  const name = columnOf(first) === 'other' ? escapeXml(verb) : ''
  const html = [danger && DANGER, name, usageSignHtml(grants)].filter(Boolean).join(' ') || '✓'
  return linkHtml(html, permission, tooltipLines.join('.\n'))
}

export const UNUSED = '<b class="closes">×</b>'

/** Marks a verb without an event. It is only unused if every rule that grants it is. */
function usageSignHtml(grants: readonly Entry[]): string {
  if (grants.every(({ usage }) => usage?.status === 'unused')) return UNUSED
  const statuses = grants.flatMap(({ usage }) => usage?.status ?? [])
  return statuses.length > 0 && !statuses.includes('used') ? '<b class="none">?</b>' : ''
}
