import { INPUT_LIMITS } from '../../server/src/base/limits.ts'

/** What the server asks about files that it cannot read itself. Files are named by URI. */
export interface Files {
  /** Files that may be manifests. If there are more than the limit, the server tells the user. */
  list(): Promise<string[]>
  /** undefined: there is no such file. Rejects if it is too large for a manifest, which the server logs. */
  read(uri: string): Promise<string | undefined>
}

/** The editor's file access. */
export interface FileAccess {
  /**
   * Up to this many files of the workspace, without those that the settings exclude. Without search: none, or no
   * answer.
   */
  find(include: string, exclude: string, most: number): Promise<string[]>
  folders(): string[]
  entries(folder: string): Promise<{ name: string; uri: string; isFolder: boolean }[]>
  bytes(uri: string): Promise<number>
  read(uri: string): Promise<string>
}

const MANIFEST = /\.(?:yaml|yml|json)$|^Kustomization$/i

/** `patience`: how long the search can take, in milliseconds. */
export const openFiles = (access: FileAccess, patience = 3000): Files => ({
  async list() {
    const searching = access
      .find('**/{*.yaml,*.yml,*.json,Kustomization}', '**/node_modules/**', INPUT_LIMITS.workspaceFiles + 1)
      .catch(() => [])
    const found = await Promise.race([searching, nothingAfter(patience)])
    return found.length > 0 ? found : await walk(access)
  },
  async read(uri) {
    const bytes = await access.bytes(uri).catch(() => undefined)
    if (bytes === undefined) return undefined
    if (bytes > INPUT_LIMITS.foundFileBytes)
      throw new Error(`it is larger than ${INPUT_LIMITS.foundFileBytes / 1_000_000} MB`)
    return access.read(uri).catch(() => undefined)
  },
})

const nothingAfter = (milliseconds: number): Promise<string[]> =>
  new Promise(resolve => setTimeout(resolve, milliseconds, []))

/**
 * Reads folder by folder, because file systems of extensions usually have no search. Hidden folders contain tools, not
 * manifests.
 */
async function walk(access: FileAccess): Promise<string[]> {
  const found: string[] = []
  const folders = access.folders()
  for (const folder of folders) {
    for (const { name, uri, isFolder } of await access.entries(folder).catch(() => [])) {
      if (!isFolder && MANIFEST.test(name)) found.push(uri)
      if (isFolder && !name.startsWith('.') && name !== 'node_modules') folders.push(uri)
    }
    if (found.length > INPUT_LIMITS.workspaceFiles) break
  }
  return found
}
