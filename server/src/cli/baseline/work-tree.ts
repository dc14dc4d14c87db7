/**
 * Tells which blob a file of the work tree is. Git's own commands for changed files can run the filters of a repository,
 * so their steps are repeated here: a file with the size and times in Git's index is the blob there, and others are hashed.
 */

import { createHash } from 'node:crypto'
import { lstatSync, statSync } from 'node:fs'
import { sep } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import type { FileTree } from '../../node/files/tree.ts'
import { joinChildPath } from '../../node/files/walk.ts'
import type { Repository } from './repository.ts'

export interface WorkTree {
  /** The files, links and submodules in Git's index, by their absolute paths. */
  index(): ReadonlyMap<string, IndexEntry>
  /** Whether Git has recorded the file as this blob, and it was not touched since. The file is not read. */
  isRecordedAs(path: string, id: string): boolean
  /** Whether the file can be read, and is this blob. */
  hasContentOf(path: string, id: string): boolean
  /** Those that Git ignores do not count. */
  hasUntrackedFiles(): boolean
}

/** Times are in milliseconds. */
interface IndexEntry {
  id: string
  isSubmodule: boolean
  changedAt: number
  modifiedAt: number
  size: number
}

/** `indexFile` is the absolute path of .git/index. */
export function openWorkTree(top: string, indexFile: string, repository: Repository, tree: FileTree): WorkTree {
  const indexWrittenAt = once(() => statSync(indexFile).mtimeMs)
  const index = once(() => readIndex(top, repository))

  function isUntouched(path: string, { changedAt, modifiedAt, size }: IndexEntry): boolean {
    try {
      // A file that is not older than the index can have changed within one tick of the clock (racy-git.txt in Git 2.39).
      if (Math.max(changedAt, modifiedAt) >= indexWrittenAt()) return false
      const stats = lstatSync(path)
      return stats.ctimeMs === changedAt && stats.mtimeMs === modifiedAt && stats.size === size
    } catch {
      return false
    }
  }

  return {
    index,
    hasUntrackedFiles: () =>
      repository.run(['ls-files', '--others', '--exclude-standard', '--directory', '--no-empty-directory']).length > 0,
    isRecordedAs(path, id) {
      const entry = index().get(path)
      return entry?.id === id && isUntouched(path, entry)
    },
    hasContentOf(path, id) {
      try {
        return hashBlob(tree.read(path, INPUT_LIMITS.foundFileBytes), id.length === 40 ? 'sha1' : 'sha256') === id
      } catch {
        return false
      }
    },
  }
}

/** "MODE ID STAGE\tNAME", and then lines with times as "SECONDS:NANOSECONDS". If Git changes these lines, all files are hashed. */
const INDEX_ENTRY = /(\d{6}) (\w+) \d\t([^\0]+)\0(?: +ctime: (\d+):(\d+)\s+mtime: (\d+):(\d+)\n.*\n.*\n +size: (\d+))?/g

function readIndex(top: string, repository: Repository): Map<string, IndexEntry> {
  const index = new Map<string, IndexEntry>()
  const listing = repository.run(['ls-files', '--stage', '--debug', '-z']).toString()
  for (const match of listing.matchAll(INDEX_ENTRY)) {
    const [, mode, id = '', name = '', changedSeconds, changedNanos, modifiedSeconds, modifiedNanos, size] = match
    index.set(joinChildPath(top, name.replaceAll('/', sep)), {
      id,
      isSubmodule: mode === '160000',
      changedAt: toMilliseconds(changedSeconds, changedNanos),
      modifiedAt: toMilliseconds(modifiedSeconds, modifiedNanos),
      size: Number(size),
    })
  }
  return index
}

/** It rounds like Node does for `Stats`. NaN, which equals nothing, if a part is missing. */
const toMilliseconds = (seconds: string | undefined, nanoseconds: string | undefined): number =>
  Number(seconds) * 1e3 + Number(nanoseconds) / 1e6

const hashBlob = (content: Buffer, algorithm: 'sha1' | 'sha256'): string =>
  createHash(algorithm).update(`blob ${content.length}\0`).update(content).digest('hex')
