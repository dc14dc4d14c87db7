/** Annotates diff lines with the gaps (sources that could not be read) that they depend on, without repetition. */
import { groupBy } from '../../base/group-by.ts'
import type { Block, DraftBlock } from './blocks.ts'
import type { DraftLine } from './lines.ts'

/**
 * Adds "depends on …" to the diff lines that a gap (a source that could not be read) makes uncertain. `blocks` must be
 * in display order, because later notes refer to earlier ones.
 */
export function addGapNotesToBlocks(blocks: readonly DraftBlock[]): Block[] {
  const referTo = createReferences(blocks)
  return blocks.map(({ lines, ...block }) => ({
    ...block,
    lines: lines.map(({ dependsOn, counts, ...line }, i) => {
      const gap = gapToState(lines, i)
      if (gap === undefined) return { ...line, text: referTo(line.text) }
      return { ...line, gap: `depends on ${referTo(gap)}${moreGapsOf(lines[i])}` }
    }),
  }))
}

const moreGapsOf = (line: DraftLine | undefined): string =>
  (line?.dependsOn?.length ?? 0) > 1 ? ' and other gaps' : ''

/** The first gap of a line; undefined if the line above says the same. */
function gapToState(lines: readonly DraftLine[], index: number): string | undefined {
  const [line, above] = [lines[index], lines[index - 1]]
  const gap = line?.dependsOn?.[0]
  return gap === above?.dependsOn?.[0] && moreGapsOf(line) === moreGapsOf(above) ? undefined : gap
}

/**
 * Returns a function that abbreviates repeated mentions of an unreadable source: "gap 1: the chart of …" the first
 * time, and then "gap 1". A line that lists the source as not compared is a mention too.
 */
function createReferences(blocks: readonly DraftBlock[]): (gap: string) => string {
  const uses = blocks.flatMap(({ lines }) => lines.flatMap((_, i) => gapToState(lines, i) ?? []))
  const listed = blocks.flatMap(({ lines }) => lines.map(({ text }) => text)).filter(text => uses.includes(text))
  const usesByGap = groupBy([...uses, ...listed], gap => gap)
  const labels = new Map<string, string>()
  return gap => {
    if ((usesByGap.get(gap)?.length ?? 0) < 2) return gap
    const existingLabel = labels.get(gap)
    if (existingLabel) return existingLabel
    const label = `gap ${labels.size + 1}`
    labels.set(gap, label)
    return `${label}: ${gap}`
  }
}
