import type { DetectionSettings } from '../analyzers/find-analyzer.ts'
import type { FindDownload } from '../api/download.ts'
import type { ExplainOptions } from '../api/explanation.ts'
import type { TargetDefinition } from '../api/target.ts'
import { flatMap } from '../base/flat-map.ts'
import { createMemo, memoizeByObject, memoizeLast, once } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { onceTask, runSync, type Task } from '../base/task.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { type Cluster, type ClusterReader, createClusterReader, getClusterPart } from './cluster.ts'
import { getDownloads } from './downloads.ts'
import { findKustomizeUses, withKustomizeUse } from './kustomize/find-uses.ts'
import type { FindKustomizeUse } from './kustomize/kustomize-use.ts'
import { type Project, readProject, searchFiles } from './project.ts'
import { createFirstRevisions, type Revisions, updateRevisions } from './revisions.ts'
import { isSameFile, type SourceFile } from './source-file.ts'
import { createTargetNamer, findTargets, type TargetSettings, type Targets } from './targets.ts'

/** The files at one moment. It is immutable, and the only way to get the objects of several files. */
export interface Snapshot {
  /** By URI. */
  files: ReadonlyMap<string, SourceFile>
  /** The snapshot with other files; undefined removes one. It shares everything that they do not affect. */
  withFiles(changed: Iterable<readonly [uri: string, file: SourceFile | undefined]>): Snapshot
  /** The same files with these targets in place of the search, or with the search. It shares what it builds with later snapshots. */
  withDefinitions(definitions: readonly TargetDefinition[] | undefined): Snapshot
  /** The same files with another state of the cache. All targets are built again. */
  withDownloads(findDownload: FindDownload | undefined): Snapshot
  settings: SnapshotSettings
  /** What is applied. Problems and answers are about these. */
  targets(): Task<Targets>
  /**
   * All objects with the names in their files, for features that edit or navigate text, and for files that are not
   * applied to a cluster. They have the namespace and the labels on which all overlays agree.
   */
  written(): Cluster
  writtenObjects(): readonly KubernetesObject[]
  writtenObjectsIn(file: SourceFile): readonly KubernetesObject[]
  findKustomizeUse: FindKustomizeUse
  project(): Project
  /** The name of a target, or of a part of one, by its path. */
  nameOf(path: string): string
  /** undefined if the file does not have this document (any more). */
  sourceDocument(uri: string, document: YamlDocument): SourceDocument | undefined
  revisions: Revisions
  reader: ClusterReader
  /** Computes a value once for this snapshot. */
  memo<T>(work: (snapshot: Snapshot) => T): T
}

export interface SnapshotSettings extends DetectionSettings, TargetSettings {
  findDownload?: FindDownload | undefined
  /** The path of the folder that names are relative to. Default: the one that all files share. */
  root?: string
  /**
   * What the user has given: one file, options that define targets, or folders. The first two select what is asked. Default:
   * one file if the snapshot has only one.
   */
  input?: { file: string } | 'options' | 'folders' | undefined
}

/** What all snapshots share that follow from one another. */
interface Lineage {
  settings: SnapshotSettings
  reader: ClusterReader
  reuse: Reuse
  /** The results that are kept for other definitions of targets, which are given as JSON. */
  reuseFor(definitions: string): Reuse
}

export function createSnapshot(files: readonly SourceFile[], settings: SnapshotSettings = {}): Snapshot {
  const reader = createClusterReader(settings)
  const lineage = {
    settings,
    reader,
    reuse: createReuse(),
    reuseFor: memoizeLast(() => createReuse()),
  }
  return assembleSnapshot(new Map(files.map(file => [file.uri, file])), createFirstRevisions(), lineage)
}

const sourcesByDocument = memoizeByObject(
  (file: SourceFile) => new Map(file.documents().map(source => [source.document.document, source])),
)

/**
 * Makes the immutable view of a set of files. Nothing is read or built before it is asked for. `lineage` is shared with
 * the snapshots of earlier edits, so that unchanged results are reused.
 */
function assembleSnapshot(files: ReadonlyMap<string, SourceFile>, revisions: Revisions, lineage: Lineage): Snapshot {
  const { settings, reader, reuse } = lineage
  const overlays = settings.targets?.flatMap(({ kustomize }) => kustomize ?? [])
  const project = once(() => readProject([...files.values()], getDownloads(settings.findDownload), reuse, overlays))
  const withDefinitionsAsJson = memoizeLast(json =>
    assembleSnapshot(files, revisions, {
      ...lineage,
      settings: { ...settings, targets: JSON.parse(json) ?? undefined },
      reuse: lineage.reuseFor(json),
    }),
  )
  const targets = onceTask(function* () {
    yield* searchFiles(files.values())
    return yield* findTargets(project(), settings, revisions.structure, reuse)
  })
  const namer = once(() =>
    createTargetNamer(settings.root ? [`${settings.root}/`] : Array.from(files.values(), ({ path }) => path)),
  )
  const snapshot: Snapshot = {
    files,
    withFiles: changed => withFiles(snapshot, changed, lineage),
    withDefinitions(definitions) {
      const json = JSON.stringify(definitions ?? null)
      return json === JSON.stringify(settings.targets ?? null) ? snapshot : withDefinitionsAsJson(json)
    },
    withDownloads: findDownload =>
      findDownload === settings.findDownload
        ? snapshot
        : createSnapshot([...files.values()], { ...settings, findDownload }),
    settings,
    targets,
    ...createWrittenView({ files, project, targets, revisions }, lineage),
    project,
    nameOf: path => namer()(path),
    sourceDocument(uri, document) {
      const file = files.get(uri)
      return file && sourcesByDocument(file).get(document)
    },
    revisions,
    reader,
    memo: work => memo(work),
  }
  const memo = createMemo(snapshot)
  return snapshot
}

/** The members of a snapshot that are about the objects as they are written. */
function createWrittenView(
  { files, project, targets, revisions }: Pick<Snapshot, 'files' | 'project' | 'targets' | 'revisions'>,
  { reader, reuse }: Lineage,
): Pick<Snapshot, 'written' | 'writtenObjects' | 'writtenObjectsIn' | 'findKustomizeUse'> {
  const uses = once(() => reuse('uses', [revisions.structure], () => findKustomizeUses(project(), runSync(targets()))))
  const writtenObjectsIn = (file: SourceFile) =>
    !file.isForHelm || project().isTaken(file.path) ? withKustomizeUse(file, uses()(file.uri), reuse) : []
  const writtenObjects = once(() => flatMap(files.values(), writtenObjectsIn))
  return {
    written: once(() => reader.read(writtenObjects(), 'written', reuse)),
    writtenObjects,
    writtenObjectsIn,
    findKustomizeUse: uri => uses()(uri),
  }
}

/** The snapshot after an edit. A file that maps to undefined is deleted. */
function withFiles(snapshot: Snapshot, changed: Parameters<Snapshot['withFiles']>[0], lineage: Lineage): Snapshot {
  const files = new Map(snapshot.files)
  let { revisions } = snapshot
  let isAdded = false
  for (const [uri, after] of changed) {
    const before = files.get(uri)
    if (before !== after) revisions = updateRevisions(revisions, { before, after }, snapshot.project)
    isAdded ||= before === undefined && after !== undefined
    if (after) files.set(uri, after)
    else files.delete(uri)
  }
  // The order of the files decides between equal objects, and must not depend on the order of the changes.
  return assembleSnapshot(
    isAdded ? new Map([...files].sort(([a], [b]) => (a < b ? -1 : 1))) : files,
    revisions,
    lineage,
  )
}

/** The snapshot with exactly these files. Where it has the same already, it keeps them with all that was read from them. */
export function withAllFiles(snapshot: Snapshot, files: readonly SourceFile[]): Snapshot {
  const wanted = new Map(files.map(file => [file.uri, file]))
  const uris = [...new Set([...snapshot.files.keys(), ...wanted.keys()])]
  return snapshot.withFiles(
    uris.flatMap(uri =>
      isSameFile(snapshot.files.get(uri), wanted.get(uri)) ? [] : [[uri, wanted.get(uri)] as const],
    ),
  )
}

/** Does the slow part of `written` with pauses. */
export function* preloadWritten(snapshot: Snapshot): Task<void> {
  let count = 0
  for (const file of snapshot.files.values()) {
    for (const object of snapshot.writtenObjectsIn(file)) {
      getClusterPart(object)
      snapshot.reader.policyOf(object)
    }
    if (++count % 50 === 0) yield
  }
}

/**
 * Each question can need other releases of the charts, so it gets a new budget for rendering. Questions in comments share
 * that of their files.
 */
export const renewBudget = (snapshot: Snapshot): void => snapshot.project().charts.budget.renew()

/** The snapshot with the target that a question defines. */
export const snapshotForTarget = (snapshot: Snapshot, { target }: Pick<ExplainOptions, 'target'>): Snapshot =>
  typeof target === 'object' ? snapshot.withDefinitions([target]) : snapshot
