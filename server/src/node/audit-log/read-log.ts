/**
 * Streams audit logs, for their volume per policy rule or for the permissions that they use. Worker threads group the events by the attributes that a
 * policy can match (`count-events.ts`), so the policy is evaluated only once per group.
 */

import { once } from 'node:events'
import { availableParallelism } from 'node:os'
import { Worker } from 'node:worker_threads'
import type { LogCoverage } from '../../api/coverage.ts'
import type { AcceptedPolicy } from '../../features/query/coverage.ts'
import { isUnclosedList } from '../../request/document/envelope.ts'
import { mergeExportFacts } from '../../request/document/log-services.ts'
import {
  addLogFile,
  createLogSummary,
  type LogSpan,
  type LogSummary,
  mergeLogSummary,
} from '../../request/document/log-summary.ts'
import { describeSystemError } from '../files/read-file.ts'
import type { Counters } from './audit-log-worker.ts'
import { readLogParts } from './log-parts.ts'
import { createPartFacts, type PartFacts } from './read-part.ts'
import { createLogTally } from './tally.ts'

/** Bytes that a worker gets at once. */
const PART = 4_000_000

export interface LogReader {
  /** The built audit-log-worker.ts. */
  worker: string | URL
  /** The files in a folder and its subfolders. Returns undefined for anything else, and throws if it cannot be listed. */
  listFolder(name: string): string[] | undefined
  /** The content of a file. It can be compressed. */
  open(file: string): AsyncIterable<Uint8Array>
  /** Gets a sentence about each file that cannot be read to its end. */
  fail(problem: string): void
  isCanceled?(): boolean
}

/** A file, with what its parts have shown so far. */
interface LogFile extends LogSpan, PartFacts {
  name: string
  /** The user has only named its folder, which can also have the logs of other programs. */
  isInFolder: boolean
}

/** Sums up logs by the rules of a policy. `paths` are files or folders. */
export async function computeLogCoverage(
  policy: AcceptedPolicy,
  paths: readonly string[],
  reader: LogReader,
): Promise<LogCoverage> {
  const tally = createLogTally(policy)
  const files = listLogFiles(paths, reader)
  await countOnAllCores(files, reader, { counter: 'coverage', names: new Set(tally.names) }, tally.add)
  return { ...tally.result(), ...(files.some(({ isFromGke }) => isFromGke) && { areSizesUnknown: true }) }
}

/** Counts the requests of logs by what roles can distinguish. `names` are the resourceNames in the files. */
export async function summarizeLogs(
  paths: readonly string[],
  names: ReadonlySet<string>,
  reader: LogReader,
): Promise<LogSummary> {
  const summary = createLogSummary()
  const files = listLogFiles(paths, reader)
  await countOnAllCores(files, reader, { counter: 'usage', names }, (part, file) => {
    mergeLogSummary(summary, part)
    file.first = Math.min(file.first, part.first)
    file.last = Math.max(file.last, part.last)
  })
  for (const file of files) {
    addLogFile(summary, file, file)
    // Such a file may be a log in another format, whose events show that a permission is needed.
    if (!file.hasEvents && isUnexplained(file, file)) reader.fail(`${file.name} ${NO_EVENTS}`)
  }
  return summary
}

export const NO_EVENTS =
  'has no audit events. It must have them as JSON, from kube-apiserver or a log service, and can only be compressed with gzip.'

const isUnexplained = ({ hasUnknownFormat, hasOtherText }: PartFacts, { isInFolder }: LogFile): boolean =>
  hasUnknownFormat || (hasOtherText && !isInFolder)

function listLogFiles(paths: readonly string[], { listFolder, fail }: LogReader): LogFile[] {
  const files = new Map<string, LogFile>()
  for (const path of paths) {
    try {
      const namesInFolder = listFolder(path)
      for (const name of namesInFolder ?? [path])
        files.set(name, {
          name,
          isInFolder: namesInFolder !== undefined,
          first: Infinity,
          last: -Infinity,
          ...createPartFacts(),
        })
    } catch (error) {
      fail(`${path} cannot be read completely: ${describeSystemError(error)}.`)
    }
  }
  return [...files.values()]
}

/** The bytes at each end of a file that show whether it is a list. */
const EDGE = 100

async function* partsOf(
  files: readonly LogFile[],
  { open, fail, isCanceled }: LogReader,
): AsyncGenerator<{ file: LogFile; part: Uint8Array }> {
  for (const file of files) {
    try {
      let [start, end] = ['', '']
      for await (const part of readLogParts(open(file.name), PART)) {
        if (isCanceled?.()) return
        start ||= Buffer.from(part.subarray(0, EDGE)).toString()
        end = Buffer.from(part.subarray(-EDGE)).toString().trim() || end
        yield { file, part }
      }
      file.isPartialExport ||= isUnclosedList(start, end)
    } catch (error) {
      fail(`${file.name} cannot be read completely: ${describeSystemError(error)}.`)
    }
  }
}

function addPartFacts(file: LogFile, facts: PartFacts): void {
  mergeExportFacts(file, facts)
  file.hasEvents ||= facts.hasEvents
  file.hasUnknownFormat ||= facts.hasUnknownFormat
  file.hasOtherText ||= facts.hasOtherText
}

/**
 * Counts the events in log chunks with one worker thread per core. The workers share the `parts` iterator, so each
 * chunk is counted once.
 */
async function countOnAllCores<Counter extends keyof Counters>(
  files: readonly LogFile[],
  reader: LogReader,
  workerData: { counter: Counter; names: ReadonlySet<string> },
  add: (counts: ReturnType<Counters[Counter]>, file: LogFile) => void,
): Promise<void> {
  const parts = partsOf(files, reader)
  const work = async (): Promise<void> => {
    const worker = new Worker(reader.worker, { workerData })
    for await (const { file, part } of parts) {
      // Small buffers can share a pool, and are copied. The larger ones own their memory, which is transferred.
      worker.postMessage(part, part.length > Buffer.poolSize ? [part.buffer as ArrayBuffer] : [])
      const [{ counts, facts }] = await once(worker, 'message')
      addPartFacts(file, facts)
      if (facts.hasEvents || isUnexplained(facts, file)) add(counts, file)
    }
    await worker.terminate()
  }
  await Promise.all(Array.from({ length: availableParallelism() }, work))
}
