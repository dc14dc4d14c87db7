/** The baseline for audit log benchmarks: only calls JSON.parse for each line of a file, on all cores. */
import { readFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { isMainThread, Worker, workerData } from 'node:worker_threads'

/** The first line that begins at this place or later. */
const nextLine = (bytes, from) => (from === 0 ? 0 : bytes.indexOf('\n', Math.floor(from) - 1) + 1)

if (isMainThread) {
  const bytes = readFileSync(process.argv[2])
  const shared = new Uint8Array(new SharedArrayBuffer(bytes.length))
  shared.set(bytes)
  const workers = availableParallelism()
  const size = bytes.length / workers
  for (let i = 0; i < workers; i++) {
    const part = [nextLine(bytes, i * size), i + 1 === workers ? bytes.length : nextLine(bytes, (i + 1) * size)]
    new Worker(new URL(import.meta.url), { workerData: shared.subarray(...part) })
  }
} else {
  const lines = Buffer.from(workerData.buffer, workerData.byteOffset, workerData.length)
  for (let start = 0, end = 0; start < lines.length; start = end + 1) {
    end = lines.indexOf('\n', start)
    JSON.parse(lines.toString('utf8', start, end))
  }
}
