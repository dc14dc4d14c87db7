import { type Connection, MessageType, ShowMessageNotification } from 'vscode-languageserver'
import { createManifestRoom, MAX_TOTAL_SIZE } from '../workspace/manifest-room.ts'
import { mayBeManifest } from '../workspace/supported-objects.ts'
import { FileRequest, FilesRequest } from './protocol.ts'

/** The source of the files related to the open ones: a file system, or a client that has one. */
export interface FileSource {
  /** The URIs of the manifests in the folders, up to MOST_FILES. */
  list(folders: readonly string[]): Promise<readonly string[]>
  /** undefined: there is no such file. Rejects if a file cannot be read, or is too large for a manifest. */
  read(uri: string): Promise<string | undefined>
}

/** Further files are ignored. */
export const MAX_FILES = 20_000

/** The files of a client that provides them: in a browser, or if the workspace is not in a local file system. */
export const clientFiles = (connection: Connection): FileSource => ({
  async list() {
    const { uris } = await connection.sendRequest(FilesRequest, {}).catch(() => ({ uris: [] }))
    return uris
  },
  async read(uri) {
    const found = await connection.sendRequest(FileRequest, { uri }).catch(() => null)
    return found?.text
  },
})

/**
 * The files of a source that may be manifests, up to a total size. The log names the omitted files. The user gets one
 * message about the limit, without file names, because editors turn some text into links.
 */
export function manifestFiles(source: FileSource, connection: Connection): FileSource {
  let hasRoom = createManifestRoom()
  let isReported = false

  const logUnread = (uri: string, reason: string): void => connection.console.warn(`${uri} was skipped: ${reason}.`)

  return {
    list(folders) {
      hasRoom = createManifestRoom()
      return source.list(folders)
    },
    async read(uri) {
      try {
        const text = await source.read(uri)
        // Other files count as empty, because answers depend on the resources of a kustomization that are missing.
        if (hasRoom(uri, text ?? '')) return text === undefined || mayBeManifest({ uri, text }) ? text : ''
      } catch (error) {
        logUnread(uri, error instanceof Error ? error.message : String(error))
        return undefined
      }
      if (!isReported) {
        isReported = true
        void connection.sendNotification(ShowMessageNotification.type, {
          type: MessageType.Warning,
          message: TOO_LARGE,
        })
      }
      logUnread(uri, 'the manifests of the workspace are too large')
      return undefined
    },
  }
}

const TOO_LARGE = `The Kubernetes manifests of this workspace have more than ${MAX_TOTAL_SIZE / 1_000_000} MB. The others are only read when they are open, so answers can be incomplete. See the log for their names.`
