/**
 * Reads the cache that `whichrule download` fills. Nothing here writes or throws.
 *
 *   downloads/app-template-4.1.1-3f9a…/Chart.yaml      an unpacked chart
 *   downloads/install.yaml-07c2…/resources.yaml        what kustomize builds from a URL
 *   incomplete/                                        entries while they are written
 */

import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join, resolve, sep } from 'node:path'
import type { DownloadedFile, FindDownload, RemoteSource } from '../../api/download.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { keyOfSource } from '../../workspace/downloads.ts'
import { readRegularFile } from '../files/read-file.ts'

export const CHART_FILE = 'Chart.yaml'
export const RESOURCES_FILE = 'resources.yaml'

type Environment = Readonly<Record<string, string | undefined>>

/** WHICHRULE_CACHE, otherwise "whichrule" in the system's folder for caches. */
export const downloadCacheFolder = (env: Environment = process.env): string =>
  resolve(env.WHICHRULE_CACHE || join(systemCacheFolder(env), 'whichrule'))

function systemCacheFolder({ LOCALAPPDATA, XDG_CACHE_HOME = '', HOME }: Environment): string {
  if (process.platform === 'win32') return LOCALAPPDATA || join(homeFolder(), 'AppData', 'Local')
  if (isAbsolute(XDG_CACHE_HOME)) return XDG_CACHE_HOME
  return join(HOME || homeFolder(), process.platform === 'darwin' ? 'Library/Caches' : '.cache')
}

/** In a container, a user can lack a home. The root is then used, because others cannot write there. */
function homeFolder(): string {
  try {
    return homedir() || sep
  } catch {
    return sep
  }
}

/** Its time of modification changes whenever an entry is added or replaced. It does not exist before the first one. */
export const cacheEntriesFolder = (folder: string): string => resolve(folder, 'downloads')

export function cacheEntryPath(folder: string, source: RemoteSource): string {
  const words = titleOf(source).match(/[A-Za-z0-9]+(?:\.[A-Za-z0-9]+)*/g) ?? []
  const title = words.join('-').slice(0, 48)
  // A repository must not be able to choose a source with the same hash as the source of another repository.
  const hash = createHash('sha256').update(keyOfSource(source)).digest('hex').slice(0, 20)
  return join(cacheEntriesFolder(folder), `${title || source.type}-${hash}`)
}

/** The user and the parameters of a URL are left out, because they can have a token. */
function titleOf(source: RemoteSource): string {
  if (source.type === 'chart') return `${source.name} ${source.version.replace(/^(sha256:.{8}).*/, '$1')}`
  const [withoutParameters = ''] = source.url.split(/[?#]/)
  return withoutParameters.split(/[/@]/).findLast(segment => segment !== '') ?? ''
}

export type ToUri = (path: string) => string

const withSlashes: ToUri = path => path.replaceAll(sep, '/')

/** Each call of the result looks at the disk again. `toUri` gets the absolute path of an entry. */
export function openDownloadCache(folder: string = downloadCacheFolder(), toUri: ToUri = withSlashes): FindDownload {
  return source => {
    const entry = cacheEntryPath(folder, source)
    const paths = listEntry(entry)
    if (!paths.includes(source.type === 'chart' ? CHART_FILE : RESOURCES_FILE)) return undefined
    return { uri: toUri(entry), files: paths.map(path => fileOf(entry, path)) }
  }
}

function listEntry(entry: string): string[] {
  try {
    return listFiles(entry, '').sort()
  } catch {
    return []
  }
}

/** Links are left out. A download never creates one. */
function listFiles(entry: string, prefix: string): string[] {
  return readdirSync(join(entry, prefix), { withFileTypes: true }).flatMap(child => {
    if (child.isDirectory()) return listFiles(entry, `${prefix}${child.name}/`)
    return child.isFile() ? [prefix + child.name] : []
  })
}

function fileOf(entry: string, path: string): DownloadedFile {
  return {
    path,
    read() {
      try {
        return readRegularFile(join(entry, path), INPUT_LIMITS.download.bytes)
      } catch {
        // The entry was deleted or replaced after it was listed.
        return new Uint8Array()
      }
    },
  }
}
