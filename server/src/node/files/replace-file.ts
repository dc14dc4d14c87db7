import { randomBytes } from 'node:crypto'
import {
  accessSync,
  closeSync,
  constants,
  fchmodSync,
  fchownSync,
  fstatSync,
  fsyncSync,
  openSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { describeSystemError, readRegularFile } from './read-file.ts'

/**
 * Atomically replaces a file's content with `after`, by renaming a temporary file. Throws if the file no longer
 * contains `before`. Mode, owner and symbolic links to the file are preserved. ACLs and extended attributes are reset
 * to the folder's defaults, because Node.js cannot copy them.
 */
export function replaceFile(path: string, before: Buffer, after: Buffer): void {
  const linkTarget = realpathSync(path)
  const stats = statSync(linkTarget)
  if (stats.nlink > 1) throw new Error('it has several hard links, and the others would keep the old content')
  // A rename only needs write access to the folder, so it would overwrite a read-only file.
  accessSync(linkTarget, constants.W_OK)
  const temporary = join(dirname(linkTarget), `.whichrule-${randomBytes(8).toString('hex')}.tmp`)
  try {
    writeNew(temporary, after, stats)
    const now = readRegularFile(linkTarget, INPUT_LIMITS.namedFileBytes)
    // Two links in a folder can lead to one file.
    if (now.equals(after)) return
    if (!now.equals(before)) throw new Error('it has changed since it was read')
    // On Windows this fails while another program has the file open without sharing it.
    renameSync(temporary, linkTarget)
  } finally {
    rmSync(temporary, { force: true })
  }
}

/** Creates a file. Throws if the path exists, even as a broken link. A failure leaves no partial file. */
export function createFile(path: string, content: Buffer): void {
  const descriptor = openSync(path, 'wx')
  try {
    writeFileSync(descriptor, content)
  } catch (error) {
    rmSync(path)
    throw error
  } finally {
    closeSync(descriptor)
  }
}

function writeNew(path: string, content: Buffer, { mode, uid, gid }: Stats): void {
  const descriptor = attempt('no file can be created next to it', () => openSync(path, 'wx', 0o600))
  try {
    writeFileSync(descriptor, content)
    const stats = fstatSync(descriptor)
    if (stats.uid !== uid || stats.gid !== gid)
      attempt('it would lose its owner', () => fchownSync(descriptor, uid, gid))
    fchmodSync(descriptor, mode & 0o7777)
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

/** Runs an action, and prefixes any error message with `failure`. */
function attempt<T>(failure: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw new Error(`${failure} (${describeSystemError(error)})`)
  }
}
