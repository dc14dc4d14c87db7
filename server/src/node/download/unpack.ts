/** The files of a chart's archive, which comes from a server that no one has to trust. */
import { gunzipSync } from 'node:zlib'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { untar } from '../../helm/archive.ts'
import { CHART_FILE } from './cache.ts'
import type { EntryFiles } from './store.ts'
import { isSafeSegment } from './validate.ts'

const { bytes: MAX_BYTES, files: MAX_FILES } = INPUT_LIMITS.download

export function unpackChart(archive: Uint8Array): EntryFiles {
  const members = readMembers(archive)
  if (members.length > MAX_FILES) throw new Error(`The archive has more than ${MAX_FILES} files.`)
  const files = new Map(members.flatMap(([name, content]) => pathsInChart(name).map(path => [path, content] as const)))
  if (!files.has(CHART_FILE)) throw new Error(`The archive has no ${CHART_FILE}.`)
  return files
}

/** Unlike the engine's library, zlib verifies the checksum, and so notices every truncated archive. */
function readMembers(archive: Uint8Array): [name: string, content: Uint8Array][] {
  try {
    return [...untar(gunzipSync(archive, { maxOutputLength: MAX_BYTES }))]
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
    throw new Error(isTooLarge ? `The chart is larger than ${MAX_BYTES / 1_000_000} MB.` : 'The archive is damaged.')
  }
}

/** The path below the top folder, which has the chart's name. A file next to that folder has none. */
function pathsInChart(name: string): string[] {
  // Like Helm, this also accepts the separator of Windows.
  const [, ...segments] = name.split(/[/\\]/).filter(segment => segment !== '.')
  if (!segments.every(isSafeSegment)) throw new Error(`The archive has a file with the invalid path ${name}.`)
  return segments.length === 0 ? [] : [segments.join('/')]
}
