import assert from 'node:assert/strict'
import { Readable } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { it } from 'vitest'
import { readLogParts } from '../../../server/src/node/audit-log/log-parts.ts'

const TEXT = Array.from({ length: 50_000 }, (_, i) => `{"number":${i}}\n`).join('')

/** The text of a stream with these bytes, and the error at its end. */
async function read(bytes: Uint8Array): Promise<{ text: string; error: string }> {
  const parts: Uint8Array[] = []
  const text = () => Buffer.concat(parts).toString()
  async function* stream() {
    for (let i = 0; i < bytes.length; i += 10_000) yield bytes.subarray(i, i + 10_000)
  }
  try {
    for await (const part of readLogParts(stream())) parts.push(part)
    return { text: text(), error: '' }
  } catch (error) {
    return { text: text(), error: (error as Error).message }
  }
}

it('A log is read in the same way with and without gzip, also if several files were joined', async () => {
  const file = gzipSync(TEXT)
  assert.deepEqual(await read(Buffer.from(TEXT)), { text: TEXT, error: '' })
  assert.deepEqual(await read(file), { text: TEXT, error: '' })
  assert.deepEqual(await read(Buffer.concat([file, file])), { text: TEXT + TEXT, error: '' })
})

it('Everything before the place where a compressed log is cut off is read', async () => {
  const file = gzipSync(TEXT)
  const { text, error } = await read(file.subarray(0, file.length / 2))
  assert.equal(error, 'unexpected end of file')
  assert(TEXT.startsWith(text))
  assert(text.length > TEXT.length / 3, `${text.length} of ${TEXT.length} characters`)
})

it('A small file that unpacks to gigabytes is only unpacked as far as it is read, and then closed', async () => {
  const piece = gzipSync(Buffer.alloc(10_000_000, '\n'))
  const stream = Readable.from([Buffer.concat(Array.from({ length: 200 }, () => piece)), piece])
  const before = process.memoryUsage().arrayBuffers
  const parts = readLogParts(stream)
  await parts.next()
  assert(process.memoryUsage().arrayBuffers - before < 500_000_000)
  await parts.return(undefined)
  assert(stream.destroyed)
})
