/** Renders paths to cluster-admin: that of one user, and those of everyone. */

import {
  formatAdminStep,
  listPathSections,
  listShownSteps,
  type PathGroup,
} from '../../../server/src/api/admin-paths.ts'
import { withPeriod } from '../../../server/src/api/answer-notes.ts'
import type { AdminStep, Holders } from '../../../server/src/api/permissions.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type { PermissionsResult } from '../../../server/src/lsp/protocol.ts'
import { notesHtml, sentencePartHtml, tableHtml } from '../page/html.ts'
import { DANGER } from './matrix.ts'

export function renderUserPath({
  title,
  isCertain,
  steps,
  notes,
}: NonNullable<PermissionsResult['adminPath']>): string {
  return [
    `<p class="change">${isCertain ? DANGER : '<b class="sign-depends">?</b>'} <b>${escapeXml(withPeriod(title))}</b></p>`,
    `<ol>${steps.map(step => `<li>${sentencePartHtml(step)}</li>`).join('')}</ol>`,
    notesHtml(notes.map(note => escapeXml(withPeriod(note)))),
  ].join('\n')
}

const grantHtml = ({ via, uri, range }: AdminStep): string =>
  sentencePartHtml({ text: via, ...(uri !== undefined && range && { place: { uri, range } }) })

function groupRow(group: PathGroup): { cells: string[] } {
  const { onlyIn } = group.holders[0]
  const shown = listShownSteps(group)
  const stepHtml = (step: AdminStep, i: number) =>
    `${escapeXml(formatAdminStep(step, i))} <span class="notes">· ${grantHtml(step)}</span>`
  const lines = shown.length > 0 ? shown.map(stepHtml) : group.steps.map(grantHtml)
  return { cells: [escapeXml(group.names + (onlyIn ? ` (only in ${onlyIn.join(' and ')})` : '')), lines.join('<br>')] }
}

/** Returns "" if no one has a path. */
export const renderAllPaths = (listing: Pick<Holders, 'holders' | 'possibleHolders'>): string =>
  listPathSections(listing)
    .map(
      ({ title, groups }) =>
        `<h2>${escapeXml(title)}</h2>\n${tableHtml(['Who', 'How'], groups.map(groupRow), 'names')}`,
    )
    .join('\n')
