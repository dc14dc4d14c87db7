/**
 * Streams audit logs, for their volume per policy rule or for the permissions that they use. Worker threads group the events by the attributes that a
 * policy can match (`count-events.ts`), so the policy is evaluated only once per group.
 */
import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import type { LogCoverage } from '../../api/coverage.ts'
import type { AcceptedPolicy } from '../../features/query/coverage.ts'
import { createLogSummary, type LogSummary, mergeLogSummary } from '../../request/document/log-summary.ts'
import { describeSystemError } from '../files/read-file.ts'
import type { Counters } from './audit-log-worker.ts'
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
  await countOnAllCores(partsOf(files, reader), reader, { counter: 'coverage', names: new Set(tally.names) }, tally.add)
  return tally.result()
}

/** Counts the requests of logs by what roles can distinguish. `names` are the resourceNames in the files. */
export async function summarizeLogs(
  files: readonly string[],
  names: ReadonlySet<string>,
  reader: LogReader,
): Promise<LogSummary> {
  const summary = createLogSummary()
  // Such a file may be a log in another format, whose events show that a permission is needed.
  const onForeignFile = (file: string) => reader.fail(`${file} ${NO_EVENTS}`)
  await countOnAllCores(partsOf(files, reader, onForeignFile), reader, { counter: 'usage', names }, part =>
    mergeLogSummary(summary, part),
  )
  return summary
}

export const NO_EVENTS =
  'has no audit events. It must have the JSON events of kube-apiserver, and can only be compressed with gzip.'

/** Calls `onForeignFile` for a file that has content, but no event. */
async function* partsOf(
  files: readonly string[],
  { open, fail, isCanceled }: LogReader,
  onForeignFile?: (file: string) => void,
): AsyncGenerator<Uint8Array> {
  for (const file of new Set(files)) {
    try {
      let hasEvents: boolean | undefined
      for await (const part of readLogParts(open(file), PART)) {
        if (isCanceled?.()) return
        if (part.length > 0)
          hasEvents ||= Buffer.from(part.buffer, part.byteOffset, part.length).includes('"requestURI')
        yield part
      }
      if (hasEvents === false) onForeignFile?.(file)
    } catch (error) {
      fail(`${file} cannot be read completely: ${describeSystemError(error)}.`)
    }
  }
}

/**
 * Counts the events in log chunks with one worker thread per core. The workers share the `parts` iterator, so each
 * chunk is counted once.
 */
async function countOnAllCores<Counter extends keyof Counters>(
  parts: AsyncIterable<Uint8Array>,
  reader: LogReader,
  workerData: { counter: Counter; names: ReadonlySet<string> },
  add: (counts: ReturnType<Counters[Counter]>) => void,
): Promise<void> {
  const work = async (): Promise<void> => {
    const worker = new Worker(reader.worker, { workerData })
    for await (const part of parts) {
      // Small buffers can share a pool, and are copied. The larger ones own their memory, which is transferred.
      worker.postMessage(part, part.length > Buffer.poolSize ? [part.buffer as ArrayBuffer] : [])
      const [counts] = await once(worker, 'message')
      add(counts)
    }
    await worker.terminate()
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
}
