/** Writes an entry of the cache. It appears as a whole, so other runs and readers need no lock. */
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import type { RemoteSource } from '../../api/download.ts'
import { describeSystemError } from '../files/read-file.ts'
import { cacheEntriesFolder, cacheEntryPath } from './cache.ts'

/** The content of each file, by its path below the entry. */
export type EntryFiles = ReadonlyMap<string, Uint8Array | string>

/** This is synchronous, so no handler of a signal runs in the middle of it. */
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

/** It is in the cache, because a folder cannot be renamed to another file system. */
function createStagingFolder(folder: string): string {
  const incomplete = join(folder, 'incomplete')
  // Downloads can come from private servers, so other users cannot read them.
  for (const path of [cacheEntriesFolder(folder), incomplete]) mkdirSync(path, { recursive: true, mode: 0o700 })
  return mkdtempSync(join(incomplete, 'entry-'))
}

function writeFiles(linkTarget: string, files: EntryFiles): void {
  for (const [path, content] of files) {
    mkdirSync(dirname(join(linkTarget, path)), { recursive: true })
    writeFileSync(join(linkTarget, path), content, { flag: 'wx', mode: 0o444 })
  }
}

/** No system renames a folder onto one that has files, so the old entry is moved away first. */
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
