import {
  Disposable,
  EventEmitter,
  type ExtensionContext,
  type FileChangeEvent,
  FileSystemError,
  type FileSystemProvider,
  FileType,
  type TextDocument,
  Uri,
  workspace,
} from 'vscode'
import { WALKTHROUGH_SCHEME } from '../../../server/src/lsp/files/shared-uris.ts'
import type { FileContent } from '../../../server/src/lsp/protocol.ts'
import { PATHS } from './example.ts'

/** Copies of examples that can be edited and saved. They are in memory, so the walkthrough needs no folder, and leaves nothing. */
export interface WalkthroughFiles {
  /** Loads all files for the server, and returns this one. */
  open(path: string): Promise<TextDocument>
  /** By URI, the texts as they are shipped, which take the place of a commit. Empty until the walkthrough is used. */
  readOriginals(): Promise<[string, FileContent][]>
}

const toUri = (path: string): Uri => Uri.from({ scheme: WALKTHROUGH_SCHEME, path: `/${path}` })

export const isOfWalkthrough = ({ uri }: TextDocument): boolean => uri.scheme === WALKTHROUGH_SCHEME

/** Serves the bundled examples as editable virtual files for the walkthrough. */
export function provideWalkthroughFiles(context: ExtensionContext): WalkthroughFiles {
  const readOriginal = async (path: string) =>
    await workspace.fs.readFile(Uri.joinPath(context.extensionUri, 'examples', path))
  const loadAll = () => Promise.all(PATHS.map(path => workspace.openTextDocument(toUri(path))))
  // The server only knows these files while they are loaded, and VS Code unloads those without a tab after a few minutes.
  const keepLoaded = (document: TextDocument) => isOfWalkthrough(document) && loadAll()
  context.subscriptions.push(
    workspace.registerFileSystemProvider(WALKTHROUGH_SCHEME, createFileSystem(readOriginal), { isCaseSensitive: true }),
    workspace.onDidOpenTextDocument(keepLoaded),
    workspace.onDidCloseTextDocument(keepLoaded),
  )
  return {
    async open(path) {
      await loadAll()
      return await workspace.openTextDocument(toUri(path))
    },
    async readOriginals() {
      if (!workspace.textDocuments.some(isOfWalkthrough)) return []
      const readText = async (path: string) => new TextDecoder().decode(await readOriginal(path))
      return await Promise.all(PATHS.map(async path => [String(toUri(path)), { text: await readText(path) }]))
    },
  }
}

/**
 * Creates a file system that keeps saved files in memory, on top of the bundled originals. Deleting a file restores its
 * original.
 */
function createFileSystem(readOriginal: (path: string) => Promise<Uint8Array>): FileSystemProvider {
  const savedFiles = new Map<string, { bytes: Uint8Array; mtime: number }>()
  async function readFile(uri: Uri): Promise<Uint8Array> {
    const path = uri.path.slice(1)
    const bytes = savedFiles.get(uri.path)?.bytes ?? (PATHS.includes(path) ? await readOriginal(path) : undefined)
    if (!bytes) throw FileSystemError.FileNotFound(uri)
    return bytes
  }
  const reject = (uri: Uri): never => {
    throw FileSystemError.NoPermissions(uri)
  }
  return {
    readFile,
    writeFile: (uri, bytes) => void savedFiles.set(uri.path, { bytes, mtime: Date.now() }),
    async stat(uri) {
      if (readDirectory(uri).length > 0) return { type: FileType.Directory, ctime: 0, mtime: 0, size: 0 }
      const { length } = await readFile(uri)
      return { type: FileType.File, ctime: 0, mtime: savedFiles.get(uri.path)?.mtime ?? 0, size: length }
    },
    readDirectory,
    delete: uri => void savedFiles.delete(uri.path),
    createDirectory: reject,
    rename: reject,
    watch: () => Disposable.from(),
    onDidChangeFile: new EventEmitter<FileChangeEvent[]>().event,
  }
}

function readDirectory(folder: Uri): [string, FileType][] {
  const prefix = folder.path.replace(/\/?$/, '/').slice(1)
  const entries = PATHS.filter(path => path.startsWith(prefix)).map((path): [string, FileType] => {
    const [name = '', ...below] = path.slice(prefix.length).split('/')
    return [name, below.length > 0 ? FileType.Directory : FileType.File]
  })
  return [...new Map(entries)]
}
