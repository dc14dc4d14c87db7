/**
 * Opens downloaded files under a read-only URI scheme. File permissions alone do not stop VS Code from accepting edits.
 */
import { Disposable, EventEmitter, type FileChangeEvent, FileSystemError, Uri, workspace } from 'vscode'

export const DOWNLOAD_SCHEME = 'whichrule-download'

/** The URI at which the editor opens a file that the server names. `cacheUri` is the folder of the downloads. */
export function toEditorUri(serverUri: string, cacheUri: string | undefined): Uri {
  const uri = Uri.parse(serverUri)
  const isDownloaded = cacheUri !== undefined && String(uri).startsWith(`${Uri.parse(cacheUri)}/`)
  return isDownloaded ? uri.with({ scheme: DOWNLOAD_SCHEME }) : uri
}

export const provideDownloadedFiles = (): Disposable =>
  workspace.registerFileSystemProvider(
    DOWNLOAD_SCHEME,
    {
      stat: uri => workspace.fs.stat(onDisk(uri)),
      readFile: uri => workspace.fs.readFile(onDisk(uri)),
      readDirectory: uri => workspace.fs.readDirectory(onDisk(uri)),
      onDidChangeFile: new EventEmitter<FileChangeEvent[]>().event,
      watch: () => Disposable.from(),
      writeFile: rejectChange,
      createDirectory: rejectChange,
      rename: rejectChange,
      delete: rejectChange,
    },
    { isCaseSensitive: true, isReadonly: true },
  )

const onDisk = (uri: Uri): Uri => uri.with({ scheme: 'file' })

function rejectChange(uri: Uri): never {
  throw FileSystemError.NoPermissions(uri)
}
