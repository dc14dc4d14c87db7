import type { Task } from '../../base/task.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { preloadWritten } from '../../workspace/snapshot.ts'
import type { Environment } from '../environment.ts'
import type { Progress } from '../progress.ts'
import { createPause, runCancellable } from '../turn.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import type { DownloadCache } from './download-cache.ts'
import { isChartYaml } from './file-kinds.ts'
import type { ListedFiles, ListFiles } from './file-source.ts'
import { createFileStore, type FileStore } from './file-store.ts'

/** The contents of the files related to the open ones. For open files, the editor's content is used. */
export interface Workspace {
  /** The current related files; incomplete while files are still being read. */
  current(uri: string): { snapshot: Snapshot; isRead: boolean }
  /** The same, after all files were read. */
  whenRead(uri: string): Promise<Snapshot>
  /** Builds the changed kustomizations with pauses, which its users cannot make. Returns false if `isStale` stopped it. */
  whenBuilt(uri: string, isStale: () => boolean): Promise<boolean>
  /**
   * For requests that must not wait: builds the related files if that is quick. Otherwise it returns false, and `lastBuilt` is
   * what can be used.
   */
  tryBuild(uri: string): Promise<boolean>
  lastBuilt(uri: string): Snapshot | undefined
  /** Files were created, changed or deleted. */
  changed(uris: readonly string[]): Promise<void>
  /** Lists the folders again, and reads all files again. What was built from unchanged files is kept. */
  listAgain(): Promise<void>
  /** Whether a file in this folder was read. */
  hasFilesIn(folder: string): boolean
  /** Some files were not listed, because of the limit on their number. */
  hasTooManyFiles(): boolean
  isChecked: FileStore['isChecked']
  /** Calls back after files were read, because earlier results may be wrong. */
  onRead(listener: () => void): void
  /** Calls back when the charts and the configurations of the folders are known. */
  onListed(listener: (files: ListedFiles) => void): void
  configurationFor: FindConfiguration
  /** The URI that the configuration of a file has, or would have. It is the same for related files. */
  groupOf(uri: string): string
  /** The groups of the user's current files, named as by `groupOf`. */
  groupsWhenRead(): Promise<string[]>
  /** The saved Go files that have markers. */
  markerFilesWhenRead(): Promise<string[]>
  /** Reads values for the charts that are related to a file, even from outside the workspace. */
  addValues(uri: string, values: readonly string[]): Promise<void>
  setVersion(uri: string, kubernetesVersion: string | undefined): void
  versionsOf: FileStore['versionsOf']
  charts(): ListedFiles['charts']
  folders(): readonly string[]
  /** Everything has to be read again, because of other folders or configurations. */
  restart(folders?: readonly string[]): void
}

export interface WorkspaceSource {
  host: Environment
  list: ListFiles | undefined
  documents: OpenDocuments
  progress: Progress
  downloadCache: DownloadCache
}

/** A hover only waits for the build of a workspace with few files. That takes a few milliseconds, unless they are hostile. */
const QUICK_BUILD = { files: 100, ms: 1_000 }

/** One reading of the folders. */
interface Reading {
  store: FileStore
  isRead: boolean
  /** A request had to be answered before all files were read. */
  wasAsked: boolean
  listed?: Promise<void>
  done?: Promise<void>
}

export function watchWorkspace({ host, list, documents, progress, downloadCache }: WorkspaceSource): Workspace {
  const listeners: (() => void)[] = []
  const tell = () => listeners.map(listener => listener())
  const listListeners: ((files: ListedFiles) => void)[] = []
  const versions = new Map<string, string | undefined>()
  const begin = (folders: readonly string[], wasAsked = false): Reading => ({
    store: createFileStore(folders, host.configurationFor, documents, downloadCache.contains),
    isRead: false,
    wasAsked,
  })
  let now = begin([])

  function snapshotOf(uri: string): Snapshot {
    const { store } = now
    const closed = store.sync()
    if (closed.length > 0) void readAgain(closed)
    // Each file that is read would start the build again, so they all come in at the end.
    const isIncluded = (file: string) => now.isRead || documents.get(file) !== undefined
    const kubernetesVersion = versions.get(store.groupNameOf(uri))
    return store.groupOf(uri).snapshot({ kubernetesVersion, findDownload: downloadCache.findDownload() }, isIncluded)
  }

  /** Files can be edited during each pause. */
  function* build(uri: string): Task<true> {
    for (;;) {
      const snapshot = snapshotOf(uri)
      yield* (yield* snapshot.deployments()).cover()
      // The first hover would otherwise have to read all objects. Later ones find most of them read.
      if (!now.store.groupOf(uri).lastBuilt) yield* preloadWritten(snapshot)
      if (snapshot !== snapshotOf(uri)) continue
      if (now.isRead) now.store.groupOf(uri).lastBuilt = snapshot
      return true
    }
  }

  async function whenBuilt(uri: string, isStale = () => false): Promise<boolean> {
    return (await progress.ofSharedWork('Building deployments', runCancellable(build(uri), isStale))) ?? false
  }

  async function readAgain(uris: readonly string[]): Promise<void> {
    const at = now
    await at.listed
    // The other files of a new chart were never listed.
    const added = uris.filter(uri => isChartYaml(uri) && !at.store.files().charts.chartUris.has(uri))
    const files = added.length > 0 ? await list?.(at.store.folders) : undefined
    if (at === now && added.some(uri => files?.charts.chartUris.has(uri))) return restart(at.store.folders, true)
    const isChanged = await readFiles(at, uris)
    if (!at.isRead) return
    // One of the files can have the first role of the workspace.
    const hasNewMarkers = await readFiles(at, at.store.takeUnreadGoFiles())
    if (at === now && (isChanged || hasNewMarkers)) tell()
  }

  async function listAgain(): Promise<void> {
    const at = now
    // The reading that is under way has just listed the folders.
    if (!at.isRead) return
    const files = await list?.(at.store.folders)
    if (files && at === now) await readAgain([...new Set([...at.store.uris(), ...files.uris, ...files.goUris])])
  }

  /** Returns whether a file has changed. It stops if another reading begins. */
  async function readFiles(at: Reading, uris: readonly string[]): Promise<boolean> {
    let isChanged = false
    const pause = createPause()
    for (const uri of uris) {
      if (at !== now) break
      isChanged = (await at.store.read(uri)) || isChanged
      await pause()
    }
    return isChanged
  }

  async function readAll(at: Reading): Promise<void> {
    const { store } = at
    await at.listed
    await readFiles(at, store.files().uris)
    await readFiles(at, store.valuesFiles())
    await readFiles(at, store.takeUnreadGoFiles())
    at.isRead = true
    if (at === now && at.wasAsked) tell()
  }

  async function storeWhenRead(): Promise<FileStore> {
    for (let at: Reading | undefined; at !== now; ) {
      at = now
      await at.done
    }
    return now.store
  }

  function restart(folders: readonly string[], wasAsked = false): void {
    host.setFolders?.(folders)
    const at = begin(folders, wasAsked)
    now = at
    at.listed = list?.(folders).then(files => {
      at.store.setFiles(files)
      if (at === now) for (const listener of listListeners) listener(files)
    })
    at.done = progress.ofSharedWork('Reading files', readAll(at))
  }

  return {
    current(uri) {
      now.wasAsked ||= !now.isRead
      return { snapshot: snapshotOf(uri), isRead: now.isRead }
    },
    async whenRead(uri) {
      for (let at: Reading | undefined; at !== now; ) {
        at = now
        await at.done
        await whenBuilt(uri)
      }
      return snapshotOf(uri)
    },
    whenBuilt,
    async tryBuild(uri) {
      if (now.store.files().uris.length > QUICK_BUILD.files)
        return now.isRead && snapshotOf(uri) === now.store.groupOf(uri).lastBuilt
      const deadline = performance.now() + QUICK_BUILD.ms
      return whenBuilt(uri, () => performance.now() > deadline)
    },
    lastBuilt: uri => now.store.groupOf(uri).lastBuilt,
    changed: readAgain,
    listAgain,
    hasFilesIn: folder => now.store.uris().some(uri => uri.startsWith(`${folder}/`)),
    hasTooManyFiles: () => now.store.files().isCut === true,
    isChecked: uri => now.store.isChecked(uri),
    onRead: listener => void listeners.push(listener),
    onListed: listener => void listListeners.push(listener),
    configurationFor: uri => now.store.configurationFor(uri),
    groupOf: uri => now.store.groupNameOf(uri),
    groupsWhenRead: async () => (await storeWhenRead()).groupNames(),
    markerFilesWhenRead: async () => (await storeWhenRead()).markerFiles(),
    async addValues(uri, values) {
      await now.listed
      const known = now.store.groupOf(uri).values
      const added = values.filter(value => !known.has(value) && known.add(value))
      if (added.length > 0) await readAgain(added)
    },
    setVersion: (uri, version) => void versions.set(now.store.groupNameOf(uri), version),
    versionsOf: contents => now.store.versionsOf(contents),
    charts: () => now.store.files().charts,
    folders: () => now.store.folders,
    restart: (folders = now.store.folders) => restart(folders),
  }
}
