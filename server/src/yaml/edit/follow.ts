import type { Change } from '../change.ts'
import { type Path, startsWith } from '../path.ts'

/**
 * Adjusts the paths and indexes of `change`, which refer to the document before `appliedChange`: after rules[0] is
 * removed, rules[2] becomes rules[1]. If the node itself was removed, returns undefined for a removal (nothing is left
 * to do) and 'lost' for any other change.
 */
export function rebaseChange(change: Change, appliedChange: Change): Change | undefined | 'lost' {
  if (appliedChange.op === 'split') return rebaseOntoSplit(change, appliedChange.path)
  const path = rebasePath(change.path, appliedChange)
  if (!path) return change.op === 'remove' ? undefined : 'lost'
  switch (change.op) {
    case 'append':
      return change.index === undefined
        ? { ...change, path }
        : { ...change, path, index: rebaseIndex(change.path, change.index, appliedChange) }
    case 'move':
      return { ...change, path, before: rebaseIndex(change.path.slice(0, -1), change.before, appliedChange) }
    case 'moveEntry':
    case 'join': {
      const to = rebasePath(change.to, appliedChange)
      return to ? { ...change, path, to } : 'lost'
    }
    case 'insert': {
      const before =
        change.before === undefined ? undefined : rebasePath([...change.path, change.before], appliedChange)?.at(-1)
      return { ...change, path, before: typeof before === 'string' ? before : undefined }
    }
    default:
      return { ...change, path }
  }
}

/**
 * Rebases `change` onto a split. Paths inside `entry` move to the new item, and other paths shift as for an insertion.
 */
function rebaseOntoSplit(change: Change, entry: Path): Change | undefined | 'lost' {
  const list = entry.slice(0, -2)
  const index = Number(entry.at(-2)) + 1
  const followed = rebaseChange(change, { op: 'append', path: list, value: null, index })
  if (typeof followed !== 'object' || !startsWith(change.path, entry)) return followed
  return { ...followed, path: [...list, index, ...change.path.slice(entry.length - 1)] }
}

/** Returns where the node at `path` is after `appliedChange`; undefined if the node was removed. */
function rebasePath(path: Path, appliedChange: Change): Path | undefined {
  // The depth of the changed collection. The path of an append or insert names it; other paths name one of its
  // children.
  const depth =
    appliedChange.op === 'append' || appliedChange.op === 'insert'
      ? appliedChange.path.length
      : appliedChange.path.length - 1
  const isInChangedCollection = depth < path.length && startsWith(path, appliedChange.path.slice(0, depth))
  const isInChangedNode = isInChangedCollection && startsWith(path, appliedChange.path)
  const step = path[depth]
  if (appliedChange.op === 'remove' && isInChangedNode) return undefined
  if (appliedChange.op === 'rename' && isInChangedNode)
    return [...path.slice(0, depth), appliedChange.to, ...path.slice(depth + 1)]
  if (appliedChange.op === 'join' && isInChangedNode) {
    const to = rebasePath(appliedChange.to, { op: 'remove', path: appliedChange.path })
    return to && [...to, ...path.slice(depth + 1)]
  }
  if (appliedChange.op === 'moveEntry' && isInChangedNode) return [...appliedChange.to, ...path.slice(depth)]
  if (!isInChangedCollection || typeof step !== 'number') return path
  return [...path.slice(0, depth), newIndex(step, appliedChange), ...path.slice(depth + 1)]
}

/** Returns an item's new index after `appliedChange` added, removed or moved an item of the same list. */
function newIndex(index: number, appliedChange: Change): number {
  const changedIndex = appliedChange.path.at(-1)
  if (appliedChange.op === 'append')
    return appliedChange.index !== undefined && index >= appliedChange.index ? index + 1 : index
  if (typeof changedIndex !== 'number') return index
  if (appliedChange.op === 'remove' || appliedChange.op === 'join') return index > changedIndex ? index - 1 : index
  if (appliedChange.op !== 'move') return index
  const destinationIndex = appliedChange.before > changedIndex ? appliedChange.before - 1 : appliedChange.before
  if (index === changedIndex) return destinationIndex
  const indexAfterRemoval = index > changedIndex ? index - 1 : index
  return indexAfterRemoval >= destinationIndex ? indexAfterRemoval + 1 : indexAfterRemoval
}

/** Rebases an insertion point in the sequence at `path`, so that it stays before the same item. */
function rebaseIndex(path: Path, index: number, done: Change): number {
  const sequence = done.op === 'append' ? done.path : done.path.slice(0, -1)
  if (sequence.length !== path.length || !startsWith(path, sequence)) return index
  if ((done.op === 'remove' || done.op === 'join') && done.path.at(-1) === index) return index
  return newIndex(index, done)
}
