import { formatBindingVia, formatNamespace, USUAL_VERBS } from '../../../server/src/api/answer-notes.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { formatGrantingRule } from '../../../server/src/kubernetes/rule-number.ts'
import type { MarkedPermission } from '../../../server/src/lsp/protocol.ts'
import { linkHtml } from '../page/html.ts'

type Entry = MarkedPermission['actions'][number] & { permission: MarkedPermission }

export const DANGER = '<b class="alarm">!</b>'

/** A row for each resource in each namespace, and a column for each verb that occurs. */
export function renderPermissionMatrix(permissions: readonly MarkedPermission[]): string {
  const entries = permissions.flatMap(permission => permission.actions.map(action => ({ ...action, permission })))
  const verbs = new Set(entries.map(({ verb }) => verb))
  const columns = [...new Set([...USUAL_VERBS.filter(verb => verbs.has(verb)), ...[...verbs].sort()])]
  const tableBodies = Array.from(
    Map.groupBy(entries, ({ permission }) => formatNamespace(permission.namespace)),
    ([namespaceLabel, namespaceEntries]) => {
      const rows = [...Map.groupBy(namespaceEntries, titleOf)].sort(
        ([titleA, entriesA], [titleB, entriesB]) => rankOf(entriesA) - rankOf(entriesB) || titleA.localeCompare(titleB),
      )
      const head = `<tr><th scope="rowgroup" colspan="${columns.length + 1}">${escapeXml(namespaceLabel)}</th></tr>`
      return `<tbody>${[head, ...rows.map(([title, row]) => rowHtml(title, row, columns))].join('\n')}</tbody>`
    },
  )
  const heads = columns
    .map(column => `<th scope="col"><span>${escapeXml(column === '*' ? 'all' : column)}</span></th>`)
    .join('')
  return `${legendHtml(entries)}\n<table class="matrix"><thead><tr><th scope="col">Resource</th>${heads}</tr></thead>${tableBodies.join('')}</table>`
}

const titleOf = ({ shortRequestTarget, permission: { onlyIn } }: Entry): string =>
  shortRequestTarget + (onlyIn ? ` (only in ${onlyIn.join(' and ')})` : '')

/** Dangerous rows come first. */
const rankOf = (row: readonly Entry[]): number => (row.some(({ danger }) => danger) ? 0 : 1)

function rowHtml(title: string, row: readonly Entry[], columns: readonly string[]): string {
  const limits = [...new Set(row.flatMap(({ permission }) => permission.limits ?? []))].map(limit => ` (${limit})`)
  const head = escapeXml(title + limits.join('')).replaceAll(/\(.*?\)+/g, '<span class="notes">$&</span>')
  const cells = columns.map(column => `<td>${cellHtml(row.filter(({ verb }) => verb === column))}</td>`)
  return `<tr><th scope="row">${head}</th>${cells.join('')}</tr>`
}

/** Renders a cell that links to the first rule that grants the verb. Its tooltip lists all granting rules. */
function cellHtml(grants: readonly Entry[]): string {
  const [first] = grants
  if (!first) return ''
  const { requestTarget, danger, permission } = first
  const tooltipLines = [
    `${first.verb === '*' ? 'every verb' : first.verb} on ${requestTarget} ${formatNamespace(permission.namespace)}`,
    ...(danger ? [`Dangerous: can ${danger}`] : []),
    ...new Set(grants.flatMap(({ usage }) => (usage ? `Audit log: ${usage.text}` : []))),
    ...new Set(
      grants.map(
        ({ permission }) => `${formatGrantingRule(permission)}, ${formatBindingVia(permission)}, ${permission.subject}`,
      ),
    ),
  ]
  return linkHtml(markHtml(findUse(grants), danger !== undefined), permission, tooltipLines.join('.\n'))
}

export const UNUSED = '<b class="closes">×</b>'

/** What a cell says. Without a log, and for a role that no file has, that is only "allowed". */
const USES = {
  allowed: { html: '✓', meaning: 'allowed' },
  used: { html: '●', meaning: 'used' },
  unused: { html: UNUSED, meaning: 'unused' },
  unknown: { html: '<b class="none">?</b>', meaning: 'use not known' },
}

type Use = (typeof USES)[keyof typeof USES]

/** A verb is only unused if every rule that grants it is. */
function findUse(grants: readonly Entry[]): Use {
  if (grants.every(({ usage }) => usage?.status === 'unused')) return USES.unused
  const statuses = grants.flatMap(({ usage }) => usage?.status ?? [])
  if (statuses.length === 0) return USES.allowed
  return statuses.includes('used') ? USES.used : USES.unknown
}

/** A dangerous permission has its mark in a red box. */
function markHtml(use: Use, isDangerous: boolean): string {
  if (!isDangerous) return use.html
  return use === USES.allowed ? DANGER : `<b class="alarm">${use.html}</b>`
}

/** Explains the marks that the table has. */
function legendHtml(entries: readonly Entry[]): string {
  const cells = [
    ...Map.groupBy(entries, entry => JSON.stringify([entry.permission.namespace, titleOf(entry), entry.verb])).values(),
  ]
  const items = [false, true].flatMap(isDangerous => {
    const uses = new Set(cells.filter(([first]) => (first?.danger !== undefined) === isDangerous).map(findUse))
    return Object.values(USES)
      .filter(use => uses.has(use))
      .map(use => `<span>${markHtml(use, isDangerous)} ${isDangerous ? 'dangerous, ' : ''}${use.meaning}</span>`)
  })
  return `<p class="legend notes">${items.join(' ')}</p>`
}
