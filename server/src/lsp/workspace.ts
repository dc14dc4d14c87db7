import type { Task } from '../base/task.ts'
import { openTextIndex, type TextIndex } from '../workspace/text-index.ts'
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
  around(uri: string): { index: TextIndex; isRead: boolean }
  /** The same, after all files were read. */
  whenRead(uri: string): Promise<TextIndex>
  /** Builds the changed kustomizations with pauses, which `around` cannot make. Returns false if `isStale` stopped it. */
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

  const groupOf = (uri: string): string => {
    // What is deployed is another state of the same objects.
    if (uri.startsWith(`${RENDERED_SCHEME}:`)) return uri
    const configuration = host.configurationFor(uri)
    return configuration?.uri ?? folderOf(uri, world.folders) ?? world.folders[0] ?? ''
  }

  const isIgnored = (uri: string): boolean => host.configurationFor(uri)?.ignores(uri) === true

  const indexOf = (uri: string): TextIndex => {
    const group = groupOf(uri)
    const index = world.groups.get(group) ?? openTextIndex()
    world.groups.set(group, index)
    return index
  }

  /** Includes the edits since the last call. */
  function sync(): void {
    for (const document of documents.all()) {
      const { uri, revision } = document
      if (world.revisions.get(uri) === revision) continue
      world.revisions.set(uri, revision)
      const index = indexOf(uri)
      index.put(uri, isIgnored(uri) ? undefined : document.stream(index.get(uri)))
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
      const index = indexOf(uri)
      if (!index.buildStep()) return true
      while (index.buildStep()) yield
    }
  }

  async function whenBuilt(uri: string, isStale = () => false): Promise<boolean> {
    return (await runCancellable(build(uri), isStale)) ?? false
  }

  async function readFile(uri: string, at: WorkspaceState): Promise<void> {
    const text = isIgnored(uri) ? undefined : await files?.read(uri)
    if (at !== world || documents.get(uri)) return
    indexOf(uri).put(uri, text === undefined ? undefined : parseStream(text))
  }

  async function readAgain(uris: readonly string[]): Promise<void> {
    const at = world
    const before = await totalOf(at)
    for (const uri of uris) await readFile(uri, at)
    if (at === world && at.isRead && (await totalOf(at)) !== before) tell()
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
    around(uri) {
      sync()
      world.wasAsked ||= !world.isRead
      return { index: indexOf(uri), isRead: world.isRead }
    },
    async whenRead(uri) {
      for (let at: WorkspaceState | undefined; at !== world; ) {
        at = world
        await at.reading
        await whenBuilt(uri)
      }
      return indexOf(uri)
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

/** All cached data, which is discarded as a whole. */
interface WorkspaceState {
  folders: readonly string[]
  groups: Map<string, TextIndex>
  /** The open files, as they are in the indexes. */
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

function* sumStates({ groups }: WorkspaceState): Task<number> {
  let sum = 0
  for (const index of groups.values()) {
    while (index.buildStep()) yield
    sum += index.state()
  }
  return sum
}

const totalOf = (world: WorkspaceState) => runCancellable(sumStates(world), () => false)

const folderOf = (uri: string, folders: readonly string[]): string | undefined =>
  folders.findLast(folder => uri.startsWith(folder.endsWith('/') ? folder : `${folder}/`))
