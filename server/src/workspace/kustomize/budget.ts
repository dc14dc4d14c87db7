import { sizeOf } from '../../yaml/size.ts'
import type { Patch } from './patches.ts'
import type { Resource } from './resource.ts'

/** Counts steps of work, and returns whether there is time for them. */
export type CanSpend = (steps: number) => boolean

/** Each level of kustomizations can double the objects, and each patch can change all. This many steps take about a second. */
const MAX_STEPS = 2_000_000

export function createBudget(): CanSpend {
  let left = MAX_STEPS
  return steps => {
    left -= steps
    return left >= 0
  }
}

export const STEPS_OF_A_CHANGE = 40

/** The resources after a patch; undefined if there is no time left. */
export function changeAll(
  resources: readonly Resource[],
  { root, item }: Patch,
  canSpend: CanSpend,
  apply: (resource: Resource) => Resource | undefined,
): Resource[] | undefined {
  const size = root ? sizeOf(root) : 0
  const target = [...item.textMap('target').values()].join().length
  if (!canSpend(STEPS_OF_A_CHANGE + size + resources.length * (2 + target / 8 + size / 10))) return undefined
  // Each operation of a JSON patch copies the mappings on its path.
  const copies = root?.type === 'sequence' ? root.items.length : 1
  const changed: Resource[] = []
  for (const before of resources) {
    const steps = STEPS_OF_A_CHANGE + 15 * size + 3 * copies * (before.size + copies)
    const after = steps < MAX_STEPS && apply(before)
    if (after === false || (after !== before && !canSpend(steps))) return undefined
    if (after) changed.push(after === before ? after : { ...after, size: before.size + size })
  }
  return changed
}
