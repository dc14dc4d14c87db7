import { type Dirent, existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { INPUT_LIMITS } from '../base/limits.ts'
import { decodeText } from '../node/files/decode.ts'
import { isManifest, readFile } from '../node/files/read-file.ts'
import type { FileSource } from './file-source.ts'

/** Hidden folders, and those of tools, do not contain the user's manifests. */
const isSkipped = (name: string): boolean => name.startsWith('.') || name === 'node_modules'

interface Folder {
  path: string
  /** As the client writes it, without a slash at its end. */
  uri: string
}

/**
 * Encodes names like VS Code, which opens files by exactly these URIs: the only marks that stay are "-", ".", "_" and
 * "~".
 */
const inUri = (name: string): string =>
  encodeURIComponent(name).replaceAll(/[!'()*]/g, mark => `%${mark.charCodeAt(0).toString(16).toUpperCase()}`)

/** The files of this machine. Folders with other URI schemes are ignored. */
export const nodeFiles: FileSource = {
  async list(folders) {
    const found: string[] = []
    const waiting = folders.flatMap((uri): Folder[] => {
      const path = pathOf(uri)
      return path === undefined ? [] : [{ path, uri: uri.replace(/\/$/, '') }]
    })
    for (
      let folder = waiting.shift();
      folder !== undefined && found.length <= INPUT_LIMITS.workspaceFiles;
      folder = waiting.shift()
    ) {
      for (const entry of await entriesOf(folder.path)) {
        const uri = `${folder.uri}/${inUri(entry.name)}`
        if (entry.isDirectory()) {
          if (!isSkipped(entry.name)) waiting.push({ path: join(folder.path, entry.name), uri })
        } else if (isManifest(entry.name)) found.push(uri)
      }
    }
    return found
  },
  async read(uri) {
    const path = pathOf(uri)
    if (path === undefined) return undefined
    return existsSync(path) ? decodeText(readFile(path, INPUT_LIMITS.foundFileBytes)).text : undefined
  },
}

function pathOf(uri: string): string | undefined {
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
