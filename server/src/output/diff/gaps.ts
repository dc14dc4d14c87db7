/**
 * Adds a note to the diff lines whose result depends on a source that could not be read (a gap), and avoids repeating
 * the same note.
 */
import type { Block, DraftBlock } from './blocks.ts'
import type { DraftLine } from './lines.ts'

/**
 * Adds "depends on …" to the diff lines that a gap (a source that could not be read) makes uncertain. `blocks` must be
 * in display order. A repeated gap is spelled out once, where it is listed as not compared or else where it first
 * appears. Its other mentions are a label such as "[1]".
 */
export function addGapNotesToBlocks(blocks: readonly DraftBlock[]): Block[] {
  const printed = new Set(blocks.flatMap(({ lines }) => lines.flatMap(({ reasons = [] }) => reasons)))
  const labels = labelRepeatedGaps(blocks, printed)
  const referTo = (gap: string) => {
    const label = labels.get(gap)
    const isPrinted = printed.has(gap)
    printed.add(gap)
    return [!(isPrinted && label) && gap, label].filter(Boolean).join(' ')
  }
  return blocks.map(({ lines, ...block }) => ({
    ...block,
    lines: lines.map(({ dependsOn, counts, reasons = [], ...line }, i) => {
      const label = reasons.flatMap(reason => labels.get(reason) ?? []).join(' ')
      if (line.omission && label)
        return { ...line, text: `${line.text} ${label}`, omission: { ...line.omission, label } }
      const gap = gapToState(lines, i)
      return gap === undefined ? line : { ...line, gap: `depends on ${moreGapsOf(lines[i])}${referTo(gap)}` }
    }),
  }))
}

/** Naming only the first source would suggest that it is the cause. */
const moreGapsOf = (line: DraftLine | undefined): string =>
  (line?.dependsOn?.length ?? 0) > 1 ? 'several unknowns, such as ' : ''

/** The first gap of a line; undefined if the line above says the same. */
function gapToState(lines: readonly DraftLine[], index: number): string | undefined {
  const line = lines[index]
  const above = lines[index - 1]
  const gap = line?.dependsOn?.[0]
  return gap === above?.dependsOn?.[0] && moreGapsOf(line) === moreGapsOf(above) ? undefined : gap
}

/** Numbers the gaps that the blocks mention more than once, in the order of their first use. */
function labelRepeatedGaps(blocks: readonly DraftBlock[], listed: ReadonlySet<string>): Map<string, string> {
  const uses = blocks.flatMap(({ lines }) => lines.flatMap((_, i) => gapToState(lines, i) ?? []))
  const repeated = [...Map.groupBy(uses, gap => gap)].filter(([gap, { length }]) => length > 1 || listed.has(gap))
  return new Map(repeated.map(([gap], i) => [gap, `[${i + 1}]`]))
}
