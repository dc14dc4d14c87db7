import { createGunzip } from 'node:zlib'

/** Compressed bytes that are unpacked at once. They can become a thousand times as many. */
const PACKED_PART = 64_000

/** Decompresses a stream if it starts with the gzip magic bytes. Standard input has no file extension to go by. */
export async function* unzipped(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const iterator = stream[Symbol.asyncIterator]()
  let firstChunk: Uint8Array = new Uint8Array()
  // A pipe can split the magic bytes.
  while (firstChunk.length < 2) {
    const { value, done } = await iterator.next()
    if (done) break
    firstChunk = Buffer.concat([firstChunk, value])
  }
  const replayStream = async function* () {
    try {
      yield firstChunk
      yield* { [Symbol.asyncIterator]: () => iterator }
    } finally {
      await iterator.return?.()
    }
  }
  if (firstChunk[0] !== 0x1f || firstChunk[1] !== 0x8b) yield* replayStream()
  else yield* gunzipped(replayStream())
}

/** Decompresses a gzip stream. Unlike `pipe`, this also yields the data before an error. */
async function* gunzipped(stream: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  const gunzip = createGunzip({ chunkSize: 1_000_000 })
  let chunks: Uint8Array[] = []
  gunzip.on('data', chunk => chunks.push(chunk))
  const errorPromise = new Promise<Error>(resolve => gunzip.on('error', resolve))
  const runAndDrain = async function* (step: (done: () => void) => void) {
    const error = await Promise.race([errorPromise, new Promise<undefined>(resolve => step(() => resolve(undefined)))])
    const outputChunks = chunks
    chunks = []
    yield* outputChunks
    if (error) throw error
  }
  for await (const chunk of stream) {
    for (let at = 0; at < chunk.length; at += PACKED_PART)
      yield* runAndDrain(done => gunzip.write(chunk.subarray(at, at + PACKED_PART), done))
  }
  yield* runAndDrain(done => gunzip.on('end', done).end())
}
