/**
 * Compares work tree files with Git blobs. Git's own commands for this can run a repository's filter programs, so their
 * algorithm is reimplemented: a file whose size and timestamps match the index is unchanged, and other files are
 * hashed.
 */

import { createHash } from 'node:crypto'
import { existsSync, lstatSync, statSync } from 'node:fs'
import { sep } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import type { FileTree } from '../../node/files/tree.ts'
import { joinChildPath } from '../../node/files/walk.ts'
import { toLfsPointer } from './lfs.ts'
import { withLineFeeds } from './line-ends.ts'
import type { Repository } from './repository.ts'

export interface WorkTree {
  /** The files, links and submodules in Git's index, by their absolute paths. */
  index(): ReadonlyMap<string, IndexEntry>
  /** Whether Git has recorded the file as this blob, and it was not touched since. The file is not read. */
  isRecordedAs(path: string, id: string): boolean
  /** Whether the file can be read, and is this blob apart from its line ends. */
  hasContentOf(path: string, id: string): boolean
  /** Whether the file can be read, and this blob is its Git LFS pointer. */
  hasLfsContentOf(path: string, id: string): boolean
  /** Whether a sparse checkout lacks a file of the index. */
  isLeftOut(path: string): boolean
  /** Returns the paths whose attributes make Git convert more than line endings. Runs no filter. */
  selectConvertedFiles(paths: readonly string[]): string[]
  /** Files that Git ignores do not count. */
  hasUntrackedFiles(): boolean
}

/** Times are in milliseconds. */
interface IndexEntry {
  id: string
  isSubmodule: boolean
  /** Git calls it skip-worktree. */
  isSkipped: boolean
  changedAt: number
  modifiedAt: number
  size: number
}

/**
 * Creates the queries that compare the files on disk with Git's index. `indexFile` is the absolute path of .git/index.
 */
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

  function isBlobAfterAny(conversions: readonly ((content: Buffer) => Buffer)[], path: string, id: string): boolean {
    try {
      const content = tree.read(path, INPUT_LIMITS.foundFileBytes)
      return conversions.some(convert => hashBlob(convert(content), id.length === 40 ? 'sha1' : 'sha256') === id)
    } catch {
      return false
    }
  }

  return {
    index,
    hasUntrackedFiles: () =>
      repository.run(['ls-files', '--others', '--exclude-standard', '--directory', '--no-empty-directory']).length > 0,
    isLeftOut: path => index().get(path)?.isSkipped === true && !existsSync(path),
    selectConvertedFiles: paths => (paths.length === 0 ? [] : selectByConversion(paths, repository)),
    isRecordedAs(path, id) {
      const entry = index().get(path)
      return entry?.id === id && isUntouched(path, entry)
    },
    hasContentOf: (path, id) => isBlobAfterAny([content => content, withLineFeeds], path, id),
    hasLfsContentOf: (path, id) => isBlobAfterAny([toLfsPointer], path, id),
  }
}

const CONVERTING_ATTRIBUTES = ['filter', 'working-tree-encoding', 'ident']

/** Returns the paths that have one of these attributes. Git prints the path, the attribute and its value for each. */
function selectByConversion(paths: readonly string[], repository: Repository): string[] {
  const input = paths.map(path => `${path}\0`).join('')
  const output = repository.run(['check-attr', '-z', '--stdin', ...CONVERTING_ATTRIBUTES], input).toString()
  const attributes = [...output.matchAll(/([^\0]*)\0([^\0]*)\0([^\0]*)\0/g)]
  const converting = attributes.filter(([, , , value = '']) => !/^(?:unspecified|unset|utf-?8)$/i.test(value))
  return [...new Set(converting.map(([, path = '']) => path))]
}

/** "TAG MODE ID STAGE\tNAME", and then lines with times as "SECONDS:NANOSECONDS". If Git changes these lines, all files are hashed. */
const INDEX_ENTRY =
  /(\S) (\d{6}) (\w+) \d\t([^\0]+)\0(?: +ctime: (\d+):(\d+)\s+mtime: (\d+):(\d+)\n.*\n.*\n +size: (\d+))?/g

function readIndex(top: string, repository: Repository): Map<string, IndexEntry> {
  const index = new Map<string, IndexEntry>()
  const listing = repository.run(['ls-files', '-t', '--stage', '--debug', '-z']).toString()
  for (const match of listing.matchAll(INDEX_ENTRY)) {
    const [, tag, mode, id = '', name = '', changedSeconds, changedNanos, modifiedSeconds, modifiedNanos, size] = match
    index.set(joinChildPath(top, name.replaceAll('/', sep)), {
      id,
      isSubmodule: mode === '160000',
      isSkipped: tag === 'S',
      changedAt: toMilliseconds(changedSeconds, changedNanos),
      modifiedAt: toMilliseconds(modifiedSeconds, modifiedNanos),
      size: Number(size),
    })
  }
  return index
}

/** Rounds like Node's `Stats`. Returns NaN if a part is missing, so that every comparison fails. */
const toMilliseconds = (seconds: string | undefined, nanoseconds: string | undefined): number =>
  Number(seconds) * 1e3 + Number(nanoseconds) / 1e6

const hashBlob = (content: Buffer, algorithm: 'sha1' | 'sha256'): string =>
  createHash(algorithm).update(`blob ${content.length}\0`).update(content).digest('hex')
