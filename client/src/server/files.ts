import {
  folderOfPath,
  GO_FILES_GLOB,
  GO_VENDOR_INDEX_GLOB,
  INSTALLER_FILES_GLOB,
  isArchive,
  isGoFile,
  isGoVendorIndex,
  isInGoVendorFolder,
  isInstallerFileName,
  isManifestFileName,
  isSkippedFolder,
  isTerraformModuleFile,
  MANIFESTS_GLOB,
  SKIPPED_FOLDERS_GLOB,
} from '../../../server/src/base/file-names.ts'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { findChartFolders, maxBytesForFile } from '../../../server/src/lsp/files/file-kinds.ts'

/**
 * File access on behalf of a server that cannot read the workspace itself, as in a browser. Files are identified by
 * URI.
 */
export interface Files {
  /** Files that may be manifests, and then Go files, scripts and the other files of charts. If there are too many, the server tells the user. */
  list(): Promise<string[]>
  /** null: there is no such file. Rejects if it is too large, which the server logs. */
  read(uri: string): Promise<{ text: string } | { base64: string } | null>
}

/** The editor's file access. */
export interface FileAccess {
  /**
   * Finds up to `most` workspace files, except those that the settings exclude. On a file system without search, it
   * returns nothing or never resolves.
   */
  find(include: string, exclude: string, most?: number): Promise<string[]>
  folders(): string[]
  entries(folder: string): Promise<{ name: string; uri: string; isFolder: boolean }[]>
  bytes(uri: string): Promise<number>
  read(uri: string): Promise<Uint8Array>
}

/**
 * Creates the file provider. It falls back to a directory walk if the search finds nothing within `timeoutMs`
 * milliseconds.
 */
export const createWorkspaceFiles = (access: FileAccess, timeoutMs = 3000): Files => ({
  async list() {
    const searchResults = await search(access, timeoutMs)
    const uris =
      searchResults.length > 0
        ? searchResults
        : await walk(access, access.folders(), uri => isManifestFileName(uri) || isUncounted(uri))
    const { chartUris, chartFileOf } = findChartFolders(uris)
    const chartFolders = [...chartUris].filter(uri => chartFileOf(uri) === uri).map(folderOfPath)
    // A chart's templates can read files of any type, so all of its files are listed.
    return [...new Set([...uris, ...(await walk(access, chartFolders, () => true))])]
  },
  async read(uri) {
    const size = await access.bytes(uri).catch(() => undefined)
    if (size === undefined) return null
    if (size > maxBytesForFile(uri)) throw new Error(`it is larger than ${maxBytesForFile(uri) / 1_000_000} MB`)
    const bytes = await access.read(uri).catch(() => undefined)
    if (!bytes) return null
    return isArchive(uri)
      ? { base64: btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join('')) }
      : { text: new TextDecoder().decode(bytes) }
  },
})

/** Go files and scripts do not count toward the manifest limit, because the server keeps few of them. */
const isUncounted = (uri: string): boolean => isGoFile(uri) || isInstallerFileName(uri)

/** Searches separately for the manifests, and for the files that do not count toward their limit. */
async function search(access: FileAccess, timeoutMs: number): Promise<string[]> {
  const searches = [
    searchManifests(access),
    access.find(GO_FILES_GLOB, '**/{node_modules,vendor}/**'),
    access.find(INSTALLER_FILES_GLOB, SKIPPED_FOLDERS_GLOB),
  ]
  const [manifests = [], goFiles = [], installerFiles = []] = await Promise.all(
    searches.map(searching => Promise.race([searching.catch(() => []), nothingAfter(timeoutMs)])),
  )
  const indexUris = manifests.filter(isGoVendorIndex)
  const ownInstallerFiles = installerFiles.filter(
    uri => isInstallerFileName(uri) && !isInGoVendorFolder(uri, indexUris),
  )
  return manifests.length > 0 || ownInstallerFiles.some(isTerraformModuleFile)
    ? [...manifests, ...goFiles, ...ownInstallerFiles]
    : []
}

/** Lists the manifests, and then the modules.txt of each Go vendor folder. A glob cannot exclude a folder by its content. */
async function searchManifests(access: FileAccess): Promise<string[]> {
  const most = INPUT_LIMITS.workspaceFiles + 1
  const indexUris = (await access.find(GO_VENDOR_INDEX_GLOB, SKIPPED_FOLDERS_GLOB)).filter(isGoVendorIndex)
  // Vendored files must not count for the limit.
  const uris = await access.find(MANIFESTS_GLOB, SKIPPED_FOLDERS_GLOB, indexUris.length > 0 ? undefined : most)
  return [...uris.filter(uri => !isInGoVendorFolder(uri, indexUris)).slice(0, most), ...indexUris]
}

const nothingAfter = (milliseconds: number): Promise<string[]> =>
  new Promise(resolve => setTimeout(resolve, milliseconds, []))

/** Reads folder by folder, because file systems of extensions usually have no search. */
async function walk(access: FileAccess, folders: string[], isWanted: (uri: string) => boolean): Promise<string[]> {
  const uris: string[] = []
  const uncountedUris: string[] = []
  for (const folder of folders) {
    const entries = await access.entries(folder).catch(() => [])
    // In a Go vendor folder, only the index is listed, unless the folder is a workspace root.
    const vendorIndex = entries.find(({ uri, isFolder }) => !isFolder && isGoVendorIndex(uri))
    if (vendorIndex && !access.folders().includes(folder)) {
      uncountedUris.push(vendorIndex.uri)
      continue
    }
    for (const { name, uri, isFolder } of entries) {
      if (!isFolder && isWanted(uri)) (isUncounted(uri) ? uncountedUris : uris).push(uri)
      if (isFolder && !isSkippedFolder(name)) folders.push(uri)
    }
    if (uris.length > INPUT_LIMITS.workspaceFiles) break
  }
  return [...uris, ...uncountedUris]
}
