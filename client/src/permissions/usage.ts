/** Renders the part of a user's permissions that compares them with audit logs. */

import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import { capitalize } from '../../../server/src/base/wording.ts'
import type { AllowResult, ReachPart, UsageReport } from '../../../server/src/lsp/protocol.ts'
import { editsHtml } from '../edits/page.ts'
import { buttonHtml, foldHtml, notesHtml, sentencePartHtml } from '../page/html.ts'
import { UNUSED } from './matrix.ts'

export const USAGE_COMMANDS = {
  selectLogs: 'whichrule.selectAuditLogs',
  selectFolder: 'whichrule.selectAuditLogFolder',
  selectPolicy: 'whichrule.selectAuditPolicy',
  prune: 'whichrule.prune',
  apply: 'whichrule.applyPruning',
  openDiff: 'whichrule.openPruningDiff',
  cancel: 'whichrule.cancelPruning',
} as const

/** On Windows and Linux, one dialog cannot select both files and folders. */
export const selectLogsHtml = (title: string): string =>
  buttonHtml(title, { command: USAGE_COMMANDS.selectLogs }, 'secondary') +
  buttonHtml('Select Log Folder...', { command: USAGE_COMMANDS.selectFolder }, 'secondary')

const listHtml = (parts: readonly ReachPart[]): string =>
  `<ul>${parts.map(part => `<li>${sentencePartHtml(part)}</li>`).join('')}</ul>`

/** `offer` is the edit that the user has asked for. */
export function renderUsage(
  { period, sentences, unused, unknown, needsAuditPolicy }: UsageReport,
  offer: AllowResult | undefined,
): string {
  const pruneButton = unused.length > 0 && !offer ? buttonHtml('Remove Unused', { command: USAGE_COMMANDS.prune }) : ''
  const policyButton = buttonHtml(
    'Select Audit Policy...',
    { command: USAGE_COMMANDS.selectPolicy },
    needsAuditPolicy ? 'primary' : 'secondary',
  )
  const unknownHtml = unknown.map(({ reason, permissions }) => {
    const summary = `<b class="none">?</b> ${sentencePartHtml({ ...reason, text: capitalize(reason.text) })} (${permissions.length})`
    return foldHtml(`unknown ${reason.text}`, summary, listHtml(permissions))
  })
  return [
    `<section><h2>Audit log: ${escapeXml(period)}</h2>`,
    ...unused.map(part => `<p class="change">${UNUSED} <span>Unused: ${sentencePartHtml(part)}</span></p>`),
    ...(unknown.length > 0 ? ['<h3>Not known</h3>', ...unknownHtml] : []),
    notesHtml(sentences.map(escapeXml)),
    `<p class="buttons">${pruneButton}${policyButton}${selectLogsHtml('Select Other Logs...')}</p>`,
    offer && unused.length > 0 ? editsHtml(offer, USAGE_COMMANDS) : '',
    '</section>',
  ].join('\n')
}
