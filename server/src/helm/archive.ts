/** Reads a packaged chart. */
// The build for Node loads worker_threads, which a browser's Worker does not have.

import { Gunzip } from 'fflate/browser'
import { once } from '../base/memoize.ts'
import type { RepositoryBudget } from './repository-budget.ts'
import type { ChartFile } from './types.ts'

/** In small steps, because each byte can become a thousand. undefined if the budget is too small. */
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

const decode = (bytes: Uint8Array): string => new TextDecoder().decode(bytes)

/** The regular files, with long names in the formats ustar, PAX and GNU. */
export function* untar(tar: Uint8Array): Generator<[name: string, content: Uint8Array]> {
  let longName: string | undefined
  for (let at = 0; at + 512 <= tar.length && tar[at] !== 0; ) {
    const field = (start: number, length: number) =>
      decode(tar.subarray(at + start, at + start + length)).split('\0')[0] ?? ''
    const size = Number.parseInt(field(124, 12), 8)
    if (!(size >= 0 && at + 512 + size <= tar.length)) throw new Error('invalid header')
    const content = tar.subarray(at + 512, at + 512 + size)
    const type = field(156, 1)
    const prefix = field(257, 6) === 'ustar' ? field(345, 155) : ''
    if (type === '0' || type === '') yield [longName ?? (prefix && `${prefix}/`) + field(0, 100), content]
    if (type === 'L') longName = decode(content).split('\0')[0]
    else longName = type === 'x' ? /^\d+ path=(.*)$/m.exec(decode(content))?.[1] : undefined
    at += 512 * (1 + Math.ceil(size / 512))
  }
}

/** Templates and values are parsed as a whole before the first step, and take far more memory than their text. */
const IS_PARSED = /\/templates\/|\/(?:values|Chart|requirements)\.yaml$/

/** About one for every two words and signs. */
function estimateValues(bytes: Uint8Array): number {
  const startsValue = (byte: number) => byte <= SPACE || SIGNS.has(byte)
  let count = 0
  for (let i = 1; i < bytes.length; i++) if ((bytes[i] ?? 0) > SPACE && startsValue(bytes[i - 1] ?? 0)) count++
  return count / 2
}

const SPACE = 32
const SIGNS = new Set(new TextEncoder().encode(',[{(|'))

const contents = new WeakMap<ChartFile, { files: ChartFile[]; size: number; values: number }>()

/** The files, whose paths continue that of the archive; or why it cannot be read. */
export function unpackChartArchive(
  archive: ChartFile,
  budget: RepositoryBudget,
): ChartFile[] | 'damaged' | 'too large' {
  const known = contents.get(archive)
  if (known) {
    // It was unpacked for an earlier version of the other files, and still takes its memory.
    const isPaid =
      budget.unpacked.has(archive) ||
      (budget.charge('unpackedBytes', known.size) && budget.charge('output', known.values))
    if (!isPaid) return 'too large'
    budget.unpacked.add(archive)
    return known.files
  }
  try {
    const tar = gunzip(archive.bytes ?? new Uint8Array(), budget)
    if (!tar) return 'too large'
    // The top folder has the chart's name.
    const files = Array.from(untar(tar), ([name, bytes]) => ({
      path: `${archive.path}/${name.slice(name.indexOf('/') + 1)}`,
      text: once(() => decode(bytes)),
      bytes,
    }))
    if (files.length === 0) return 'damaged'
    const values = files.reduce((sum, { path, bytes }) => sum + (IS_PARSED.test(path) ? estimateValues(bytes) : 0), 0)
    if (!budget.charge('output', values)) return 'too large'
    contents.set(archive, { files, size: tar.length, values })
    budget.unpacked.add(archive)
    return files
  } catch {
    return 'damaged'
  }
}
