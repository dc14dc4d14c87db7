import type { Change } from '../change.ts'
import type { Path } from '../path.ts'

/**
 * Rebases the paths and indexes of `change` onto the already applied change `done`, because a plan's paths refer to the
 * original document. If `done` removed the node, returns undefined for a removal (nothing is left to do) and 'lost' for
 * any other change.
 */
export function rebaseChange(change: Change, done: Change): Change | undefined | 'lost' {
  if (done.op === 'split') return rebaseOntoSplit(change, done.path)
  const path = rebasePath(change.path, done)
  if (!path) return change.op === 'remove' ? undefined : 'lost'
  switch (change.op) {
    case 'append':
      return change.index === undefined
        ? { ...change, path }
        : { ...change, path, index: rebaseIndex(change.path, change.index, done) }
    case 'move':
      return { ...change, path, before: rebaseIndex(change.path.slice(0, -1), change.before, done) }
    case 'moveEntry':
    case 'join': {
      const to = rebasePath(change.to, done)
      return to ? { ...change, path, to } : 'lost'
    }
    case 'insert': {
      const before = change.before === undefined ? undefined : rebasePath([...change.path, change.before], done)?.at(-1)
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

/** Returns where the node at `path` is after `done`; undefined if `done` removed the node. */
function rebasePath(path: Path, done: Change): Path | undefined {
  const at = done.op === 'append' || done.op === 'insert' ? done.path.length : done.path.length - 1
  const isBeside = at < path.length && startsWith(path, done.path.slice(0, at))
  const isInside = isBeside && startsWith(path, done.path)
  const step = path[at]
  if (done.op === 'remove' && isInside) return undefined
  if (done.op === 'rename' && isInside) return [...path.slice(0, at), done.to, ...path.slice(at + 1)]
  if (done.op === 'join' && isInside) {
    const to = rebasePath(done.to, { op: 'remove', path: done.path })
    return to && [...to, ...path.slice(at + 1)]
  }
  if (done.op === 'moveEntry' && isInside) return [...done.to, ...path.slice(at)]
  if (!isBeside || typeof step !== 'number') return path
  return [...path.slice(0, at), newIndex(step, done), ...path.slice(at + 1)]
}

/** Returns an item's new index after `done` added, removed or moved an item of the same list. */
function newIndex(index: number, done: Change): number {
  const changedIndex = done.path.at(-1)
  if (done.op === 'append') return done.index !== undefined && index >= done.index ? index + 1 : index
  if (typeof changedIndex !== 'number') return index
  if (done.op === 'remove' || done.op === 'join') return index > changedIndex ? index - 1 : index
  if (done.op !== 'move') return index
  const to = done.before > changedIndex ? done.before - 1 : done.before
  if (index === changedIndex) return to
  const without = index > changedIndex ? index - 1 : index
  return without >= to ? without + 1 : without
}

/** Rebases an insertion point in the sequence at `path`, so that it stays before the same item. */
function rebaseIndex(path: Path, index: number, done: Change): number {
  const sequence = done.op === 'append' ? done.path : done.path.slice(0, -1)
  if (sequence.length !== path.length || !startsWith(path, sequence)) return index
  if ((done.op === 'remove' || done.op === 'join') && done.path.at(-1) === index) return index
  return newIndex(index, done)
}

const startsWith = (path: Path, start: Path): boolean => start.every((step, i) => path[i] === step)
