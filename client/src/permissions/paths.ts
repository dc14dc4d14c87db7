/** Renders paths to cluster-admin: that of one user, and those of everyone. */

import type { AdminChain } from '../../../server/src/api/admin-paths.ts'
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

export function renderUserPath({ title, notes, ...chain }: NonNullable<PermissionsResult['adminPath']>): string {
  return [
    `<p class="change">${chain.isCertain ? DANGER : '<b class="sign-depends">?</b>'} <b>${escapeXml(withPeriod(title))}</b></p>`,
    renderAdminChain(chain),
    notesHtml(notes.map(note => escapeXml(withPeriod(note)))),
  ].join('\n')
}

/** Renders a path from a subject to cluster-admin, with a link to its binding and to the rule of each step. */
export function renderAdminChain({ subject, isCertain, links }: AdminChain): string {
  const goal = isCertain ? '<b class="danger">cluster-admin</b>' : '<b class="sign-depends">possibly cluster-admin</b>'
  const items = [`<b>${escapeXml(subject)}</b>`, ...links.map(sentencePartHtml), goal].map(html => `<li>${html}</li>`)
  return `<ol class="chain" aria-label="Path to cluster-admin">${items.join('')}</ol>`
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
