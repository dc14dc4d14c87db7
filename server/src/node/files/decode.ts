import { isUtf8 } from 'node:buffer'
import { TextDecoder } from 'node:util'
import { memoizeByObject } from '../../base/memoize.ts'

export interface DecodedText {
  /** Without the byte order mark. */
  text: string
  byteOrderMark: boolean
  /** False for UTF-16, invalid UTF-8, and inputs that are not files: they are not written. */
  writable: boolean
}

export const BYTE_ORDER_MARK = '\ufeff'

/** UTF-8, or UTF-16 if a byte order mark says so, like go-yaml. */
export const decodeText = memoizeByObject((bytes: Buffer): DecodedText => {
  const utf16 = detectUtf16(bytes)
  if (utf16) return { ...unmark(new TextDecoder(utf16, { ignoreBOM: true }).decode(bytes)), writable: false }
  const { text, byteOrderMark } = unmark(bytes.toString('utf8'))
  return { text, byteOrderMark, writable: isUtf8(bytes) }
})

/** Like `decodeText`, for a stream: converts UTF-16 to UTF-8, and passes other input through. */
export async function* transcodeToUtf8(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let head: Buffer | undefined = Buffer.alloc(0)
  let decoder: TextDecoder | undefined
  for await (const chunk of stream) {
    let bytes = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length)
    if (head) {
      // A pipe can split the byte order mark.
      head = Buffer.concat([head, bytes])
      if (head.length < 2) continue
      const utf16 = detectUtf16(head)
      decoder = utf16 && new TextDecoder(utf16)
      bytes = head
      head = undefined
    }
    yield decoder ? Buffer.from(decoder.decode(bytes, { stream: true })) : bytes
  }
  if (head) yield head
}

function detectUtf16(bytes: Buffer): 'utf-16le' | 'utf-16be' | undefined {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le'
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be'
  return undefined
}

function unmark(whole: string): Omit<DecodedText, 'writable'> {
  const byteOrderMark = whole.startsWith(BYTE_ORDER_MARK)
  return { text: byteOrderMark ? whole.slice(1) : whole, byteOrderMark }
}
