import type { DiffEntry, DiffLocation } from '../../api/diff.ts'
import type { DraftLine, Line } from './lines.ts'

/**
 * A section of a diff report: one changed source location, its effects (`lines`), and the subjects or workloads that
 * share these effects (`titles`).
 */
export interface Block {
  /** "ServiceAccount shop/web, in shop", "shop/db" */
  titles: string[]
  /** Missing for a gap that no object causes. */
  location: DiffLocation | undefined
  targets: string[]
  lines: Line[]
  /** Set for the changes of one file that were not compared: why, whom that affects, and what to do. */
  doubt?: string
}

export interface DraftBlock extends Omit<Block, 'lines'> {
  lines: DraftLine[]
}

/** Groups diff entries into one block per target, source location and title. */
export function draftDiffBlocks<Item extends { entry: DiffEntry; title: string }>(
  items: readonly Item[],
  linesOf: (items: readonly Item[]) => DraftLine[],
): DraftBlock[] {
  const groups = Map.groupBy(items, ({ entry, title }) => JSON.stringify([entry.target, entry.location, title]))
  return Array.from(groups.values(), group => {
    const [{ entry, title }] = group as [Item]
    return { titles: [title], location: entry.location, targets: [entry.target], lines: linesOf(group) }
  })
}

export const joinDiffBlocks = (blocks: readonly DraftBlock[], lines: DraftLine[]): DraftBlock => ({
  titles: distinct(blocks.flatMap(({ titles }) => titles)),
  location: blocks[0]?.location,
  targets: distinct(blocks.flatMap(({ targets }) => targets)),
  lines,
})

/** Equal for all objects that are built from the same text. */
export const diffLocationKey = ({ uri, range, isRemoved }: DiffLocation): string =>
  JSON.stringify([uri, range, isRemoved])

export const distinct = <T>(items: readonly T[]): T[] => [...new Set(items)]
