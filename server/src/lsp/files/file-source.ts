import { type Connection, MessageType, ShowMessageNotification } from 'vscode-languageserver'
import { isGoFile, isManifestFileName, mayBeDataFile, mayHaveGoMarkers } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import { formatCount } from '../../base/wording.ts'
import { createManifestRoom } from '../../workspace/manifest-room.ts'
import { type SourceFile, savedFile, unreadFile } from '../../workspace/source-file.ts'
import { mayBeManifest } from '../../workspace/supported-objects.ts'
import { type FileContent, FileRequest, FilesRequest } from '../protocol.ts'
import { type FindConfiguration, readConfigurations } from './configurations.ts'
import { type ChartFolders, findChartFolders } from './file-kinds.ts'

/** Bytes for an archive. undefined: there is no such file. */
export type Content = string | Uint8Array | undefined

/** The source of the files related to the open ones: a file system, or a client that has one. */
export interface FileSource {
  /**
   * The URIs of the manifests in the folders, and then of Go files and the other files in the folders of charts. It can stop
   * as soon as there are more manifests than `INPUT_LIMITS.workspaceFiles`.
   */
  list(folders: readonly string[]): Promise<readonly string[]>
  /** Rejects if a file cannot be read, or is too large. */
  read(uri: string): Promise<Content>
}

/** The files of a client that provides them: in a browser, or if the workspace is not in a local file system. */
export const createClientFileSource = (connection: Connection): FileSource => ({
  async list() {
    const { uris } = await connection.sendRequest(FilesRequest, {}).catch(() => ({ uris: [] }))
    return uris
  },
  read: async uri => decodeFileContent(await connection.sendRequest(FileRequest, { uri })),
})

export const decodeFileContent = (sent: FileContent): Content =>
  sent && 'base64' in sent ? Uint8Array.from(atob(sent.base64), char => char.charCodeAt(0)) : sent?.text

/** The files of the folders at one time, up to a total size. */
export interface ListedFiles {
  uris: readonly string[]
  /** They are not among `uris`, because they do not count for the limit, and few of them are kept. */
  goUris: ReadonlySet<string>
  /** The folders have more files than the limit. */
  isCut?: boolean
  charts: ChartFolders
  /** Absent if the server reads configurations from its own file system. */
  configurationFor?: FindConfiguration | undefined
  /** `isValues`: a definition of a deployment names it. */
  read(uri: string, isValues: boolean): Promise<SourceFile | undefined>
}

export type ListFiles = (folders: readonly string[]) => Promise<ListedFiles>

/**
 * The log names the omitted files. The user gets one message about each limit, without file names, because editors turn some
 * text into links.
 */
export function createLimitedFileLister(source: FileSource, connection: Connection, isOfClient: boolean): ListFiles {
  const warn = memoize(
    (message: string) =>
      void connection.sendNotification(ShowMessageNotification.type, { type: MessageType.Warning, message }),
  )
  const skip = (uri: string, reason: string): SourceFile => {
    connection.console.warn(`${uri} was skipped: ${reason}.`)
    return unreadFile(uri, reason)
  }

  return async folders => {
    const listed = await source.list(folders)
    const listedCharts = findChartFolders(listed)
    const goUris = new Set(listed.filter(uri => isOnlyForMarkers(uri, listedCharts)))
    const counted = listed.filter(uri => !goUris.has(uri))
    const isCut = counted.length > INPUT_LIMITS.workspaceFiles
    if (isCut) warn(TOO_MANY)
    const uris = counted.slice(0, INPUT_LIMITS.workspaceFiles)
    const charts = findChartFolders(uris)
    const [hasRoom, hasRoomForData] = [createManifestRoom(), createDataRoom()]

    async function read(uri: string, isValues: boolean): Promise<SourceFile | undefined> {
      const content = await source.read(uri).catch(error => (error instanceof Error ? error : new Error(`${error}`)))
      if (content instanceof Error) return skip(uri, content.message)
      if (content === undefined) return undefined
      const { file, isData } = toSourceFile(uri, content, charts, isValues)
      if (isData === undefined || (isData ? hasRoomForData(uri, content.length) : hasRoom(uri, file.text())))
        return file
      warn(isData ? TOO_MUCH_DATA : TOO_LARGE)
      return skip(uri, `the ${isData ? 'files' : 'manifests'} of the workspace are too large`)
    }
    return {
      uris,
      goUris,
      isCut,
      charts,
      read,
      configurationFor: isOfClient ? await readConfigurations(folders, uris, source.read) : undefined,
    }
  }
}

/** A Go file in a chart is read like its other files, because a template can print it. */
export const isOnlyForMarkers = (uri: string, charts: ChartFolders): boolean =>
  isGoFile(uri) && charts.chartFileOf(uri) === undefined

/** `isData`: only a chart or a kustomization reads it. Absent if its content cannot matter. */
export function toSourceFile(
  uri: string,
  content: NonNullable<Content>,
  charts: ChartFolders,
  isValues: boolean,
): { file: SourceFile; isData?: boolean } {
  const text = typeof content === 'string' ? content : ''
  if (isGoFile(uri) && mayHaveGoMarkers(text)) return { file: savedFile(uri, text, 'none'), isData: true }
  const isInChart = charts.chartFileOf(uri) !== undefined
  const hasObjects =
    isManifestFileName(uri) && mayBeManifest({ uri, text }) && (!isInChart || MAY_HAVE_OBJECT.test(text))
  // Any YAML file can have the values of a release. Other files count as empty, and not as missing resources.
  if (!hasObjects && !isInChart && !isValues && !mayBeDataFile(uri)) return { file: savedFile(uri, '', 'none') }
  const objects = !hasObjects ? 'none' : charts.isForHelm(uri) ? 'if named' : 'all'
  return { file: savedFile(uri, content, objects), isData: objects !== 'all' }
}

/** Values for tests and schemas of values have the same words as manifests, and can be large. */
const MAY_HAVE_OBJECT = /\b(?:apiVersion|kind)["']?:/

function createDataRoom(): (uri: string, length: number) => boolean {
  const lengths = new Map<string, number>()
  let sum = 0
  return (uri, length) => {
    const total = sum - (lengths.get(uri) ?? 0) + length
    if (total > INPUT_LIMITS.chartFilesLength) return false
    lengths.set(uri, length)
    sum = total
    return true
  }
}

const INCOMPLETE = 'The others are only read when they are open, so answers can be incomplete.'

const TOO_MANY = `This workspace has more than ${formatCount(INPUT_LIMITS.workspaceFiles)} YAML and JSON files and files of charts. ${INCOMPLETE}`

const TOO_LARGE = `The Kubernetes manifests of this workspace have more than ${INPUT_LIMITS.manifestsLength / 1_000_000} MB. ${INCOMPLETE} See the log for their names.`

const TOO_MUCH_DATA = `The charts and other YAML files of this workspace have more than ${INPUT_LIMITS.chartFilesLength / 1_000_000} MB. ${INCOMPLETE} See the log for their names.`
