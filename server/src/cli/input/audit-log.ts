import { fstatSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { listLogFolder } from '../../node/audit-log/log-folder.ts'
import type { LogReader } from '../../node/audit-log/read-log.ts'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { openRegularFile } from '../../node/files/read-file.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { emptyPipeError, streamOfDescriptor } from './text-file.ts'

/** Reads the files of --log, and shows the progress. */
export async function readAuditLogs<T>(read: (reader: LogReader) => Promise<T>, terminal: Terminal): Promise<T> {
  const emptyFiles: string[] = []
  const log = await read({
    worker: terminal.logWorker,
    listFolder: name => listFilesOfLogFolder(name, terminal),
    open: file => streamWithProgress(file, terminal, () => emptyFiles.push(file)),
    fail: terminal.fail,
  })
  terminal.progress('')
  const emptyPipe = emptyFiles.find(file => parseFileDescriptor(file) !== undefined)
  if (emptyPipe !== undefined) throw emptyPipeError(emptyPipe)
  return log
}

/** Returns undefined if the value of --log or --requests is not a folder. */
export const listFilesOfLogFolder = (word: string, { cwd }: Terminal): string[] | undefined =>
  parseFileDescriptor(word) === undefined
    ? listLogFolder(resolve(cwd, word))?.map(name => withForwardSlashes(join(word, name)))
    : undefined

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
