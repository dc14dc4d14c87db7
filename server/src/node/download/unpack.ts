/** Unpacks and validates an untrusted chart archive in memory. */
import { gunzipSync } from 'node:zlib'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { ArchivePathError, readArchiveFiles } from '../../helm/load/archive.ts'
import { CHART_FILE } from './cache.ts'
import type { EntryFiles } from './store.ts'
import { isSafeSegment } from './validate.ts'

const { bytes: MAX_BYTES, files: MAX_FILES } = INPUT_LIMITS.download

export function unpackChart(archive: Uint8Array): EntryFiles {
  const files = readFiles(archive)
  if (files.size > MAX_FILES) throw new Error(`The archive has more than ${MAX_FILES} files.`)
  const unsafePath = files.keys().find(path => !path.split('/').every(isSafeSegment))
  if (unsafePath !== undefined) throw new Error(`The archive has a file with the invalid path ${unsafePath}.`)
  if (!files.has(CHART_FILE)) throw new Error(`The archive has no ${CHART_FILE}.`)
  return files
}

/** Unlike the engine's library, zlib verifies the checksum, and so notices every truncated archive. */
function readFiles(archive: Uint8Array): Map<string, Uint8Array> {
  try {
    return readArchiveFiles(gunzipSync(archive, { maxOutputLength: MAX_BYTES }))
  } catch (error) {
    if (error instanceof ArchivePathError) throw error
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw new Error(isTooLarge ? `The chart is larger than ${MAX_BYTES / 1_000_000} MB.` : 'The archive is damaged.')
  }
}
