import { fstatSync } from 'node:fs'
import { resolve } from 'node:path'
import type { LogReader } from '../../node/audit-log/read-log.ts'
import { openRegularFile } from '../../node/files/read-file.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { emptyPipeError, streamOfDescriptor } from './text-file.ts'

/** Reads the files of --log, and shows the progress. */
export async function readAuditLogs<T>(read: (reader: LogReader) => Promise<T>, terminal: Terminal): Promise<T> {
  const emptyFiles: string[] = []
  const log = await read({
    worker: terminal.logWorker,
    open: file => streamWithProgress(file, terminal, () => emptyFiles.push(file)),
    fail: terminal.fail,
  })
  terminal.progress('')
  const emptyPipe = emptyFiles.find(file => parseFileDescriptor(file) !== undefined)
  if (emptyPipe !== undefined) throw emptyPipeError(emptyPipe)
  return log
}

/** Streams a file or pipe, and shows how much has been read. Calls `onEmpty` if it had no data. */
export async function* streamWithProgress(
  file: string,
  terminal: Terminal,
  onEmpty?: () => void,
): AsyncGenerator<Uint8Array> {
  const descriptor = parseFileDescriptor(file) ?? openRegularFile(resolve(terminal.cwd, file))
  const { size } = fstatSync(descriptor)
  let read = 0
  for await (const chunk of streamOfDescriptor(descriptor, terminal.stdin) as AsyncIterable<Uint8Array>) {
    read += chunk.length
    const share = size > 0 ? `${Math.floor((100 * read) / size)}%` : `${Math.floor(read / 1_000_000)} MB`
    terminal.progress(`Reading ${file}`, share)
    yield chunk
  }
  if (read === 0) onEmpty?.()
}
