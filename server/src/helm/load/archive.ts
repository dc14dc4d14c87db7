/** Reads a packaged chart. */
// The build for Node loads worker_threads, which a browser's Worker does not have.

import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { Gunzip } from 'fflate/browser'
import { LFS_POINTER_START } from '../../base/git-lfs.ts'
import { once } from '../../base/memoize.ts'
import type { Cost, RepositoryBudget } from '../model/repository-budget.ts'
import type { ChartFile } from '../model/types.ts'
import { untar } from './tar.ts'

/**
 * Decompresses in small chunks to stop a gzip bomb early, because each byte can expand to a thousand. Returns undefined
 * if the budget runs out.
 */
function gunzip(packed: Uint8Array, budget: RepositoryBudget): Uint8Array | undefined {
  const chunks: Uint8Array[] = []
  let length = 0
  const stream = new Gunzip(chunk => {
    chunks.push(chunk)
    length += chunk.length
  })
  for (let at = 0; at < packed.length; at += 8192) {
    if (budget.available('unpackedBytes', 1) === 0) return undefined
    const before = length
    stream.push(packed.subarray(at, at + 8192), at + 8192 >= packed.length)
    if (!budget.charge('unpackedBytes', length - before)) return undefined
  }
  const bytes = new Uint8Array(length)
  for (const chunk of chunks.reverse()) {
    length -= chunk.length
    bytes.set(chunk, length)
  }
  return bytes
}

const decode = (bytes: Uint8Array): string => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)

/** A checkout without git-lfs has the pointer in place of the archive. */
export const isLfsPointer = ({ bytes }: ChartFile): boolean =>
  bytes !== undefined && decode(bytes.subarray(0, LFS_POINTER_START.length)) === LFS_POINTER_START

/** The archive has a path that Helm rejects, or conflicting files with the same path. */
export class ArchivePathError extends Error {}

const BYTE_ORDER_MARK = [0xef, 0xbb, 0xbf]

/**
 * Returns the files of a chart's tar archive by chart-relative path, like Helm's LoadArchiveFiles. Throws for an
 * unreadable file, and for different files with the same path, where Helm uses the first, the last or both, depending
 * on the file type.
 */
export function readArchiveFiles(tar: Uint8Array): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>()
  for (const { name, content } of untar(tar)) {
    const path = toPathInArchive(name)
    const hasMark = BYTE_ORDER_MARK.every((byte, i) => content[i] === byte)
    const bytes = content.subarray(hasMark ? BYTE_ORDER_MARK.length : 0)
    const earlier = files.get(path)
    if (earlier && (earlier.length !== bytes.length || earlier.some((byte, i) => byte !== bytes[i])))
      throw new ArchivePathError(`The archive has different files with the path ${path}.`)
    files.set(path, bytes)
  }
  return files
}

/** Resolves the steps "." and ".." of a relative path, like Go's path.Clean. The top is "". */
function cleanPath(path: string): string {
  const steps: string[] = []
  for (const step of path.split('/')) {
    if (step === '..' && steps.length > 0 && steps.at(-1) !== '..') steps.pop()
    else if (step !== '.' && step !== '') steps.push(step)
  }
  return steps.join('/')
}

/** Drops the top folder, whatever its name is. */
function toPathInArchive(name: string): string {
  const [, ...rest] = name.split(name.includes('\\') ? '\\' : '/')
  const written = rest.join('/')
  const path = cleanPath(written)
  if (written.startsWith('/') || /^(?:$|\.\.|[a-z]:\/)/i.test(path))
    throw new ArchivePathError(`The archive has a file with the invalid path ${name}.`)
  return path
}

/**
 * Matches the files that are parsed in full before rendering starts. Their trees take far more memory than their text.
 */
const IS_PARSED = /\/templates\/|\/(?:values|Chart|requirements)\.yaml$/

/** Estimates the number of nodes that parsing creates, as one per two tokens. */
function estimateValues(bytes: Uint8Array): number {
  const startsValue = (byte: number) => byte <= SPACE || SIGNS.has(byte)
  let count = 0
  for (let i = 1; i < bytes.length; i++) if ((bytes[i] ?? 0) > SPACE && startsValue(bytes[i - 1] ?? 0)) count++
  return count / 2
}

const SPACE = 32
const SIGNS = new Set(new TextEncoder().encode(',[{(|'))

/** Lets a diff see that an archive has changed which cannot be loaded. */
export const digestOfArchive = (archive: ChartFile | undefined): string =>
  bytesToHex(sha256(archive?.bytes ?? new Uint8Array()))

const contents = new WeakMap<ChartFile, { files: ChartFile[]; size: number; values: number }>()

/**
 * Unpacks a chart archive and charges the repository's budget. Returns its files, with the archive's path as their
 * prefix, or the reason for the failure: damage, or the cost that exceeds the budget. Results are cached.
 */
export function unpackChartArchive(
  archive: ChartFile,
  budget: RepositoryBudget,
): ChartFile[] | 'damaged' | Exclude<Cost, 'steps'> {
  const cachedContent = contents.get(archive)
  if (cachedContent) {
    // A cached archive still takes memory, so each new budget is charged for it once.
    if (budget.unpacked.has(archive)) return cachedContent.files
    if (!budget.charge('unpackedBytes', cachedContent.size)) return 'unpackedBytes'
    if (!budget.charge('output', cachedContent.values)) return 'output'
    budget.unpacked.add(archive)
    return cachedContent.files
  }
  try {
    const tar = gunzip(archive.bytes ?? new Uint8Array(), budget)
    if (!tar) return 'unpackedBytes'
    const files = Array.from(readArchiveFiles(tar), ([path, bytes]) => ({
      path: `${archive.path}/${path}`,
      text: once(() => decode(bytes)),
      bytes,
    }))
    if (files.length === 0) return 'damaged'
    const estimatedValueCount = files.reduce(
      (sum, { path, bytes }) => sum + (IS_PARSED.test(path) ? estimateValues(bytes) : 0),
      0,
    )
    if (!budget.charge('output', estimatedValueCount)) return 'output'
    contents.set(archive, { files, size: tar.length, values: estimatedValueCount })
    budget.unpacked.add(archive)
    return files
  } catch {
    return 'damaged'
  }
}
