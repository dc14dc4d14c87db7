import assert from 'node:assert/strict'
import type { FileSource } from '../../server/src/lsp/files/file-source.ts'
import { createNodeEnvironment } from '../../server/src/lsp/node/node-host.ts'

/** The environment of a server in Node, with a record of each file that it reads and each listing of its folders. */
export function createRecordingHost() {
  const host = createNodeEnvironment(undefined)
  const { files } = host
  assert.ok(files)
  const readUris: string[] = []
  const listings: (readonly string[])[] = []
  /** Reading these files fails, as if another program had locked them. */
  const lockedUris = new Set<string>()
  const recordingFiles: FileSource = {
    ...files,
    list(folders) {
      listings.push(folders)
      return files.list(folders)
    },
    read(uri) {
      readUris.push(uri)
      return lockedUris.has(uri) ? Promise.reject(new Error('EBUSY: resource busy or locked')) : files.read(uri)
    },
  }
  return { host: { ...host, files: recordingFiles }, readUris, listings, lockedUris }
}
