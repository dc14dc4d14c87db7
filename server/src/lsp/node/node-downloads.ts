import { statSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { capitalize } from '../../base/wording.ts'
import { cacheEntriesFolder, cacheEntryName, openDownloadCache } from '../../node/download/cache.ts'
import { downloadRemoteSources } from '../../node/download/download.ts'
import { summarizeFailureReason } from '../../node/download/failure-cause.ts'
import { describeDownload, listNeededFailures } from '../../node/download/report.ts'
import { formatRemoteSource, hostOfSource, titleOfSource } from '../../node/download/source.ts'
import { isPathWithin } from '../../node/files/boundary.ts'
import { normalizeUri } from '../connection/uri-spelling.ts'
import type { Downloads } from '../files/environment.ts'
import { pathOfFileUri } from './node-files.ts'

const toUri = (path: string): string => normalizeUri(pathToFileURL(path).href)

/** The cache in a folder of this machine. */
export function createNodeDownloads(folder: string): Downloads {
  const entries = cacheEntriesFolder(folder)
  return {
    uri: toUri(entries),
    contains(uri) {
      const path = pathOfFileUri(uri)
      return path !== undefined && isPathWithin(entries, path)
    },
    readStamp: () => readFolderStamp(entries),
    open: () => openDownloadCache(folder, toUri),
    describe: source => ({
      id: cacheEntryName(source),
      title: titleOfSource(source),
      address: formatRemoteSource(source),
      host: hostOfSource(source),
    }),
    async downloadAll({ findMissing, signal, onProgress }) {
      const result = await downloadRemoteSources({
        folder,
        toUri,
        findMissing,
        signal,
        onProgress: ({ finished, total }) => onProgress(`${finished} of ${total}`),
      })
      const { details, counts } = describeDownload(result)
      return {
        details,
        summary: `${capitalize(counts)}.`,
        downloaded: result.downloaded.map(formatRemoteSource),
        failures: listNeededFailures(result).map(({ source, reason }) => ({
          address: formatRemoteSource(source),
          reason,
          cause: summarizeFailureReason(reason),
        })),
      }
    },
  }
}

/**
 * Returns a text that changes with the folder's entries. Some file systems only keep the time in seconds, but a new
 * entry also changes the number of links or the size.
 */
function readFolderStamp(folder: string): string {
  try {
    const { mtimeMs, nlink, size } = statSync(folder)
    return `${mtimeMs} ${nlink} ${size}`
  } catch {
    return 'no folder'
  }
}
