/** Reads the blobs of a Git repository in batches, to start few Git processes. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { once } from '../../base/memoize.ts'
import { TooLargeError } from '../../node/files/read-file.ts'
import { GitError, runGitReadOnly } from './git.ts'

export interface Repository {
  run(args: string[], input?: string): Buffer
  /** Queues a blob for prefetching with the next batch, unless it is large or no longer needed by then. */
  expect(id: string, isNeeded: () => boolean): void
  read(id: string, limit: number): Buffer
  /** Whether it is a partial clone, which can lack the blobs of other commits. */
  isPartial(): boolean
}

type Failure = (details?: string) => Error

export function runGitOrFail(args: string[], cwd: string, failure: Failure, input?: string): Buffer {
  try {
    return runGitReadOnly(args, cwd, input)
  } catch (error) {
    throw error instanceof GitError ? failure(error.message) : error
  }
}

/**
 * Creates a cached reader for Git blobs. `expect` queues a blob, so that the next uncached `read` fetches it in one
 * batch.
 */
export function openRepository(folder: string, failure: Failure): Repository {
  const run = (args: string[], input?: string) => runGitOrFail(args, folder, failure, input)
  const catFile = (option: string, ids: readonly string[]) =>
    run(['cat-file', option], ids.map(id => `${id}\n`).join(''))
  const blobs = new Map<string, Buffer>()
  const sizes = new Map<string, number>()
  const prefetchQueue = new Map<string, () => boolean>()
  /**
   * Loads a blob together with the queued blobs. Git prints "ID blob SIZE" or "ID missing". With --batch, the content
   * and a line break follow.
   */
  function load(id: string, limit: number): void {
    const ids = [
      id,
      ...[...prefetchQueue].flatMap(([expectedId, isNeeded]) => (expectedId !== id && isNeeded() ? expectedId : [])),
    ]
    prefetchQueue.clear()
    for (const [, blobId = '', size] of catFile('--batch-check', ids)
      .toString()
      .matchAll(/^(\w+) blob (\d+)$/gm))
      sizes.set(blobId, Number(size))
    const idsWithinLimit = ids.filter(
      blobId => (sizes.get(blobId) ?? Infinity) <= (blobId === id ? limit : INPUT_LIMITS.smallFileBytes),
    )
    const output = catFile('--batch', idsWithinLimit)
    let offset = 0
    for (const blobId of idsWithinLimit) {
      const start = output.indexOf('\n', offset) + 1
      offset = start + (sizes.get(blobId) ?? 0) + 1
      blobs.set(blobId, output.subarray(start, offset - 1))
    }
  }
  return {
    run,
    isPartial: once(() =>
      /^(?:remote\..*\.promisor=true|extensions\.partialclone=)/m.test(run(['config', '--list']).toString()),
    ),
    expect: (id, isNeeded) => void (sizes.has(id) || prefetchQueue.set(id, isNeeded)),
    read(id, limit) {
      if (!blobs.has(id)) load(id, limit)
      if ((sizes.get(id) ?? 0) > limit) throw new TooLargeError(limit)
      const blob = blobs.get(id)
      if (!blob) throw failure()
      return blob
    },
  }
}
