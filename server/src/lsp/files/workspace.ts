import type { Task } from '../../base/task.ts'
import { preloadWritten, type Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { Progress } from '../connection/progress.ts'
import { createPause, runCancellable, waitInWorkQueue } from '../connection/turn.ts'
import type { FindConfiguration } from './configurations.ts'
import type { OpenDocuments } from './documents.ts'
import type { DownloadCache } from './download-cache.ts'
import type { Environment } from './environment.ts'
import { isChartYaml } from './file-kinds.ts'
import type { ListedFiles, ListFiles } from './file-source.ts'
import { createFileStore, type FileStore } from './file-store.ts'

/** The contents of the files related to the open ones. For open files, the editor's content is used. */
export interface Workspace {
  /** Returns the related files without waiting. They are incomplete until `isRead` is true. */
  current(uri: string): { snapshot: Snapshot; isRead: boolean }
  /** Returns the related files after all of them were read, and their targets were built. */
  whenRead(uri: string): Promise<Snapshot>
  /**
   * Rebuilds the changed targets without blocking, so that synchronous code finds them cached. Waits while the user
   * types. Returns false if `isStale` canceled the build.
   */
  whenBuilt(uri: string, isStale: () => boolean): Promise<boolean>
  /**
   * Builds the targets if that is quick and no one is typing, for requests that must not wait. Otherwise it returns
   * false, and the caller can use `lastBuilt`.
   */
  tryBuild(uri: string): Promise<boolean>
  lastBuilt(uri: string): Snapshot | undefined
  /** Reads files again that were created, changed or deleted. */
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
  /** Calls back when a kustomization names a file that is not named like a manifest. */
  onKustomizeFiles(listener: () => void): void
  configurationFor: FindConfiguration
  /** The URI that the configuration of a file has, or would have. It is the same for related files. */
  groupNameOf(uri: string): string
  /** The groups of the user's current files, named as by `groupNameOf`. */
  groupsWhenRead(): Promise<string[]>
  /** The saved Go files that have markers. */
  markerFilesWhenRead(): Promise<string[]>
  /** Reads values for the charts that are related to a file, even from outside the workspace. */
  addValues(uri: string, values: readonly string[]): Promise<void>
  setVersion(uri: string, kubernetesVersion: string | undefined): void
  versionsOf: FileStore['versionsOf']
  charts(): ListedFiles['charts']
  folders(): readonly string[]
  /** Discards all files and reads them again, because the folders or the configurations have changed. */
  restart(folders?: readonly string[]): void
}

export interface WorkspaceSource {
  host: Environment
  list: ListFiles | undefined
  documents: OpenDocuments
  progress: Progress
  downloadCache: DownloadCache
}

/**
 * After a file is opened or pasted into, a hover only waits for the build of a workspace with few files. That takes a
 * few milliseconds, unless they are hostile.
 */
const QUICK_BUILD = { files: 100, ms: 1_000 }

/** One pass that lists and reads the folders. A restart begins a new one, and the old one then stops. */
interface Reading {
  store: FileStore
  isRead: boolean
  /** A request had to be answered before all files were read. */
  hasAnsweredEarly: boolean
  listed?: Promise<void>
  done?: Promise<void>
}

/**
 * Creates the workspace, which reads the folders' files in the background and builds their targets on demand. It
 * has no folders until the first `restart`.
 */
export function watchWorkspace({
  host,
  list: listFiles,
  documents,
  progress,
  downloadCache,
}: WorkspaceSource): Workspace {
  const { typing } = documents
  const readListeners: (() => void)[] = []
  const notifyRead = () => {
    for (const listener of readListeners) listener()
  }
  const listListeners: ((files: ListedFiles) => void)[] = []
  const kustomizeFileListeners: (() => void)[] = []
  const kubernetesVersions = new Map<string, string | undefined>()
  const createReading = (folders: readonly string[], hasAnsweredEarly = false): Reading => ({
    store: createFileStore(folders, host, documents, downloadCache.contains),
    isRead: false,
    hasAnsweredEarly,
  })
  let currentReading = createReading([])

  /**
   * Copies the editor's text into the store, and starts reading files that were closed or that an edited kustomization
   * now references.
   */
  function syncOpenFiles(): void {
    const reading = currentReading
    const closedUris = reading.store.sync()
    if (closedUris.length > 0) void readAgain(closedUris)
    const referencedUris = reading.isRead ? takeChangedKustomizeFiles(reading) : []
    if (referencedUris.length > 0) reading.done = reading.done?.then(() => readAgain(referencedUris))
  }

  /** Returns the files that have to be read because kustomizations have changed, and tells the listeners of them. */
  function takeChangedKustomizeFiles({ store }: Reading): string[] {
    const uris = store.takeChangedKustomizeFiles()
    if (uris.length > 0) for (const listener of kustomizeFileListeners) listener()
    return uris
  }

  /** Returns the current snapshot of a file's group, with the editor's text for open files. */
  function takeSnapshot(uri: string): Snapshot {
    syncOpenFiles()
    const { store } = currentReading
    // Each file that is read would start the build again, so saved files only join the snapshot after all were read.
    const isIncluded = (file: string) => currentReading.isRead || documents.get(file) !== undefined
    const kubernetesVersion = kubernetesVersions.get(store.groupNameOf(uri))
    return store.groupOf(uri).snapshot({ kubernetesVersion, findDownload: downloadCache.findDownload() }, isIncluded)
  }

  /**
   * Builds the targets of a file's group. Edits can arrive whenever the task yields, so it repeats until the snapshot
   * is stable.
   */
  function* build(uri: string): Task<true> {
    for (;;) {
      const snapshot = takeSnapshot(uri)
      const { grouped: groupTargetsIntoClusters } = yield* snapshot.targets()
      yield* groupTargetsIntoClusters()
      // After the first build, all objects are parsed here, with pauses. Otherwise the first hover would have to parse
      // them.
      if (!currentReading.store.groupOf(uri).lastBuilt) yield* preloadWritten(snapshot)
      if (snapshot !== takeSnapshot(uri)) continue
      if (currentReading.isRead) currentReading.store.groupOf(uri).lastBuilt = snapshot
      return true
    }
  }

  /** Builds the targets. Returns false if a keystroke or `isStale` interrupted the build. */
  async function buildUntilKeystroke(uri: string, isStale: () => boolean): Promise<boolean> {
    const mustStop = () => typing.isActive() || isStale()
    if (typing.isActive()) return false
    return (await progress.showSharedWork('Building targets', runCancellable(build(uri), mustStop))) ?? false
  }

  async function whenBuilt(uri: string, isStale = () => false): Promise<boolean> {
    while (!isStale()) {
      await typing.whenPaused()
      if (await buildUntilKeystroke(uri, isStale)) return true
    }
    return false
  }

  /**
   * Reads changed files again, and notifies the listeners if a content differs. A new chart restarts the whole reading.
   */
  async function readAgain(uris: readonly string[]): Promise<void> {
    const reading = currentReading
    await reading.listed
    const newCharts = uris.filter(uri => isChartYaml(uri) && !reading.store.files().charts.chartUris.has(uri))
    if (newCharts.length > 0) {
      // A chart needs all files in its folder, and the last listing left out those that are not manifests.
      const files = await listFiles?.(reading.store.folders)
      const hasNewChart = newCharts.some(uri => files?.charts.chartUris.has(uri))
      if (reading === currentReading && hasNewChart) return restart(reading.store.folders, true)
    }
    const isChanged = await readFiles(reading, uris)
    if (!reading.isRead) return
    const hasNewResources = await readFiles(reading, takeChangedKustomizeFiles(reading))
    // One of the files can have the first role of the workspace, and only then are the Go files read.
    const hasNewMarkers = await readFiles(reading, reading.store.takeUnreadGoFiles())
    if (reading === currentReading && (isChanged || hasNewResources || hasNewMarkers)) notifyRead()
  }

  async function listAgain(): Promise<void> {
    const reading = currentReading
    // The reading that is under way has just listed the folders.
    if (!reading.isRead) return
    const files = await listFiles?.(reading.store.folders)
    if (files && reading === currentReading)
      await readAgain([...new Set([...reading.store.uris(), ...files.uris, ...files.goUris])])
  }

  /** Reads the files into the store, and returns whether one has changed. It stops if another reading begins. */
  async function readFiles(reading: Reading, uris: readonly string[]): Promise<boolean> {
    let isChanged = false
    const pause = createPause()
    for (const uri of uris) {
      if (reading !== currentReading) break
      isChanged = (await reading.store.read(uri)) || isChanged
      await pause()
    }
    return isChanged
  }

  async function readAll(reading: Reading): Promise<void> {
    const { store } = reading
    await reading.listed
    await readFiles(reading, store.files().uris)
    await readFiles(reading, store.valuesFiles())
    await readFiles(reading, takeChangedKustomizeFiles(reading))
    await readFiles(reading, store.takeUnreadGoFiles())
    reading.isRead = true
    if (reading === currentReading && reading.hasAnsweredEarly) notifyRead()
  }

  /**
   * Returns the store after all files were read. A restart can replace the reading while it is awaited, so this repeats
   * until the current one is done.
   */
  async function storeWhenRead(): Promise<FileStore> {
    for (let reading: Reading | undefined; reading !== currentReading; ) {
      reading = currentReading
      await reading.done
    }
    return currentReading.store
  }

  function restart(folders: readonly string[], hasAnsweredEarly = false): void {
    host.setFolders?.(folders)
    const reading = createReading(folders, hasAnsweredEarly)
    currentReading = reading
    reading.listed = listFiles?.(folders).then(files => {
      reading.store.setFiles(files)
      if (reading === currentReading) for (const listener of listListeners) listener(files)
    })
    reading.done = progress.showSharedWork('Reading files', readAll(reading))
  }

  return {
    current(uri) {
      currentReading.hasAnsweredEarly ||= !currentReading.isRead
      return { snapshot: takeSnapshot(uri), isRead: currentReading.isRead }
    },
    async whenRead(uri) {
      for (let reading: Reading | undefined; reading !== currentReading; ) {
        reading = currentReading
        await reading.done
        await typing.whenPaused()
        // An open kustomization can name further files, which are then awaited as well.
        syncOpenFiles()
        await reading.done
        await whenBuilt(uri)
      }
      return takeSnapshot(uri)
    },
    async whenBuilt(uri, isStale) {
      // An editor sends several requests after each edit. Queueing the slow requests lets a hover be answered first.
      await waitInWorkQueue()
      return whenBuilt(uri, isStale)
    },
    async tryBuild(uri) {
      if (!currentReading.isRead) {
        currentReading.hasAnsweredEarly = true
        return false
      }
      if (typing.isActive()) return false
      // A large workspace is not built here. It only counts as built if nothing has changed since its last build.
      if (currentReading.store.files().uris.length > QUICK_BUILD.files)
        return takeSnapshot(uri) === currentReading.store.groupOf(uri).lastBuilt
      const deadline = performance.now() + QUICK_BUILD.ms
      return buildUntilKeystroke(uri, () => performance.now() > deadline)
    },
    lastBuilt: uri => currentReading.store.groupOf(uri).lastBuilt,
    changed: readAgain,
    listAgain,
    hasFilesIn: folder => currentReading.store.uris().some(uri => uri.startsWith(`${folder}/`)),
    hasTooManyFiles: () => currentReading.store.files().isCut === true,
    isChecked: uri => currentReading.store.isChecked(uri),
    onRead: listener => void readListeners.push(listener),
    onListed: listener => void listListeners.push(listener),
    onKustomizeFiles: listener => void kustomizeFileListeners.push(listener),
    configurationFor: uri => currentReading.store.configurationFor(uri),
    groupNameOf: uri => currentReading.store.groupNameOf(uri),
    groupsWhenRead: async () => (await storeWhenRead()).groupNames(),
    markerFilesWhenRead: async () => (await storeWhenRead()).markerFiles(),
    async addValues(uri, values) {
      await currentReading.listed
      const groupValues = currentReading.store.groupOf(uri).values
      const newValues = [...new Set(values)].filter(valuesUri => !groupValues.has(valuesUri))
      for (const valuesUri of newValues) groupValues.add(valuesUri)
      if (newValues.length > 0) await readAgain(newValues)
    },
    setVersion: (uri, version) => void kubernetesVersions.set(currentReading.store.groupNameOf(uri), version),
    versionsOf: contents => currentReading.store.versionsOf(contents),
    charts: () => currentReading.store.files().charts,
    folders: () => currentReading.store.folders,
    restart: (folders = currentReading.store.folders) => restart(folders),
  }
}
