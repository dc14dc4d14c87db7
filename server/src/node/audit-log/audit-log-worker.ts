import { parentPort, workerData } from 'node:worker_threads'
import { countEvents } from './count-events.ts'

/** The worker thread: counts the events in each log chunk that it receives. */
parentPort?.on('message', (part: Uint8Array) => parentPort?.postMessage(countEvents(part, workerData)))
