import type { RemoteSource } from '../api/download.ts'
import { isGoFile } from '../base/file-names.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import type { Reuse } from '../base/reuse.ts'
import type { Task } from '../base/task.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { findAssertionFiles, listFilesUsedByTest } from './assertion-files.ts'
import { type Charts, findCharts } from './charts/find-charts.ts'
import type { Downloads } from './downloads.ts'
import { deployerKindOf, mayHaveEntryPoint } from './gitops/kinds.ts'
import { literalDocument, literalObject } from './gitops/literal.ts'
import { hasPatchDirective } from './kustomize/directives.ts'
import { listGeneratorFiles } from './kustomize/generators.ts'
import { listHelmChartFiles } from './kustomize/helm-charts.ts'
import {
  folderPath,
  isKustomization,
  type Kustomization,
  listKustomizationInputs,
  readKustomization,
  resolvePath,
  toKustomization,
} from './kustomize/kustomization.ts'
import { type Resource, toResource } from './kustomize/resource.ts'
import type { SourceFile } from './source-file.ts'

/** The files and kustomizations, by their paths. */
export interface Project {
  /** The kustomizations that are deployed. */
  overlays: readonly Kustomization[]
  charts: Charts
  /** The files that belong to no kustomization and no chart. */
  plainFiles: readonly string[]
  files: readonly SourceFile[]
  /** The files that can contain an entry point of Flux or Argo CD. */
  entryFiles(): readonly string[]
  /** A document as this project reads it. */
  read(document: YamlDocument): YamlDocument
  kustomizationAt(folder: string): Kustomization | undefined
  /** It also finds the downloaded files that a deployment has asked for. */
  fileAt(path: string): SourceFile | undefined
  /** undefined if the source was not downloaded. */
  downloadedFiles(source: RemoteSource | undefined): readonly SourceFile[] | undefined
  documentsAt(path: string): readonly SourceDocument[]
  resourcesAt(path: string): readonly Resource[]
  /** What is meant for a kustomization, although none takes it in: the files next to it, and what its comments name. */
  optionalFor(kustomization: Kustomization): readonly string[]
  /** Everything that the build of a kustomization reads. A file that is missing is its path. */
  filesFor(kustomization: Kustomization): readonly (SourceFile | Kustomization | string)[]
  has(path: string): boolean
  isPlain(path: string): boolean
  /** It is next to a kustomization, and none takes it in or names it in a comment. */
  isLeftOut(path: string): boolean
  isTaken(path: string): boolean
  isPatch(path: string): boolean
  /** A test of Chainsaw compares objects with it. */
  isAssertion(path: string): boolean
}

const kustomizationsIn = memoizeByObject((file: SourceFile) =>
  isKustomization(file.uri) ? file.documents().flatMap(readKustomization).slice(0, 1) : [],
)
export const isEntryFile = memoizeByObject(
  (file: SourceFile) => !isKustomization(file.path) && mayHaveEntryPoint(file.text()),
)
const resourcesIn = memoizeByObject((file: SourceFile) => file.objects().flatMap(object => object.memo(asResource)))
const folderOf = memoizeByObject((file: SourceFile) => resolvePath(file.path, '..'))

const asResource = (object: KubernetesObject): Resource[] =>
  object.outerPath.length === 0 && !hasPatchDirective(object)
    ? [toResource(deployerKindOf(object) ? literalObject(object) : object)]
    : []

/** Does the slow part of `readProject` with pauses: the search in the text of each new file. */
export function* searchFiles(files: Iterable<SourceFile>): Task<void> {
  let count = 0
  for (const file of files) {
    kustomizationsIn(file)
    listFilesUsedByTest(file)
    if (++count % 100 === 0) yield
  }
}

/** `chosen`: the folders of the overlays, instead of the kustomizations that no other one takes in. */
export function readProject(
  sourceFiles: readonly SourceFile[],
  downloads: Downloads,
  reuse: Reuse,
  chosen?: readonly string[],
): Project {
  const files = new Map(sourceFiles.map(file => [file.path, file]))
  const byFolder = new Map(
    sourceFiles
      .flatMap(kustomizationsIn)
      .toReversed()
      .map(kustomization => [kustomization.folder, kustomization]),
  )
  const kustomizations = [...byFolder.values()].reverse()
  const taken = new Set(kustomizations.flatMap(listKustomizationInputs))
  const patches = new Set(kustomizations.flatMap(kustomization => kustomization.patches))
  const commented = new Set(kustomizations.flatMap(kustomization => kustomization.commented))
  const charts = findCharts(files, downloads, reuse)
  const fileAt = (path: string) => files.get(path) ?? downloads.fileAt(path)
  const assertions = findAssertionFiles(sourceFiles)
  const others = sourceFiles
    .filter(({ path }) => !assertions.has(path) && !isGoFile(path))
    .filter(({ path, outputOf }) => !outputOf && !taken.has(path) && !charts.isOfChart(path))
    .filter(({ path, unreadReason }) => !isKustomization(path) || unreadReason !== undefined)
  const othersIn = once(() => groupBy(others, folderOf))
  const plain = new Set(
    others.flatMap(file => (byFolder.has(folderOf(file)) || commented.has(file.path) ? [] : file.path)),
  )
  const optionalFor = memoize(({ folder, commented }: Kustomization) => {
    if (!byFolder.has(folder)) return []
    const next = (othersIn().get(folder) ?? []).map(({ path }) => path)
    return [...new Set([...next, ...commented.filter(path => !taken.has(path))])]
  })
  const chosenAt = (folder: string) => byFolder.get(folderPath(folder))
  return {
    charts,
    overlays: chosen
      ? chosen.flatMap(folder => chosenAt(folder) ?? [])
      : withCycles(
          kustomizations.filter(({ folder }) => !taken.has(folder) && !commented.has(folder)),
          byFolder,
        ),
    plainFiles: [...plain],
    files: sourceFiles,
    entryFiles: once(() =>
      sourceFiles.flatMap(file => (isEntryFile(file) && !charts.isOfChart(file.path) ? file.path : [])),
    ),
    read: document => document,
    kustomizationAt: folder => byFolder.get(folder),
    fileAt,
    downloadedFiles(source) {
      const folder = source && downloads.folderOf(source)
      return folder === undefined ? undefined : downloads.filesIn(folder)
    },
    documentsAt: path => files.get(path)?.documents() ?? [],
    resourcesAt(path) {
      const file = fileAt(path)
      return file ? resourcesIn(file) : []
    },
    optionalFor,
    filesFor(overlay) {
      const paths = new Set([overlay.folder])
      const at = (path: string) => (path === overlay.folder ? overlay : byFolder.get(path))
      for (const path of paths) {
        const by = at(path)
        for (const inner of by
          ? [
              ...listKustomizationInputs(by),
              ...optionalFor(by),
              ...listGeneratorFiles(by),
              ...(byFolder.has(by.folder) ? listHelmChartFiles(by, charts) : []),
            ]
          : [])
          paths.add(inner)
      }
      return Array.from(paths, path => at(path) ?? fileAt(path) ?? path)
    },
    has: path => files.has(path),
    isPlain: path => plain.has(path),
    isLeftOut: path =>
      files.has(path) && !assertions.has(path) && !plain.has(path) && !taken.has(path) && !commented.has(path),
    isTaken: path => taken.has(path),
    isPatch: path => patches.has(path),
    isAssertion: path => assertions.has(path),
  }
}

/** The paths of the files in a result of `filesFor`. */
export const listInputPaths = (inputs: ReturnType<Project['filesFor']>): string[] =>
  inputs.map(input =>
    typeof input === 'string' ? input : 'path' in input ? input.path : resolvePath(input.object.uri),
  )

const literalResources = memoizeByObject((resources: readonly Resource[]) => resources.map(literalResource))
const literalResource = memoizeByObject((resource: Resource) => {
  const object = literalObject(resource.object)
  return object === resource.object ? resource : toResource(object)
})
const literalKustomization = memoizeByObject((written: Kustomization) => {
  const object = literalObject(written.object)
  return object === written.object ? written : toKustomization(object)
})

/** The files as Flux and Argo CD read them. */
export const toLiteralProject = (project: Project): Project => ({
  ...project,
  read: literalDocument,
  resourcesAt: path => literalResources(project.resourcesAt(path)),
  kustomizationAt(folder) {
    const written = project.kustomizationAt(folder)
    return written && literalKustomization(written)
  },
})

/** Kustomizations that only take in each other have no root, so the first one is used as the root. */
function withCycles(roots: readonly Kustomization[], byFolder: ReadonlyMap<string, Kustomization>): Kustomization[] {
  const reached = new Set<Kustomization>()
  return [...roots, ...byFolder.values()].filter(root => {
    if (reached.has(root)) return false
    const included = new Set([root])
    for (const kustomization of included) {
      reached.add(kustomization)
      for (const path of [...listKustomizationInputs(kustomization), ...kustomization.commented]) {
        const inner = byFolder.get(path)
        if (inner && !reached.has(inner)) included.add(inner)
      }
    }
    return true
  })
}
