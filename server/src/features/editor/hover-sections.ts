/** Joins what a hover says about each build of an object into one text. */

import { formatTargetNames, TARGETS_IN_LINE } from '../../api/answer-notes.ts'
import type { Range } from '../../api/text.ts'
import { groupBy } from '../../base/group-by.ts'
import { escapeMarkdown, joinParagraphs } from '../../base/markdown.ts'

/** Markdown about a place in the file, and its range. */
export interface Hover {
  markdown: string
  range: Range
}

export interface HoverOfTarget extends Hover {
  /** The target's display name. */
  target: string
}

/**
 * Returns the text on which all targets agree, or else a section for each text, such as "In overlays/dev". Later sections
 * only have the paragraphs that differ from the first, and after three the other targets are only named.
 */
export function joinHovers(hovers: readonly HoverOfTarget[]): Hover | undefined {
  const [first] = hovers
  if (!first) return undefined
  const variants = [...groupBy(hovers, ({ markdown }) => markdown)]
  if (variants.length === 1) return { markdown: first.markdown, range: first.range }
  const sections = variants
    .slice(0, TARGETS_IN_LINE)
    .flatMap(([markdown, same]) => [`**In ${formatTargets(same)}**`, withoutRepeats(markdown, first.markdown)])
  const others = variants.slice(TARGETS_IN_LINE).flatMap(([, same]) => same)
  const rest = others.length > 0 ? [`It also differs in ${formatTargets(others)}.`] : []
  return { markdown: joinParagraphs(...sections, ...rest), range: first.range }
}

const formatTargets = (hovers: readonly HoverOfTarget[]): string =>
  escapeMarkdown(formatTargetNames([...new Set(hovers.map(({ target }) => target))]))

/** Leaves out the paragraphs of an earlier text. A text that has no others is kept whole. */
function withoutRepeats(markdown: string, earlierMarkdown: string): string {
  const earlierParagraphs = earlierMarkdown.split('\n\n')
  const paragraphs = markdown.split('\n\n').filter(paragraph => !earlierParagraphs.includes(paragraph))
  return paragraphs.length > 0 ? joinParagraphs(...paragraphs) : markdown
}
