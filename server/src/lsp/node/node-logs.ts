import { createReadStream } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { listLogFolder } from '../../node/audit-log/log-folder.ts'
import { openRegularFile } from '../../node/files/read-file.ts'
import type { Environment } from '../files/environment.ts'

/** Reads audit logs; `folder` contains the built worker. */
export const createNodeLogReader = (folder: string): NonNullable<Environment['logs']> => ({
  worker: join(folder, 'audit-log-worker.js'),
  listFolder(uri) {
    const path = fileURLToPath(uri)
    return listLogFolder(path)?.map(name => pathToFileURL(join(path, name)).href)
  },
  open: uri => createReadStream('', { fd: openRegularFile(fileURLToPath(uri)), highWaterMark: 1_000_000 }),
})
