/**
 * Reads the cache that `whichrule download` fills. Nothing here writes or throws.
 *
 *   downloads/app-template-4.1.1-3f9a…/Chart.yaml      an unpacked chart
 *   downloads/install.yaml-07c2…/resources.yaml        what kustomize builds from a URL
 *   downloads/podinfo-6.7.0-b41e…/deploy/role.yaml     the files of a Git repository that a build can read
 *   incomplete/                                        entries while they are written
 */

import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { isAbsolute, join, resolve, sep } from 'node:path'
import type { DownloadedFile, FindDownload, RemoteSource } from '../../api/download.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { keyOfSource } from '../../workspace/files/downloads.ts'
import { readRegularFile } from '../files/read-file.ts'
import { titleOfSource } from './source.ts'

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

/**
 * Returns the home folder. A container user may have none; the fallback is the root folder, where other users cannot
 * plant files.
 */
function homeFolder(): string {
  try {
    return homedir() || sep
  } catch {
    return sep
  }
}

/**
 * Returns the folder with the cache entries. Its mtime changes whenever an entry is added or replaced. The first
 * download creates it.
 */
export const cacheEntriesFolder = (folder: string): string => resolve(folder, 'downloads')

export const cacheEntryPath = (folder: string, source: RemoteSource): string =>
  join(cacheEntriesFolder(folder), cacheEntryName(source))

/** Returns a name that identifies a source, and has none of its credentials. */
export function cacheEntryName(source: RemoteSource): string {
  const words = titleOfSource(source).match(/[A-Za-z0-9]+(?:\.[A-Za-z0-9]+)*/g) ?? []
  const title = words.join('-').slice(0, 48)
  // The hash must resist collisions, or one repository could poison another repository's cache entry.
  const hash = createHash('sha256').update(keyOfSource(source)).digest('hex').slice(0, 20)
  return `${title || source.type}-${hash}`
}

export type ToUri = (path: string) => string

const withSlashes: ToUri = path => path.replaceAll(sep, '/')

/**
 * Returns a function that looks up a source in the cache, and reads the disk on every call. `toUri` receives an entry's
 * absolute path.
 */
export function openDownloadCache(folder: string = downloadCacheFolder(), toUri: ToUri = withSlashes): FindDownload {
  return source => {
    const entry = cacheEntryPath(folder, source)
    const paths = listEntry(entry)
    if (!isEntryOf(source, paths)) return undefined
    return { uri: toUri(entry), files: paths.map(path => fileOf(entry, path)) }
  }
}

/** Tells whether these files can be a download of the source. A repository has no file that must exist. */
function isEntryOf({ type }: RemoteSource, paths: readonly string[]): boolean {
  if (type === 'git') return paths.length > 0
  return paths.includes(type === 'chart' ? CHART_FILE : RESOURCES_FILE)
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
