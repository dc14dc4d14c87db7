import { INPUT_LIMITS } from '../../base/limits.ts'
import { splitLog } from '../../request/document/split-log.ts'
import { transcodeToUtf8 } from '../files/decode.ts'
import { cutEnvelope } from './cut-envelope.ts'
import { unzipped } from './gzip.ts'

/** An incomplete record above this size is cut if it is an envelope. Otherwise it is scanned again when its size has doubled. */
const LARGE_RECORD = 1_000_000

/**
 * Cuts a log, which can be gzipped or in UTF-16, into parts of whole records for `splitLog`. It collects `partBytes`
 * before each cut. Throws if a record exceeds the limit. Data before a read error is still yielded.
 */
export async function* readLogParts(stream: AsyncIterable<Uint8Array>, partBytes = 0): AsyncGenerator<Buffer> {
  const { valueBytes } = INPUT_LIMITS.auditLog
  let chunks: Buffer[] = []
  let size = 0
  let nextCut = partBytes
  let failure: unknown
  const cutPart = createPartCutter()
  try {
    for await (const chunk of transcodeToUtf8(unzipped(stream))) {
      chunks.push(chunk)
      size += chunk.length
      if (size <= nextCut) continue
      const { piece, rest } = cutPart(Buffer.concat(chunks))
      size = rest.length
      chunks = size > valueBytes ? [] : [rest]
      if (piece.length > 0) yield piece
      if (size > valueBytes) throw new Error(`a line or JSON value is larger than ${valueBytes / 1_000_000} MB`)
      nextCut = Math.max(partBytes, size > LARGE_RECORD ? Math.min(2 * size, valueBytes) : 0)
    }
  } catch (error) {
    failure = error
  }
  if (chunks.some(({ length }) => length > 0)) yield Buffer.concat(chunks)
  if (failure) throw failure
}

/** Returns a function that cuts off the complete records. The rest is a copy, so that the piece can be transferred to a worker. */
function createPartCutter(): (bytes: Buffer) => { piece: Buffer; rest: Buffer } {
  let isInEnvelope = false
  return bytes => {
    // Within an envelope, the search for the last record's end would only repeat the scan.
    let cut = isInEnvelope ? cutEnvelope(bytes, LARGE_RECORD / 2) : undefined
    const end = cut ? 0 : findLastRecordEnd(bytes)
    if (end === 0 && !isInEnvelope && bytes.length > LARGE_RECORD) cut = cutEnvelope(bytes, LARGE_RECORD / 2)
    isInEnvelope = cut !== undefined
    return cut ?? { piece: bytes.subarray(0, end), rest: Buffer.from(bytes.subarray(end)) }
  }
}

/** Only the end of most logs has to be scanned. */
function findLastRecordEnd(bytes: Buffer): number {
  const lineFeed = bytes.lastIndexOf('\n{')
  const start = isBetweenObjects(bytes, lineFeed) ? lineFeed + 1 : 0
  return start + splitLog(bytes.toString('latin1', start), { visit: () => {}, hasMore: true })
}

/** Cuts a part into smaller ones of about `size` bytes, where that needs no scan. */
export function* divideLogPart(part: Buffer, size: number): Generator<Buffer> {
  for (let start = 0, end = 0; start < part.length; start = end) {
    const lineFeed = part.indexOf('\n{', start + size)
    end = isBetweenObjects(part, lineFeed) ? lineFeed + 1 : part.length
    yield part.subarray(start, end)
  }
}

/** No JSON value has "}" and "{" with only a line break between them. `lineFeed` is followed by "{", or is -1. */
const isBetweenObjects = (bytes: Buffer, lineFeed: number): boolean =>
  lineFeed > 0 && /\}\r?$/.test(bytes.toString('latin1', Math.max(lineFeed - 2, 0), lineFeed))
