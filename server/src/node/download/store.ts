/** Writes cache entries atomically, so that concurrent runs and readers need no lock. */
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { RemoteSource } from '../../api/download.ts'
import { describeSystemError } from '../files/read-file.ts'
import { cacheEntriesFolder, cacheEntryPath } from './cache.ts'

/** The content of each file, by its path below the entry. */
export type EntryFiles = ReadonlyMap<string, Uint8Array | string>

/**
 * Writes an entry to a staging folder, and renames it into place. This is synchronous, so no signal handler can
 * interrupt it.
 */
export function storeCacheEntry(folder: string, source: RemoteSource, files: EntryFiles): void {
  let staging: string | undefined
  try {
    staging = createStagingFolder(folder)
    writeFiles(join(staging, 'new'), files)
    replaceFolder(cacheEntryPath(folder, source), join(staging, 'new'), join(staging, 'old'))
  } catch (error) {
    throw new Error(`It cannot be written to ${folder}: ${describeSystemError(error)}.`)
  } finally {
    if (staging !== undefined) removeFolder(staging)
  }
}

/** A temporary folder that cannot be removed is not a reason to fail. Windows keeps it while a program has a file open. */
export function removeFolder(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true, maxRetries: 3 })
  } catch {}
}

/** Creates the staging folder inside the cache, because a rename cannot cross file systems. */
function createStagingFolder(folder: string): string {
  const incomplete = join(folder, 'incomplete')
  // Downloads can come from private servers, so other users cannot read them.
  for (const path of [cacheEntriesFolder(folder), incomplete]) mkdirSync(path, { recursive: true, mode: 0o700 })
  return mkdtempSync(join(incomplete, 'entry-'))
}

function writeFiles(destination: string, files: EntryFiles): void {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(destination, path)), { recursive: true })
    writeFileSync(join(destination, path), content, { flag: 'wx', mode: 0o444 })
  }
}

/**
 * Moves a folder into place. A rename cannot overwrite a non-empty folder, so an existing entry is moved to `backup`
 * first.
 */
function replaceFolder(entry: string, replacement: string, backup: string): void {
  if (tryRename(replacement, entry)) return
  const isMovedAway = tryRename(entry, backup)
  try {
    renameSync(replacement, entry)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    // Another run has just stored the same source.
    if (code === 'ENOTEMPTY' || code === 'EEXIST') return
    if (isMovedAway) tryRename(backup, entry)
    throw error
  }
}

function tryRename(from: string, to: string): boolean {
  try {
    renameSync(from, to)
    return true
  } catch {
    return false
  }
}
