import type { Task } from '../base/task.ts'
import { CONFIG_FILE } from '../config/config.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import { editedFile, type SourceFile } from '../workspace/source-file.ts'
import type { OpenDocuments } from './documents.ts'
import type { Environment } from './environment.ts'
import { createGroup, type FileGroup } from './file-groups.ts'
import { chartFoldersIn, isChartYaml, isManifestName } from './file-kinds.ts'
import type { ListedFiles, ListFiles } from './file-source.ts'
import { RENDERED_SCHEME } from './protocol.ts'
import { nextTurn, runCancellable } from './turn.ts'

/** The contents of the files related to the open ones. For open files, the editor's content is used. */
export interface Workspace {
  /** The current related files; incomplete while files are still being read. */
  current(uri: string): { snapshot: Snapshot; isRead: boolean }
  /** The same, after all files were read. */
  whenRead(uri: string): Promise<Snapshot>
  /** Builds the changed kustomizations with pauses, which its users cannot make. Returns false if `isStale` stopped it. */
  whenBuilt(uri: string, isStale: () => boolean): Promise<boolean>
  /** Files were created, changed or deleted. */
  changed(uris: readonly string[]): Promise<void>
  /** Calls back after files were read, because earlier results may be wrong. */
  onRead(listener: () => void): void
  /** Calls back when the charts and the configurations of the folders are known. */
  onListed(listener: (files: ListedFiles) => void): void
  configurationFor: Environment['configurationFor']
  /** The URI that the configuration of a file has, or would have. It is the same for related files. */
  groupOf(uri: string): string
  /** Reads values for the charts that are related to a file, even from outside the workspace. */
  addValues(uri: string, values: readonly string[]): Promise<void>
  setVersion(uri: string, kubernetesVersion: string | undefined): void
  charts(): ListedFiles['charts']
  folders(): readonly string[]
  /** Everything has to be read again, because of other folders or configurations. */
  restart(folders?: readonly string[]): void
}

export interface WorkspaceSource {
  host: Environment
  list: ListFiles | undefined
  documents: OpenDocuments
}

/** Reading this long without checking for messages is not noticeable. */
const BREATH_MS = 10

export function watchWorkspace({ host, list, documents }: WorkspaceSource): Workspace {
  const listeners: (() => void)[] = []
  const tell = () => listeners.map(listener => listener())
  let onListed = (_: ListedFiles) => {}
  const versions = new Map<string, string | undefined>()
  let world = emptyState([])

  const configurationFor = (uri: string) => host.configurationFor(uri) ?? world.files.configurationFor?.(uri)

  const groupNameOf = (uri: string): string => {
    // What a cluster has is another state of the same objects.
    if (uri.startsWith(`${RENDERED_SCHEME}:`)) return uri
    const folder = folderOf(uri, world.folders) ?? world.folders[0] ?? ''
    return configurationFor(uri)?.uri ?? `${folder.replace(/\/$/, '')}/${CONFIG_FILE}`
  }

  const isIgnored = (uri: string): boolean => configurationFor(uri)?.ignores(uri) === true

  /** A chart needs all of its files, also those that are not checked. */
  function isWanted(uri: string): boolean {
    const chart = world.files.charts.chartFileOf(uri)
    return (chart !== undefined && !isIgnored(chart)) || !isIgnored(uri)
  }

  function groupOf(uri: string): FileGroup {
    const name = groupNameOf(uri)
    const group = world.groups.get(name) ?? createGroup(name, configurationFor(uri))
    world.groups.set(name, group)
    return group
  }

  const groupsNaming = (uri: string): FileGroup[] => [...world.groups.values()].filter(({ values }) => values.has(uri))

  const fileAt = (uri: string) => (groupsNaming(uri)[0] ?? groupOf(uri)).fileAt(uri)

  function put(uri: string, file: SourceFile | undefined): void {
    const kept = file && isIgnored(uri) ? { ...file, objects: () => [] } : file
    groupOf(uri).put(uri, isWanted(uri) ? kept : undefined)
    for (const group of groupsNaming(uri)) group.put(uri, kept)
  }

  const snapshotOf = (uri: string): Snapshot => groupOf(uri).snapshot(versions.get(groupNameOf(uri)))

  /** Includes the edits since the last call. */
  function sync(): void {
    for (const document of documents.all()) {
      const { uri, revision } = document
      if (world.revisions.get(uri) === revision) continue
      world.revisions.set(uri, revision)
      put(uri, editedFile(uri, document.stream(fileAt(uri)?.stream())))
    }
    for (const uri of world.revisions.keys()) {
      if (documents.get(uri)) continue
      world.revisions.delete(uri)
      void readAgain([uri])
    }
  }

  /** Files can be edited during each pause. */
  function* build(uri: string): Task<true> {
    for (;;) {
      sync()
      const snapshot = snapshotOf(uri)
      yield* snapshot.deployments()
      sync()
      if (snapshot === snapshotOf(uri)) return true
    }
  }

  async function whenBuilt(uri: string, isStale = () => false): Promise<boolean> {
    return (await runCancellable(build(uri), isStale)) ?? false
  }

  /** Returns whether the file has changed. */
  async function readFile(uri: string, at: WorkspaceState): Promise<boolean> {
    const isValues = groupsNaming(uri).length > 0
    const file = isValues || isWanted(uri) ? await at.files.read(uri, isValues) : undefined
    if (at !== world) return false
    // Whether an open file is needed can depend on what is known now.
    if (documents.get(uri) && !fileAt(uri)) at.revisions.delete(uri)
    if (documents.get(uri)) return false
    const before = fileAt(uri)
    const isChanged = before?.text() !== file?.text() || before?.bytes !== file?.bytes
    put(uri, isChanged ? file : before)
    // Reading the objects of all files at once would block the first request.
    if (!file?.isForHelm) fileAt(uri)?.objects()
    return isChanged
  }

  async function readAgain(uris: readonly string[]): Promise<void> {
    const at = world
    await at.listing
    let isChanged = false
    for (const uri of uris) {
      const { charts } = at.files
      if (!isManifestName(uri) && !charts.chartFileOf(uri) && !fileAt(uri) && groupsNaming(uri).length === 0) continue
      isChanged = (await readFile(uri, at)) || isChanged
      // The other files of a new chart were never listed.
      const isNewChart = isChartYaml(uri) && !charts.all.has(uri) && (await at.files.read(uri, false)) !== undefined
      if (at === world && isNewChart && !at.relisted.has(uri)) return restart(at.folders, at.relisted.add(uri))
    }
    if (at === world && at.isRead && isChanged) tell()
  }

  async function readAll(at: WorkspaceState): Promise<void> {
    let begun = performance.now()
    await at.listing
    const named = () => [...at.groups.values()].flatMap(({ values }) => [...values])
    for (const uris of [() => at.files.uris, named]) {
      for (const uri of uris()) {
        if (at !== world) return
        await readFile(uri, at)
        if (performance.now() - begun < BREATH_MS) continue
        await nextTurn()
        begun = performance.now()
      }
    }
    at.isRead = true
    if (at === world && at.wasAsked) tell()
  }

  function restart(folders = world.folders, relisted?: Set<string>): void {
    const at = { ...emptyState(folders), ...(relisted && { relisted, wasAsked: true }) }
    world = at
    at.listing = (async () => {
      at.files = (await list?.(folders)) ?? at.files
      // The open files can belong to other groups now.
      if (at.files.configurationFor) Object.assign(at, { groups: new Map(), revisions: new Map() })
      if (at === world) onListed(at.files)
    })()
    at.reading = readAll(at)
  }

  return {
    current(uri) {
      sync()
      world.wasAsked ||= !world.isRead
      return { snapshot: snapshotOf(uri), isRead: world.isRead }
    },
    async whenRead(uri) {
      for (let at: WorkspaceState | undefined; at !== world; ) {
        at = world
        await at.reading
        await whenBuilt(uri)
      }
      return snapshotOf(uri)
    },
    whenBuilt,
    changed: readAgain,
    onRead: listener => void listeners.push(listener),
    onListed(listener) {
      onListed = listener
    },
    configurationFor,
    groupOf: groupNameOf,
    async addValues(uri, values) {
      const added = values.filter(one => !groupOf(uri).values.has(one))
      for (const one of added) groupOf(uri).values.add(one)
      if (added.length > 0) await readAgain(added)
    },
    setVersion: (uri, version) => void versions.set(groupNameOf(uri), version),
    charts: () => world.files.charts,
    folders: () => world.folders,
    restart: folders => restart(folders),
  }
}

/** All cached data, which is discarded as a whole. */
interface WorkspaceState {
  folders: readonly string[]
  files: ListedFiles
  groups: Map<string, FileGroup>
  /** The open files, as they are in the groups. */
  revisions: Map<string, number>
  /** Each Chart.yaml that has led to a new list. One in a hidden folder is never in the list. */
  relisted: Set<string>
  isRead: boolean
  /** A request had to be answered before all files were read. */
  wasAsked: boolean
  listing: Promise<void>
  reading: Promise<void>
}

const emptyState = (folders: readonly string[]): WorkspaceState => ({
  folders,
  files: { uris: [], charts: chartFoldersIn([]), read: async () => undefined },
  groups: new Map(),
  revisions: new Map(),
  relisted: new Set(),
  isRead: false,
  wasAsked: false,
  listing: Promise.resolve(),
  reading: Promise.resolve(),
})

const folderOf = (uri: string, folders: readonly string[]): string | undefined =>
  folders.findLast(folder => uri.startsWith(folder.endsWith('/') ? folder : `${folder}/`))
