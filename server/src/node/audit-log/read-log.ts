/**
 * Streams audit logs and totals their volume per policy rule. Worker threads group the events by the attributes that a
 * policy can match (`count-events.ts`), so the policy is evaluated only once per group.
 */
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import type { LogCoverage } from '../../api/coverage.ts'
import type { AcceptedPolicy } from '../../features/query/coverage.ts'
import { describeSystemError } from '../files/read-file.ts'
import type { EventCounts } from './count-events.ts'
import { readLogParts } from './log-parts.ts'
import { createLogTally } from './tally.ts'

/** Bytes that a worker gets at once. */
const PART = 4_000_000

export interface LogReader {
  /** The built audit-log-worker.ts. */
  worker: string | URL
  /** The content of a file. It can be compressed. */
  open(file: string): AsyncIterable<Uint8Array>
  /** Gets a sentence about each file that cannot be read to its end. */
  fail(problem: string): void
  isCanceled?(): boolean
}

/** Sums up logs by the rules of a policy. */
export async function computeLogCoverage(
  policy: AcceptedPolicy,
  files: readonly string[],
  reader: LogReader,
): Promise<LogCoverage> {
  const tally = createLogTally(policy)
  await countOnAllCores(partsOf(new Set(files), reader), tally.names, reader.worker, tally.add)
  return tally.result()
}

async function* partsOf(files: ReadonlySet<string>, { open, fail, isCanceled }: LogReader): AsyncGenerator<Uint8Array> {
  for (const file of files) {
    try {
      for await (const part of readLogParts(open(file), PART)) {
        if (isCanceled?.()) return
        yield part
      }
    } catch (error) {
      fail(`${file} cannot be read completely: ${describeSystemError(error)}.`)
    }
  }
}

/**
 * Counts the events in log chunks with one worker thread per core. The workers share the `parts` iterator, so each
 * chunk is counted once. `names` are the audit policy's resourceNames.
 */
async function countOnAllCores(
  parts: AsyncIterable<Uint8Array>,
  names: readonly string[],
  script: string | URL,
  add: (counts: EventCounts) => void,
): Promise<void> {
  const work = async (): Promise<void> => {
    const worker = new Worker(script, { workerData: new Set(names) })
    for await (const part of parts) {
      // Small buffers can share a pool, and are copied. The larger ones own their memory, which is transferred.
      worker.postMessage(part, part.buffer.byteLength > Buffer.poolSize ? [part.buffer as ArrayBuffer] : [])
      const [counts] = await once(worker, 'message')
      add(counts)
    }
    await worker.terminate()
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
}
