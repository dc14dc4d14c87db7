import type { Task } from '../base/task.ts'
import { createSnapshot, type Snapshot } from '../workspace/snapshot.ts'
import { editedFile, type SourceFile } from '../workspace/source-file.ts'
import type { YamlStream } from '../yaml/document.ts'
import { parseStream } from '../yaml/stream.ts'
import type { OpenDocuments } from './documents.ts'
import type { Environment } from './environment.ts'
import type { FileSource } from './file-source.ts'
import { RENDERED_SCHEME } from './protocol.ts'
import { nextTurn, runCancellable } from './turn.ts'

/**
 * The contents of the files related to the open ones. Files are related if they share a configuration file, or without
 * one, a folder of the workspace. For open files, the editor's content is used.
 */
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
  folders(): readonly string[]
  /** Everything has to be read again, because of other folders or configurations. */
  restart(folders?: readonly string[]): void
}

export interface WorkspaceSource {
  host: Environment
  files: FileSource | undefined
  documents: OpenDocuments
}

/** Reading this long without checking for messages is not noticeable. */
const BREATH_MS = 10

export function watchWorkspace({ host, files, documents }: WorkspaceSource): Workspace {
  const listeners: (() => void)[] = []
  const tell = () => listeners.map(listener => listener())
  let world = emptyState([])

  const groupNameOf = (uri: string): string => {
    // What is deployed is another state of the same objects.
    if (uri.startsWith(`${RENDERED_SCHEME}:`)) return uri
    const configuration = host.configurationFor(uri)
    return configuration?.uri ?? folderOf(uri, world.folders) ?? world.folders[0] ?? ''
  }

  const isIgnored = (uri: string): boolean => host.configurationFor(uri)?.ignores(uri) === true

  function groupOf(uri: string): FileGroup {
    const name = groupNameOf(uri)
    const group = world.groups.get(name) ?? { snapshot: createSnapshot([]), changed: new Map() }
    world.groups.set(name, group)
    return group
  }

  function fileAt(uri: string): SourceFile | undefined {
    const { snapshot, changed } = groupOf(uri)
    return (changed.has(uri) ? changed : snapshot.files).get(uri)
  }

  function put(uri: string, stream: YamlStream | undefined): void {
    if (stream !== fileAt(uri)?.stream()) groupOf(uri).changed.set(uri, stream && editedFile(uri, stream))
  }

  function snapshotOf(uri: string): Snapshot {
    const group = groupOf(uri)
    if (group.changed.size > 0) group.snapshot = group.snapshot.withFiles(group.changed)
    group.changed.clear()
    return group.snapshot
  }

  /** Includes the edits since the last call. */
  function sync(): void {
    for (const document of documents.all()) {
      const { uri, revision } = document
      if (world.revisions.get(uri) === revision) continue
      world.revisions.set(uri, revision)
      put(uri, isIgnored(uri) ? undefined : document.stream(fileAt(uri)?.stream()))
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

  async function readFile(uri: string, at: WorkspaceState): Promise<void> {
    const text = isIgnored(uri) ? undefined : await files?.read(uri)
    if (at !== world || documents.get(uri)) return
    put(uri, text === undefined ? undefined : parseStream(text))
    // Reading the objects of all files at once would block the first request.
    fileAt(uri)?.objects()
  }

  async function readAgain(uris: readonly string[]): Promise<void> {
    const at = world
    let isChanged = false
    for (const uri of uris) {
      const before = textOf(fileAt(uri))
      await readFile(uri, at)
      isChanged ||= textOf(fileAt(uri)) !== before
    }
    if (at === world && at.isRead && isChanged) tell()
  }

  async function readAll(at: WorkspaceState): Promise<void> {
    let begun = performance.now()
    for (const uri of (await files?.list(at.folders)) ?? []) {
      if (at !== world) return
      await readFile(uri, at)
      if (performance.now() - begun < BREATH_MS) continue
      await nextTurn()
      begun = performance.now()
    }
    at.isRead = true
    if (at === world && at.wasAsked) tell()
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
    folders: () => world.folders,
    onRead: listener => void listeners.push(listener),
    restart(folders = world.folders) {
      world = emptyState(folders)
      world.reading = readAll(world)
    },
  }
}

/** Related files. Their changes are collected until someone asks, because each snapshot has its own list of files. */
interface FileGroup {
  snapshot: Snapshot
  changed: Map<string, SourceFile | undefined>
}

const textOf = (file: SourceFile | undefined): string | undefined =>
  file
    ?.stream()
    .documents.map(({ document }) => document.text)
    .join('')

/** All cached data, which is discarded as a whole. */
interface WorkspaceState {
  folders: readonly string[]
  groups: Map<string, FileGroup>
  /** The open files, as they are in the groups. */
  revisions: Map<string, number>
  isRead: boolean
  /** A request had to be answered before all files were read. */
  wasAsked: boolean
  reading: Promise<void>
}

const emptyState = (folders: readonly string[]): WorkspaceState => ({
  folders,
  groups: new Map(),
  revisions: new Map(),
  isRead: false,
  wasAsked: false,
  reading: Promise.resolve(),
})

const folderOf = (uri: string, folders: readonly string[]): string | undefined =>
  folders.findLast(folder => uri.startsWith(folder.endsWith('/') ? folder : `${folder}/`))
