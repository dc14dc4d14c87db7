import { type Dirent, existsSync, statSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findOtherToolByFileName, isGoFile, isManifestFileName } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { decodeText } from '../../node/files/decode.ts'
import { readRegularFile } from '../../node/files/read-file.ts'
import { encodeUriSegment, isArchive, isChartYaml, isSkippedFolder, maxBytesForFile } from '../files/file-kinds.ts'
import type { FileSource } from '../files/file-source.ts'

interface Folder {
  path: string
  /** As the client writes it, without a slash at its end. */
  uri: string
  isInChart?: boolean
}

/** The files of this machine. Folders with other URI schemes are ignored. */
export const nodeFiles: FileSource = {
  async list(folders) {
    const manifests: string[] = []
    const others: string[] = []
    // One file of each other tool is enough to say that its files are not read.
    const samples = new Map<string | undefined, string>()
    const waiting = folders.flatMap((uri): Folder[] => {
      const path = pathOfFileUri(uri)
      return path === undefined ? [] : [{ path, uri: uri.replace(/\/$/, '') }]
    })
    for (const folder of waiting) {
      if (manifests.length > INPUT_LIMITS.workspaceFiles) break
      const entries = await entriesOf(folder.path)
      const isInChart = folder.isInChart || entries.some(({ name }) => isChartYaml(`/${name}`))
      for (const entry of entries) {
        const uri = `${folder.uri}/${encodeUriSegment(entry.name)}`
        if (entry.isDirectory()) {
          if (!isSkippedFolder(entry.name)) waiting.push({ path: join(folder.path, entry.name), uri, isInChart })
        } else if (isManifestFileName(uri)) manifests.push(uri)
        else if (isInChart || isGoFile(uri)) others.push(uri)
        else if (findOtherToolByFileName(uri)) samples.set(findOtherToolByFileName(uri), uri)
      }
    }
    return [...manifests, ...others, ...samples.values()]
  },
  async read(uri) {
    const path = pathOfFileUri(uri)
    // A watcher also reports folders.
    if (path === undefined || !existsSync(path) || statSync(path).isDirectory()) return undefined
    const bytes = readRegularFile(path, maxBytesForFile(uri))
    return isArchive(uri) ? bytes : decodeText(bytes).text
  },
}

export function pathOfFileUri(uri: string): string | undefined {
  try {
    return uri.startsWith('file:') ? fileURLToPath(uri) : undefined
  } catch {
    return undefined
  }
}

/** Links to folders are not followed, because they can lead to a loop. */
async function entriesOf(folder: string): Promise<Dirent[]> {
  try {
    const entries = await readdir(folder, { withFileTypes: true })
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1))
  } catch {
    return []
  }
}
