import { isAdminRequest } from '../../../server/src/api/admin-request.ts'
import {
  formatBindingVia,
  formatDependsOnLines,
  formatHolderAddress,
  formatHolderLimit,
  formatNamespace,
  formatNoHolders,
  formatPassedFilesLines,
  formatSource,
  formatTargetNotes,
  withPeriod,
} from '../../../server/src/api/answer-notes.ts'
import type { Holder, Holders } from '../../../server/src/api/permissions.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { capitalize } from '../../../server/src/base/wording.ts'
import { formatGrantingRule } from '../../../server/src/kubernetes/rule-number.ts'
import type { AllowResult, HoldersResult, Limited, PermissionsResult } from '../../../server/src/lsp/protocol.ts'
import { answerNotesHtml, linkHtml, notesHtml, renderPageHtml, tableHtml } from '../page/html.ts'
import { DANGER, renderPermissionMatrix } from './matrix.ts'
import { renderAllPaths, renderUserPath } from './paths.ts'
import { renderUsage, selectLogsHtml } from './usage.ts'

interface PageOptions {
  canDownload?: boolean
  canReadLogs?: boolean
  /** The edit that removes the unused permissions, once the user has asked for it. */
  offer?: AllowResult | undefined
}

/** Renders a user's path to cluster-admin, and the permissions as a table of resources and verbs, followed by the dangers. */
export function renderPermissionsPage(
  title: string,
  { groups, permissions, adminPath, usage, ...notes }: PermissionsResult,
  nonce: string,
  { canDownload = false, canReadLogs, offer }: PageOptions = {},
): string {
  const actions = permissions.flatMap(permission => permission.actions)
  const dangers = [...new Set(actions.flatMap(({ danger }) => danger ?? []))]
  const body = [
    `<h1>${escapeXml(title)}</h1>`,
    ...(adminPath ? [renderUserPath(adminPath)] : []),
    actions.length > 0
      ? renderPermissionMatrix(permissions)
      : `<p>No ${notes.dependsOn.length > 0 ? 'certain ' : ''}permissions in ${escapeXml(formatSource(notes))}.</p>`,
    ...(usage ? [renderUsage(usage, offer)] : []),
    ...(canReadLogs && !usage && actions.length > 0
      ? [`<p class="buttons">${selectLogsHtml('Find Unused in Audit Logs...')}</p>`]
      : []),
    ...(dangers.length > 0 ? ['<h2>Dangerous</h2>'] : []),
    ...dangers.map(danger => `<p class="change">${DANGER} <span>Can ${escapeXml(danger)}.</span></p>`),
    answerNotesHtml(
      [
        ...(actions.length > 0 ? formatPassedFilesLines(notes) : []),
        ...(groups.length > 0 ? [`In the groups ${groups.join(', ')}.`] : []),
        ...notesOf(notes),
      ],
      notes,
      canDownload,
    ),
    foldDefaults(notes.byDefault),
  ]
  return renderPageHtml({ title, nonce, body: body.join('\n') })
}

/** Who can send a request: one row for each subject, with a link to each of its bindings. */
export function renderHolders(
  { title, holders, byOtherVerbs = [], forSomeNames = [], possibleHolders = [], absentObject, ...notes }: HoldersResult,
  canDownload = false,
): string {
  const headline = absentObject ? `${title} without this ${absentObject.kind}` : title
  const mainHtml = isAdminRequest(notes.request)
    ? renderAllPaths({ holders, possibleHolders })
    : holders.length > 0 && holdersHtml(holders)
  return [
    `<section><h1><span class="label">Who can ${escapeXml(headline)}</span></h1>`,
    ...[absentObject?.sentence, absentObject?.error].flatMap(text =>
      text ? `<p>${escapeXml(withPeriod(text))}</p>` : [],
    ),
    mainHtml || `<p>${escapeXml(capitalize(formatNoHolders(notes)))}.</p>`,
    byOtherVerbs.length > 0 ? `<h2>The same data with other verbs</h2>\n${holdersHtml(byOtherVerbs)}` : '',
    forSomeNames.length > 0 ? `<h2>Only some named objects</h2>\n${holdersHtml(forSomeNames)}` : '',
    answerNotesHtml([...(mainHtml ? formatPassedFilesLines(notes) : []), ...notesOf(notes)], notes, canDownload),
    foldDefaults(notes.byDefault),
    '</section>',
  ].join('\n')
}

const holderNameHtml = (holder: Holder): string =>
  `<span class="notes">${escapeXml(holder.kind)}</span> ${escapeXml(formatHolderAddress(holder))}`

function holdersHtml(holders: readonly Holder[]): string {
  const rows = Array.from(Map.groupBy(holders, holderNameHtml), ([nameHtml, subjectHolders]) => ({
    cells: [nameHtml, subjectHolders.map(grantHtml).join('<br>')],
  }))
  return tableHtml(['Who', 'Where'], rows, 'names')
}

/** Renders a link that says where a subject has the permission, followed by the rule that grants it. */
function grantHtml(holder: Holder): string {
  const scopeParts = [
    formatHolderLimit(holder),
    formatNamespace(holder.grantedIn),
    holder.onlyIn && `(only in ${holder.onlyIn.join(' and ')})`,
  ]
  const rule = formatGrantingRule(holder)
  const text = scopeParts.filter(Boolean).join(' ')
  const link = linkHtml(escapeXml(text), holder, `${text}: ${rule}, ${formatBindingVia(holder)}`)
  return `${link} <span class="notes">${escapeXml(rule)}</span>`
}

const notesOf = ({ leftOut, dependsOn, ...about }: Omit<Limited<Holders>, 'holders'>): string[] => [
  ...(leftOut === undefined ? [] : [`${leftOut} more rows are not shown. To see fewer, use Select Target...`]),
  ...formatDependsOnLines(dependsOn),
  ...formatTargetNotes(about),
]

/** Renders Kubernetes' default grants as one collapsed section, because they do not depend on the files. */
function foldDefaults(grants: readonly string[]): string {
  if (grants.length === 0) return ''
  const list = notesHtml(grants.map(grant => `${escapeXml(grant)}.`))
  return `<details class="notes"><summary>Granted in every cluster (${grants.length})</summary>${list}</details>`
}
