import { lastBefore } from '../search.ts'
import { findParts } from './find-parts.ts'

/** The conditions and loops around a place, the outermost first, each as it is written without white space and dashes. */
export type Branch = readonly string[]

/** Limits the work for each part. */
const MAX_DEPTH = 20

/** The branch of each offset. `before` is the branch in which the previous document of the file ends. */
export function branchesIn(text: string, before: Branch): (offset: number) => Branch {
  const open = [...before]
  const changes = [{ start: 0, branch: before }]
  for (const { kind, start, end } of findParts(text)) {
    if (kind === 'output' || kind === 'silent') continue
    const ended = kind === 'open' ? '' : (open.pop() ?? '')
    if (kind !== 'close') open.push(ended + text.slice(start, end).replace(/[\s-]/g, ''))
    changes.push({ start, branch: open.slice(0, MAX_DEPTH) })
  }
  return offset => changes[lastBefore(changes, offset)]?.branch ?? before
}
