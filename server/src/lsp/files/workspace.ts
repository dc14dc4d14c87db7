import { BUILDING, READING } from '../../base/progress.ts'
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

interface WorkspaceState extends WorkspaceSource {
  currentReading: Reading
  /** The Kubernetes version of each group, by the group's name. A restart keeps them. */
  readonly kubernetesVersions: Map<string, string | undefined>
  readonly readListeners: (() => void)[]
  readonly listListeners: ((files: ListedFiles) => void)[]
  readonly kustomizeFileListeners: (() => void)[]
}

const createReading = (source: WorkspaceSource, folders: readonly string[], hasAnsweredEarly = false): Reading => ({
  store: createFileStore(folders, source.host, source.documents, source.downloadCache.contains),
  isRead: false,
  hasAnsweredEarly,
})

/**
 * Creates the workspace, which reads the folders' files in the background and builds their targets on demand. It
 * has no folders until the first `restart`.
 */
export function watchWorkspace(source: WorkspaceSource): Workspace {
  const state: WorkspaceState = {
    ...source,
    currentReading: createReading(source, []),
    kubernetesVersions: new Map(),
    readListeners: [],
    listListeners: [],
    kustomizeFileListeners: [],
  }
  return {
    current(uri) {
      state.currentReading.hasAnsweredEarly ||= !state.currentReading.isRead
      return { snapshot: takeSnapshot(state, uri), isRead: state.currentReading.isRead }
    },
    whenRead: uri => snapshotWhenRead(state, uri),
    async whenBuilt(uri, isStale) {
      // An editor sends several requests after each edit. Queueing the slow requests lets a hover be answered first.
      await waitInWorkQueue()
      return whenBuilt(state, uri, isStale)
    },
    tryBuild: uri => buildIfQuick(state, uri),
    lastBuilt: uri => state.currentReading.store.groupOf(uri).lastBuilt,
    changed: uris => readAgain(state, uris),
    listAgain: () => listAgain(state),
    hasFilesIn: folder => state.currentReading.store.uris().some(uri => uri.startsWith(`${folder}/`)),
    hasTooManyFiles: () => state.currentReading.store.files().isCut === true,
    isChecked: uri => state.currentReading.store.isChecked(uri),
    onRead: listener => void state.readListeners.push(listener),
    onListed: listener => void state.listListeners.push(listener),
    onKustomizeFiles: listener => void state.kustomizeFileListeners.push(listener),
    configurationFor: uri => state.currentReading.store.configurationFor(uri),
    groupNameOf: uri => state.currentReading.store.groupNameOf(uri),
    groupsWhenRead: async () => (await storeWhenRead(state)).groupNames(),
    markerFilesWhenRead: async () => (await storeWhenRead(state)).markerFiles(),
    addValues: (uri, values) => addValues(state, uri, values),
    setVersion: (uri, version) =>
      void state.kubernetesVersions.set(state.currentReading.store.groupNameOf(uri), version),
    versionsOf: contents => state.currentReading.store.versionsOf(contents),
    charts: () => state.currentReading.store.files().charts,
    folders: () => state.currentReading.store.folders,
    restart: (folders = state.currentReading.store.folders) => restart(state, folders),
  }
}

/**
 * Copies the editor's text into the store, and starts reading files that were closed or that an edited kustomization
 * now references.
 */
function syncOpenFiles(state: WorkspaceState): void {
  const reading = state.currentReading
  const closedUris = reading.store.sync()
  if (closedUris.length > 0) void readAgain(state, closedUris)
  const referencedUris = reading.isRead ? takeChangedKustomizeFiles(state, reading) : []
  if (referencedUris.length > 0) reading.done = reading.done?.then(() => readAgain(state, referencedUris))
}

/** Returns the files that have to be read because kustomizations have changed, and tells the listeners of them. */
function takeChangedKustomizeFiles(state: WorkspaceState, { store }: Reading): string[] {
  const uris = store.takeChangedKustomizeFiles()
  if (uris.length > 0) for (const listener of state.kustomizeFileListeners) listener()
  return uris
}

/** Returns the current snapshot of a file's group, with the editor's text for open files. */
function takeSnapshot(state: WorkspaceState, uri: string): Snapshot {
  syncOpenFiles(state)
  const { store } = state.currentReading
  // Each file that is read would start the build again, so saved files only join the snapshot after all were read.
  const isIncluded = (file: string) => state.currentReading.isRead || state.documents.get(file) !== undefined
  const kubernetesVersion = state.kubernetesVersions.get(store.groupNameOf(uri))
  return store
    .groupOf(uri)
    .snapshot({ kubernetesVersion, findDownload: state.downloadCache.findDownload() }, isIncluded)
}

/**
 * Builds the targets of a file's group. Edits can arrive whenever the task yields, so it repeats until the snapshot
 * is stable.
 */
function* build(state: WorkspaceState, uri: string): Task<true> {
  for (;;) {
    const snapshot = takeSnapshot(state, uri)
    const { grouped: groupTargetsIntoClusters } = yield* snapshot.targets()
    yield* groupTargetsIntoClusters()
    // After the first build, all objects are parsed here, with pauses. Otherwise the first hover would have to parse
    // them.
    if (!state.currentReading.store.groupOf(uri).lastBuilt) yield* preloadWritten(snapshot)
    if (snapshot !== takeSnapshot(state, uri)) continue
    if (state.currentReading.isRead) state.currentReading.store.groupOf(uri).lastBuilt = snapshot
    return true
  }
}

/** Builds the targets. Returns false if a keystroke or `isStale` interrupted the build. */
async function buildUntilKeystroke(state: WorkspaceState, uri: string, isStale: () => boolean): Promise<boolean> {
  const mustStop = () => state.documents.typing.isActive() || isStale()
  if (state.documents.typing.isActive()) return false
  const { showSharedWork, report } = state.progress
  return (await showSharedWork(BUILDING, runCancellable(build(state, uri), mustStop, report))) ?? false
}

async function whenBuilt(state: WorkspaceState, uri: string, isStale = () => false): Promise<boolean> {
  while (!isStale()) {
    await state.documents.typing.whenPaused()
    if (await buildUntilKeystroke(state, uri, isStale)) return true
  }
  return false
}

/**
 * Reads changed files again, and notifies the listeners if a content differs. A new chart restarts the whole reading.
 */
async function readAgain(state: WorkspaceState, uris: readonly string[]): Promise<void> {
  const reading = state.currentReading
  await reading.listed
  const newCharts = uris.filter(uri => isChartYaml(uri) && !reading.store.files().charts.chartUris.has(uri))
  if (newCharts.length > 0) {
    // A chart needs all files in its folder, and the last listing left out those that are not manifests.
    const files = await state.list?.(reading.store.folders)
    const hasNewChart = newCharts.some(uri => files?.charts.chartUris.has(uri))
    if (reading === state.currentReading && hasNewChart) return restart(state, reading.store.folders, true)
  }
  const isChanged = await readFiles(state, reading, uris)
  if (!reading.isRead) return
  const hasNewResources = await readFiles(state, reading, takeChangedKustomizeFiles(state, reading))
  // One of the files can have the first role of the workspace, and only then are the Go files read.
  const hasNewMarkers = await readFiles(state, reading, reading.store.takeUnreadGoFiles())
  if (reading === state.currentReading && (isChanged || hasNewResources || hasNewMarkers)) notifyRead(state)
}

async function listAgain(state: WorkspaceState): Promise<void> {
  const reading = state.currentReading
  // The reading that is under way has just listed the folders.
  if (!reading.isRead) return
  const files = await state.list?.(reading.store.folders)
  if (files && reading === state.currentReading)
    await readAgain(state, [...new Set([...reading.store.uris(), ...files.uris, ...files.goUris])])
}

/** Reads the files into the store, and returns whether one has changed. It stops if another reading begins. */
async function readFiles(state: WorkspaceState, reading: Reading, uris: readonly string[]): Promise<boolean> {
  let isChanged = false
  const pause = createPause()
  for (const [done, uri] of uris.entries()) {
    if (reading !== state.currentReading) break
    if (!reading.isRead) state.progress.report({ phase: READING, done, total: uris.length })
    isChanged = (await reading.store.read(uri)) || isChanged
    await pause()
  }
  return isChanged
}

async function readAll(state: WorkspaceState, reading: Reading): Promise<void> {
  const { store } = reading
  await reading.listed
  await readFiles(state, reading, store.files().uris)
  await readFiles(state, reading, store.valuesFiles())
  await readFiles(state, reading, takeChangedKustomizeFiles(state, reading))
  await readFiles(state, reading, store.takeUnreadGoFiles())
  reading.isRead = true
  if (reading === state.currentReading && reading.hasAnsweredEarly) notifyRead(state)
}

/**
 * Returns the store after all files were read. A restart can replace the reading while it is awaited, so this repeats
 * until the current one is done.
 */
async function storeWhenRead(state: WorkspaceState): Promise<FileStore> {
  for (let reading: Reading | undefined; reading !== state.currentReading; ) {
    reading = state.currentReading
    await reading.done
  }
  return state.currentReading.store
}

function restart(state: WorkspaceState, folders: readonly string[], hasAnsweredEarly = false): void {
  state.host.setFolders?.(folders)
  const reading = createReading(state, folders, hasAnsweredEarly)
  state.currentReading = reading
  reading.listed = state.list?.(folders).then(files => {
    reading.store.setFiles(files)
    if (reading === state.currentReading) for (const listener of state.listListeners) listener(files)
  })
  reading.done = state.progress.showSharedWork(READING, readAll(state, reading))
}

/** Waits until all files were read and built, and starts over after a restart. */
async function snapshotWhenRead(state: WorkspaceState, uri: string): Promise<Snapshot> {
  for (let reading: Reading | undefined; reading !== state.currentReading; ) {
    reading = state.currentReading
    await reading.done
    await state.documents.typing.whenPaused()
    // An open kustomization can name further files, which are then awaited as well.
    syncOpenFiles(state)
    await reading.done
    await whenBuilt(state, uri)
  }
  return takeSnapshot(state, uri)
}

/** Returns whether the targets of a file's group are built, without waiting for a long build. */
async function buildIfQuick(state: WorkspaceState, uri: string): Promise<boolean> {
  if (!state.currentReading.isRead) {
    state.currentReading.hasAnsweredEarly = true
    return false
  }
  if (state.documents.typing.isActive()) return false
  // A large workspace is not built here. It only counts as built if nothing has changed since its last build.
  if (state.currentReading.store.files().uris.length > QUICK_BUILD.files)
    return takeSnapshot(state, uri) === state.currentReading.store.groupOf(uri).lastBuilt
  const deadline = performance.now() + QUICK_BUILD.ms
  return buildUntilKeystroke(state, uri, () => performance.now() > deadline)
}

/** Adds Helm values files to a file's group, and reads the new ones. */
async function addValues(state: WorkspaceState, uri: string, values: readonly string[]): Promise<void> {
  await state.currentReading.listed
  const groupValues = state.currentReading.store.groupOf(uri).values
  const newValues = [...new Set(values)].filter(valuesUri => !groupValues.has(valuesUri))
  for (const valuesUri of newValues) groupValues.add(valuesUri)
  if (newValues.length > 0) await readAgain(state, newValues)
}

function notifyRead(state: WorkspaceState): void {
  for (const listener of state.readListeners) listener()
}
