import { closeSync, constants, fstatSync, openSync, readSync, type Stats, statSync } from 'node:fs'

export class TooLargeError extends Error {
  constructor(limit: number) {
    super(`it is larger than ${limit / 1_000_000} MB`)
  }
}

/**
 * Opens a regular file for reading, and returns its descriptor. Throws for anything else, because a repository can link
 * to a device or pipe that blocks or never ends.
 */
export const openRegularFile = (path: string): number => openWithSize(path).descriptor

function openWithSize(path: string): { descriptor: number; size: number } {
  // Opening a device can already have an effect, so its type is checked before, too.
  requireRegular(statSync(path))
  // Windows has no O_NONBLOCK, and no pipes among its files.
  const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0))
  try {
    const stats = fstatSync(descriptor)
    requireRegular(stats)
    return { descriptor, size: stats.size }
  } catch (error) {
    closeSync(descriptor)
    throw error
  }
}

function requireRegular(stats: Stats): void {
  if (!stats.isFile()) throw new Error(stats.isDirectory() ? 'it is a folder' : 'it is not a regular file')
}

/** Reads a regular file. It may grow meanwhile, and files of /proc have size 0: the limit applies to what is read. */
export function readRegularFile(path: string, limit: number): Buffer {
  const { descriptor, size } = openWithSize(path)
  try {
    if (size > limit) throw new TooLargeError(limit)
    const chunks: Buffer[] = []
    let length = 0
    for (;;) {
      const chunk = Buffer.allocUnsafe(length > size ? 64 * 1024 : size + 1 - length)
      const bytesRead = readSync(descriptor, chunk)
      length += bytesRead
      if (length > limit) throw new TooLargeError(limit)
      // There was room for one more byte, so a first read of the expected size has reached the end.
      if (chunks.length === 0 && bytesRead === size) return chunk.subarray(0, bytesRead)
      if (bytesRead === 0) return Buffer.concat(chunks)
      chunks.push(chunk.subarray(0, bytesRead))
    }
  } finally {
    closeSync(descriptor)
  }
}

/** Reads the first bytes of a file that is known to be regular. It skips the checks of its type, which take longer than the read. */
export function readFileStart(path: string, length: number): Buffer {
  const descriptor = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0))
  try {
    const start = Buffer.allocUnsafe(length)
    return start.subarray(0, readSync(descriptor, start, 0, length, 0))
  } finally {
    closeSync(descriptor)
  }
}

/** Reads a stream to its end, with a limit. `countBytes` gets the size of each part, and can throw to stop. */
export async function readStream(
  stream: AsyncIterable<Uint8Array | string>,
  limit: number,
  countBytes?: (bytes: number) => void,
): Promise<Buffer> {
  const chunks: Buffer[] = []
  let length = 0
  for await (const chunk of stream) {
    length += chunk.length
    if (length > limit) throw new TooLargeError(limit)
    countBytes?.(chunk.length)
    chunks.push(Buffer.from(chunk))
  }
  return Buffer.concat(chunks)
}

/** Whether Node replaced bytes of a path that are not UTF-8. It cannot open such a path. */
export const isDamagedPath = (path: string): boolean => path.includes('\ufffd')

/** "permission denied", out of "EACCES: permission denied, open '/x'". */
export function describeSystemError(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error)
  if (message.startsWith('ENOENT') && isDamagedPath(message)) return 'its path is not valid UTF-8'
  return /^[A-Z0-9]+: ([^,]*)/.exec(message)?.[1] ?? message
}
