import type { Reach } from '../../api/reach.ts'
import { DISPLAY_LIMITS } from '../../base/limits.ts'
import { createConnectionLists, type EndpointGroup, type WorkloadConnections } from './lists.ts'
import { ASK_FOR_JSON } from './words.ts'

/** Lists that are short enough to read, and notes about what is left out. */
export interface ShortLists {
  lists: WorkloadConnections[]
  notes: string[]
}

/**
 * Truncates each workload's lists of sources and destinations for display, with a note that counts the omitted rows.
 */
export function shortenLists(reach: Reach, advice = ASK_FOR_JSON): ShortLists {
  const { groups, listsFor } = createConnectionLists(reach)
  let omittedRowCount = 0
  const lists = groups.map(group => {
    const { members, reaches, isReachedBy } = listsFor(group)
    omittedRowCount += missingIn(reaches) + missingIn(isReachedBy)
    return { members, reaches: shortened(reaches), isReachedBy: shortened(isReachedBy) }
  })
  const note = `${omittedRowCount} more rows are not shown: ${advice}.`
  return { lists, notes: omittedRowCount > 0 ? [note] : [] }
}

const shortened = (rows: readonly EndpointGroup[]): EndpointGroup[] =>
  rows.length <= DISPLAY_LIMITS.rows
    ? [...rows]
    : [...rows.filter(hasConnections).slice(0, DISPLAY_LIMITS.rows), ...denied(rows)]

/** Long lists keep all allowed rows, and have one for what is denied. */
export const mergeDeniedRows = (rows: readonly EndpointGroup[]): readonly EndpointGroup[] =>
  rows.length <= DISPLAY_LIMITS.rows ? rows : [...rows.filter(hasConnections), ...denied(rows)]

const hasConnections = ({ allowed }: EndpointGroup): boolean => allowed !== 'none'

const missingIn = (rows: readonly EndpointGroup[]): number =>
  Math.max(rows.filter(hasConnections).length - DISPLAY_LIMITS.rows, 0)

/** Joins the denied rows, because there can be one for each workload if each has its own policy. */
function denied(rows: readonly EndpointGroup[]): EndpointGroup[] {
  const [first, ...others] = rows.filter(row => !hasConnections(row))
  if (!first || others.length === 0) return first ? [first] : []
  const reason = `denied by ${others.length + 1} different policies or groups of policies`
  return [{ ...first, names: [first, ...others].flatMap(({ names }) => names), reason, parts: [{ text: reason }] }]
}
