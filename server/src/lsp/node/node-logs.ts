import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { openRegularFile } from '../../node/files/read-file.ts'
import type { Environment } from '../files/environment.ts'

/** Reads audit logs; `folder` contains the built worker. */
export const createNodeLogReader = (folder: string): NonNullable<Environment['logs']> => ({
  worker: join(folder, 'audit-log-worker.js'),
  open: uri => createReadStream('', { fd: openRegularFile(fileURLToPath(uri)), highWaterMark: 1_000_000 }),
})
