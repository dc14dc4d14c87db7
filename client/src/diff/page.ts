import type { DiffLocation } from '../../../server/src/api/diff.ts'
import { groupBy } from '../../../server/src/base/group-by.ts'
import type { DiffResult } from '../../../server/src/lsp/protocol.ts'
import { escapeHtml, notesHtml, renderPageHtml, type SentencePart, sentencePartHtml } from '../page/html.ts'

/**
 * Renders the page that shows the effects of the changes since the last commit. `linkTo` creates the link for a
 * location.
 */
export function renderDiffPage(
  title: string,
  { totals, blocks, notes }: DiffResult,
  nonce: string,
  linkTo: (location: DiffLocation) => SentencePart,
): string {
  const hasSeveralTargets = new Set(blocks.flatMap(({ targets }) => targets)).size > 1
  const blockHtml = ({ location, targets, lines }: Block) => {
    const cause = [
      location && `${escapeHtml(location.object)}${location.isRemoved ? ' (removed)' : ''}`,
      location && sentencePartHtml(linkTo(location)),
      hasSeveralTargets && escapeHtml(`in ${targets.join(', ')}`),
    ]
    return [`<p class="notes cause">${cause.filter(Boolean).join(' · ')}</p>`, ...lines.map(lineHtml)]
  }
  const blocksByHeading = groupBy(blocks, ({ titles }) => titles.map(escapeHtml).join('<br>'))
  const sections = [...blocksByHeading].flatMap(([heading, sectionBlocks]) => [
    `<h2>${heading}</h2>`,
    ...sectionBlocks.flatMap(blockHtml),
  ])
  const body = [`<h1>${escapeHtml(totals)}</h1>`, notesHtml(notes.map(escapeHtml)), ...sections]
  return renderPageHtml({ title, nonce, body: body.join('\n') })
}

type Block = DiffResult['blocks'][number]
type Line = Block['lines'][number]

const LOOKS: Readonly<Record<Line['sign'], string>> = { '+': 'opens', '-': 'closes', '~': '', '?': '', '=': '' }

function lineHtml({ sign, text, danger, gap }: Line): string {
  const parts = [
    escapeHtml(text),
    danger && `<strong class="danger">Dangerous: ${escapeHtml(danger)}</strong>`,
    gap && `<span class="notes">${escapeHtml(gap)}</span>`,
  ]
  return `<p class="change"><span class="${LOOKS[sign]}">${sign}</span> <span>${parts.filter(Boolean).join('<br>')}</span></p>`
}
