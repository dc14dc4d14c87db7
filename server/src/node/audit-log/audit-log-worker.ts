import { parentPort, workerData } from 'node:worker_threads'
import { countEvents } from './count-events.ts'
import { createPartFacts } from './read-part.ts'
import { summarizeLogPart } from './summarize-part.ts'

const COUNTERS = { coverage: countEvents, usage: summarizeLogPart }

export type Counters = typeof COUNTERS

/** The worker thread: counts the events in each log chunk that it receives. */
const { counter, names }: { counter: keyof Counters; names: ReadonlySet<string> } = workerData
parentPort?.on('message', (part: Uint8Array) => {
  const facts = createPartFacts()
  parentPort?.postMessage({ counts: COUNTERS[counter](part, names, facts), facts })
})
