import { formatFileLine } from '../../../server/src/api/answer-notes.ts'
import type { ChangedLine } from '../../../server/src/api/diff.ts'
import { distinguishTargets, isTargetEvident } from '../../../server/src/api/target-names.ts'
import { escapeXml } from '../../../server/src/base/escape-xml.ts'
import type { DiffResult } from '../../../server/src/lsp/protocol.ts'
import { notesHtml, renderPageHtml, type SentencePart, sentencePartHtml } from '../page/html.ts'

/**
 * Renders the page that shows the effects of the changes since the last commit. `findFile` returns the path of a
 * location's file in the workspace, and the URI that a link opens.
 */
export function renderDiffPage(
  title: string,
  { totals, limits, blocks, uncertainBlocks, notes }: DiffResult,
  nonce: string,
  findFile: (location: ChangedLine) => { path: string; uri: string },
): string {
  const linkTo = (location: Required<Pick<ChangedLine, 'range'>> & ChangedLine): SentencePart => {
    const { path, uri } = findFile(location)
    return { text: formatFileLine(path, location.range), place: { uri, range: location.range } }
  }
  const omissionHtml = ({ text, omission }: Line) => {
    const place = omission?.changedLine
    const link =
      place &&
      (place.range ? sentencePartHtml(linkTo({ ...place, range: place.range })) : escapeXml(findFile(place).path))
    return `<p class="change"><span>?</span> <span>${[link, escapeXml(text)].filter(Boolean).join(' ')}</span></p>`
  }
  const blockHtml = ({ location, targets, lines, doubt }: Block) => {
    if (doubt !== undefined) return [...lines.map(omissionHtml), `<p class="notes">${escapeXml(doubt)}</p>`]
    const targetTitles = distinguishTargets(targets.filter(target => target !== ''))
    const namesTargets = targetTitles.length > 0 && !isTargetEvident(targets, location && findFile(location).path)
    const cause = [
      location && `${escapeXml(location.object)}${location.isRemoved ? ' (removed)' : ''}`,
      location && sentencePartHtml(linkTo(location)),
      location?.release &&
        `from ${escapeXml(location.release.object)} at ${sentencePartHtml(linkTo(location.release))}`,
      namesTargets && escapeXml(`for ${targetTitles.join(', ')}`),
    ].filter(Boolean)
    return [cause.length > 0 && `<p class="notes cause">${cause.join(' · ')}</p>`, ...lines.map(lineHtml)]
  }
  const sectionHtml = (sectionBlocks: readonly Block[], tag: 'h2' | 'h3') =>
    [...Map.groupBy(sectionBlocks, ({ titles }) => titles.map(escapeXml).join('<br>'))].flatMap(([heading, alike]) => [
      heading && `<${tag}>${heading}</${tag}>`,
      ...alike.flatMap(blockHtml),
    ])
  const body = [
    `<h1>${escapeXml(totals)}</h1>`,
    ...limits.map(line => `<p>${escapeXml(line)}</p>`),
    ...sectionHtml(blocks, 'h2'),
    uncertainBlocks.length > 0 && '<h2>Not certain</h2>',
    ...sectionHtml(uncertainBlocks, 'h3'),
    notesHtml(notes.map(escapeXml)),
  ].filter(Boolean)
  return renderPageHtml({ title, nonce, body: body.join('\n') })
}

type Block = DiffResult['blocks'][number]
type Line = Block['lines'][number]

const LOOKS: Readonly<Record<Line['sign'], string>> = { '+': 'opens', '-': 'closes', '~': '', '?': '', '=': '' }

function lineHtml({ sign, text, danger, gap }: Line): string {
  const parts = [
    escapeXml(text),
    danger && `<strong class="danger">Dangerous: ${escapeXml(danger)}</strong>`,
    gap && `<span class="notes">${escapeXml(gap)}</span>`,
  ]
  return `<p class="change"><span class="${LOOKS[sign]}">${sign}</span> <span>${parts.filter(Boolean).join('<br>')}</span></p>`
}
