import { type Connection, MessageType, ShowMessageNotification } from 'vscode-languageserver'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize } from '../base/memoize.ts'
import { formatCount } from '../base/wording.ts'
import { createManifestRoom } from '../workspace/manifest-room.ts'
import { mayBeManifest } from '../workspace/supported-objects.ts'
import { FileRequest, FilesRequest } from './protocol.ts'

/** The source of the files related to the open ones: a file system, or a client that has one. */
export interface FileSource {
  /** The URIs of the manifests in the folders, which can stop as soon as there are more than `INPUT_LIMITS.workspaceFiles`. */
  list(folders: readonly string[]): Promise<readonly string[]>
  /** undefined: there is no such file. Rejects if a file cannot be read, or is too large for a manifest. */
  read(uri: string): Promise<string | undefined>
}

/** The files of a client that provides them: in a browser, or if the workspace is not in a local file system. */
export const clientFiles = (connection: Connection): FileSource => ({
  async list() {
    const { uris } = await connection.sendRequest(FilesRequest, {}).catch(() => ({ uris: [] }))
    return uris
  },
  async read(uri) {
    const found = await connection.sendRequest(FileRequest, { uri })
    return found?.text
  },
})

/**
 * The files of a source that may be manifests, up to a total size. The log names the omitted files. The user gets one
 * message about each limit, without file names, because editors turn some text into links.
 */
export function manifestFiles(source: FileSource, connection: Connection): FileSource {
  let hasRoom = createManifestRoom()
  const warn = memoize(
    (message: string) =>
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message }),
  )

  const logUnread = (uri: string, reason: string): void => connection.console.warn(`${uri} was skipped: ${reason}.`)

  return {
    async list(folders) {
      hasRoom = createManifestRoom()
      const uris = await source.list(folders)
      if (uris.length > INPUT_LIMITS.workspaceFiles) warn(TOO_MANY)
      return uris.slice(0, INPUT_LIMITS.workspaceFiles)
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
      warn(TOO_LARGE)
      logUnread(uri, 'the manifests of the workspace are too large')
      return undefined
    },
  }
}

const TOO_MANY = `This workspace has more than ${formatCount(INPUT_LIMITS.workspaceFiles)} YAML and JSON files. The others are only read when they are open, so answers can be incomplete.`

const TOO_LARGE = `The Kubernetes manifests of this workspace have more than ${INPUT_LIMITS.manifestsLength / 1_000_000} MB. The others are only read when they are open, so answers can be incomplete. See the log for their names.`
