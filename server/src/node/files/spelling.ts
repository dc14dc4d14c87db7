/**
 * Finds the canonical spelling of a path. Whichrule compares paths as strings, including the paths that Git reports.
 * But a file system can accept several spellings: another letter case, short names such as RUNNER~1, and substituted
 * drives.
 */
import { realpathSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { createWorkTreeFinder, isLink, isPathWithin } from './boundary.ts'

/** Resolves links and other spellings. Unlike Node's own implementation, the system's also corrects letter case. */
export function nativeRealPath(path: string): string {
  try {
    return realpathSync.native(path)
  } catch {
    return path
  }
}

/**
 * Spells an absolute path as the disk does, as far as it exists. `cwd` is a real path. Links stay in the path, because the
 * boundary check has to see them, unless they are only another way to the current folder.
 */
export function spellAsOnDisk(path: string, cwd: string): string {
  if (path === dirname(path)) return nativeRealPath(path)
  const folder = spellAsOnDisk(dirname(path), cwd)
  const entry = join(folder, basename(path))
  const isBehindLink = nativeRealPath(folder) !== folder
  if (isBehindLink) return entry
  const realPath = nativeRealPath(entry)
  return isLink(entry) && !isWayToCurrentFolder(entry, realPath, cwd) ? entry : realPath
}

/** Checks for a link such as /tmp on macOS. A repository's own link to a parent folder would lead out of the boundary. */
function isWayToCurrentFolder(link: string, target: string, cwd: string): boolean {
  if (isPathWithin(cwd, link) || !isPathWithin(target, cwd)) return false
  return target === cwd || createWorkTreeFinder()(dirname(link)) === undefined
}
