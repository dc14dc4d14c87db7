import { parentPort, workerData } from 'node:worker_threads'
import { countEvents } from './count-events.ts'

/** Counts the events of each part of a log that it gets. */
parentPort?.on('message', (lines: Uint8Array) => parentPort?.postMessage(countEvents(lines, workerData)))
