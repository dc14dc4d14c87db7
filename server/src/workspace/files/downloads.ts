/**
 * Gives access to the files fetched by `whichrule download`. They are not in a snapshot's file list, so they are never
 * checked or edited. They only become part of targets that reference their source.
 */

import type { FindDownload, RemoteSource } from '../../api/download.ts'
import { CHART_FILE, chartFoldersAround } from '../../base/file-names.ts'
import { memoizeByObject, once } from '../../base/memoize.ts'
import type { DownloadOrigin } from '../../helm/model/types.ts'
import { encodeUriSegment, folderPath, listFolders, resolvePath } from './paths.ts'
import { fileOfText, type SourceFile } from './source-file.ts'

export interface Downloads {
  /** The path of the folder with the files of a source; undefined if it was not downloaded. */
  folderOf(source: RemoteSource | undefined): string | undefined
  /** Only finds files of sources that were already passed to `folderOf`. */
  fileAt(path: string): SourceFile | undefined
  /**
   * Lists files recursively. Returns undefined unless the folder is the root of a download, or is inside a downloaded
   * repository.
   */
  filesIn(folder: string): readonly SourceFile[] | undefined
  /** The files and folders directly in a folder of a downloaded repository. */
  list(folder: string): readonly string[] | undefined
  /** Whether a file of a downloaded repository belongs to a chart. */
  isOfChart(path: string): boolean
  /** The size of the files that were needed so far. */
  bytesRead(): number
}

const findNothing: FindDownload = () => undefined

/**
 * Returns the downloads for a lookup function. Snapshots with the same function share the files and their parse
 * results.
 */
export const getDownloads = (findDownload: FindDownload = findNothing): Downloads => openDownloads(findDownload)

/** Returns the cache key of a remote source. */
export function keyOfSource(source: RemoteSource): string {
  if (source.type === 'chart') return JSON.stringify([source.repository, source.name, source.version])
  return JSON.stringify(source.type === 'git' ? [source.url, source.revision] : [source.url])
}

/**
 * Creates a lazy view of the download cache. A source is indexed on first use, and each file is read on first access.
 */
const openDownloads = memoizeByObject((findDownload: FindDownload): Downloads => {
  const foldersBySource = new Map<string, string | undefined>()
  const filesByFolder = new Map<string, readonly SourceFile[]>()
  const filesByPath = new Map<string, SourceFile>()
  const childrenByFolder = new Map<string, readonly string[]>()
  let bytesRead = 0
  const isOfChart = (path: string) =>
    filesByPath.get(path)?.download?.source.type === 'git' &&
    chartFoldersAround(path).some(folder => filesByPath.has(`${folder}/${CHART_FILE}`))
  const listFilesBelow = (folder: string): SourceFile[] =>
    (childrenByFolder.get(folder) ?? []).flatMap(path => filesByPath.get(path) ?? listFilesBelow(path))

  function open(source: RemoteSource): string | undefined {
    const download = findDownload(source)
    if (!download) return undefined
    const folder = folderPath(download.uri)
    const files = download.files.map(({ path, read }) => {
      const content = once(() => {
        const bytes = read()
        bytesRead += bytes.length
        return bytes
      })
      return downloadedFile(uriBelow(download.uri, path), content, { folder, source }, isOfChart)
    })
    filesByFolder.set(folder, files)
    for (const file of files) filesByPath.set(file.path, file)
    if (source.type === 'git')
      for (const [path, children] of listFolders(files.map(file => file.path)))
        if (`${path}/`.startsWith(`${folder}/`)) childrenByFolder.set(path, children)
    return folder
  }

  return {
    folderOf(source) {
      if (!source) return undefined
      const key = keyOfSource(source)
      if (!foldersBySource.has(key) && findDownload !== findNothing) foldersBySource.set(key, open(source))
      return foldersBySource.get(key)
    },
    fileAt: path => filesByPath.get(path),
    filesIn: folder => filesByFolder.get(folder) ?? (childrenByFolder.has(folder) ? listFilesBelow(folder) : undefined),
    list: folder => childrenByFolder.get(folder),
    isOfChart,
    bytesRead: () => bytesRead,
  }
})

/**
 * Appends a path to a folder URI. Only real URLs are percent-encoded, because the command line uses plain paths as
 * URIs.
 */
function uriBelow(folder: string, path: string): string {
  const isUrl = /^[a-z][\w+.-]+:/i.test(folder)
  return `${folder.replace(/\/$/, '')}/${isUrl ? path.split('/').map(encodeUriSegment).join('/') : path}`
}

/**
 * Creates a downloaded file that is read lazily. Chart files expose no objects, because they must be rendered first.
 */
function downloadedFile(
  uri: string,
  content: () => Uint8Array,
  download: DownloadOrigin,
  isOfChart: (path: string) => boolean,
): SourceFile {
  const file = once(() => fileOfText({ uri, text: uri.endsWith('.tgz') ? '' : new TextDecoder().decode(content()) }))
  return {
    uri,
    path: resolvePath(uri),
    download,
    text: () => file().text(),
    get bytes() {
      return content()
    },
    stream: () => file().stream(),
    documents: () => file().documents(),
    objects: () => (download.source.type === 'chart' || isOfChart(resolvePath(uri)) ? [] : file().objects()),
  }
}
