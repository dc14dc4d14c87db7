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
 * Gives a file that contains `before` the content `after`, or throws and leaves it as it is. A new file takes its place by
 * one rename, so that whatever happens meanwhile, the file has its old or its new content. Mode and owner stay, and so does
 * a symbolic link to the file. Node.js cannot copy access control lists and extended attributes: the new file has those
 * that its folder gives to new files.
 */
export function replaceFile(path: string, before: Buffer, after: Buffer): void {
  const linkTarget = realpathSync(path)
  const stats = statSync(linkTarget)
  if (stats.nlink > 1) throw new Error('it has several hard links, and the others would keep the old content')
  // A rename asks for the right to write to the folder only.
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

/** Throws if anything is at this path, also a link that leads nowhere. A failure leaves no part of the file. */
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

/** Adds to an error of the system what could not be done. */
function attempt<T>(failure: string, action: () => T): T {
  try {
    return action()
  } catch (error) {
    throw new Error(`${failure} (${describeSystemError(error)})`)
  }
}
