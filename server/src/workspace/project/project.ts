import type { RemoteSource } from '../../api/download.ts'
import {
  isArchive,
  isGoFile,
  isKustomization,
  isScriptFileName,
  isTerraformFile,
  KUSTOMIZATION_FILES,
  toTypedPath,
} from '../../base/file-names.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import { createReuse, type Reuse } from '../../base/reuse.ts'
import type { Task } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { createChartBudget, type RenewChartBudget } from '../charts/budget.ts'
import { type Charts, findCharts } from '../charts/find-charts.ts'
import { deployerKindOf, mayHaveEntryPoint } from '../files/deployers.ts'
import type { Downloads } from '../files/downloads.ts'
import { literalDocument, literalObject } from '../files/literal.ts'
import { folderPath, resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { type Resource, toResource } from '../targets/resource.ts'
import { findAssertionFiles, listFilesUsedByTest } from './assertion-files.ts'
import { hasPatchDirective } from './directives.ts'
import { listGeneratorFiles, listHelmChartFiles } from './generator-inputs.ts'
import { type Kustomization, listKustomizationInputs, readKustomization, toKustomization } from './kustomization.ts'

/** An index of the files, kustomizations and charts by path, with the role of each file. */
export interface Project {
  /** The sources that are assumed to add no objects if they cannot be read. */
  assumeEmpty: readonly string[]
  /** Returns a path as .whichrule.yaml would write it. */
  pathFromConfiguration(path: string): string
  /** The top-level kustomizations, or the configured kustomizations if there are any. */
  overlays: readonly Kustomization[]
  charts: Charts
  /** The files that belong to no kustomization and no chart. */
  plainFiles: readonly string[]
  files: readonly SourceFile[]
  /** Returns the files that may contain a Flux or Argo CD entry point. */
  entryFiles(): readonly string[]
  /** Returns the document unchanged, except in a literal project (see `toLiteralProject`). */
  read(document: YamlDocument): YamlDocument
  kustomizationAt(folder: string): Kustomization | undefined
  /** Looks up a file, including downloaded files that a target has already requested. */
  fileAt(path: string): SourceFile | undefined
  /** Returns undefined if the source was not downloaded. */
  downloadedFiles(source: RemoteSource | undefined): readonly SourceFile[] | undefined
  downloads: Pick<Downloads, 'folderOf' | 'list'>
  documentsAt(path: string): readonly SourceDocument[]
  resourcesAt(path: string): readonly Resource[]
  /**
   * Returns a kustomization's disabled inputs: paths in its folder or in its comments that no kustomization includes.
   */
  optionalFor(kustomization: Kustomization): readonly string[]
  /** Returns all inputs of a kustomization's build. A missing file is represented by its path. */
  filesFor(kustomization: Kustomization): readonly (SourceFile | Kustomization | string)[]
  has(path: string): boolean
  isPlain(path: string): boolean
  /** Checks whether a file is next to a kustomization, but no kustomization includes it or names it in a comment. */
  isLeftOut(path: string): boolean
  isIncluded(path: string): boolean
  isPatch(path: string): boolean
  /** In a diff, checks whether only the other version applies the file. It then starts no target. */
  isUnapplied(path: string): boolean
  /** Like `isUnapplied`, for a file with applications. It starts no entry point either. */
  isParked(path: string): boolean
  /** Checks whether a Chainsaw test uses the file as an assertion or patch. */
  isAssertion(path: string): boolean
}

export const readKustomizationFile = memoizeByObject((file: SourceFile) =>
  isKustomization(file.uri) ? file.documents().flatMap(readKustomization).slice(0, 1) : [],
)
export const isEntryFile = memoizeByObject(
  (file: SourceFile) => !isKustomization(file.path) && mayHaveEntryPoint(file.text()),
)
const listFileResources = memoizeByObject((file: SourceFile) =>
  file.objects().flatMap(object => object.memo(asResource)),
)
const getFolder = memoizeByObject((file: SourceFile) => resolvePath(file.path, '..'))

const asResource = (object: KubernetesObject): Resource[] =>
  object.outerPath.length === 0 && !hasPatchDirective(object)
    ? [toResource(deployerKindOf(object) ? literalObject(object) : object)]
    : []

/**
 * Warms the caches for the slow part of `readProject`, the text search in each new file. Yields regularly to keep the
 * editor responsive.
 */
export function* searchFiles(files: Iterable<SourceFile>): Task<void> {
  let count = 0
  for (const file of files) {
    readKustomizationFile(file)
    listFilesUsedByTest(file)
    if (++count % 100 === 0) yield
  }
}

/** What the builds of one version of the files pass on to the next. */
export interface BuildState {
  reuse: Reuse
  renewChartBudget: RenewChartBudget
}

export const createBuildState = (): BuildState => ({ reuse: createReuse(), renewChartBudget: createChartBudget() })

interface ProjectSettings {
  /** The folders of the configured kustomizations. Default: those that no other kustomization includes. */
  configuredOverlays?: readonly string[] | undefined
  unapplied?: UnappliedFiles | undefined
  assumeEmpty?: readonly string[] | undefined
  pathFromConfiguration?: Project['pathFromConfiguration']
}

/** Classifies files as kustomizations, charts and plain files. */
export function readProject(
  sourceFiles: readonly SourceFile[],
  downloads: Downloads,
  { reuse, renewChartBudget }: BuildState,
  { configuredOverlays, unapplied, assumeEmpty = [], pathFromConfiguration = path => path }: ProjectSettings = {},
): Project {
  const files = new Map(sourceFiles.map(file => [file.path, file]))
  const charts = findCharts(files, downloads, reuse, renewChartBudget(sourceFiles, downloads))
  const index = indexKustomizations(sourceFiles)
  const fileAt = (path: string) => files.get(path) ?? downloads.fileAt(path)
  const findDownloadedKustomization = (folder: string) =>
    downloads.list(folder) &&
    KUSTOMIZATION_FILES.flatMap(name => downloads.fileAt(`${folder}/${name}`) ?? []).flatMap(readKustomizationFile)[0]
  const kustomizationAt = (folder: string) => index.byFolder.get(folder) ?? findDownloadedKustomization(folder)
  const roles = assignFileRoles(sourceFiles, index, charts)
  return {
    ...roles,
    isUnapplied: path => unapplied?.paths.has(path) === true,
    isParked: path => unapplied?.parkedPaths.has(path) === true,
    assumeEmpty,
    pathFromConfiguration,
    charts,
    overlays: configuredOverlays
      ? configuredOverlays.flatMap(folder => index.byFolder.get(folderPath(folder)) ?? [])
      : findOverlays(index),
    files: sourceFiles,
    entryFiles: once(() =>
      sourceFiles.flatMap(file => (!charts.isOfChart(file.path) && isEntryFile(file) ? file.path : [])),
    ),
    read: document => document,
    kustomizationAt,
    fileAt,
    downloads,
    downloadedFiles(source) {
      const folder = downloads.folderOf(source)
      return folder === undefined ? undefined : downloads.filesIn(folder)
    },
    documentsAt: path => fileAt(path)?.documents() ?? [],
    resourcesAt(path) {
      const file = fileAt(path)
      return file ? listFileResources(file) : []
    },
    filesFor: overlay => listBuildInputs(overlay, { charts, fileAt, kustomizationAt, optionalFor: roles.optionalFor }),
    has: path => fileAt(path) !== undefined,
    isLeftOut: path => files.has(path) && roles.isLeftOut(path),
  }
}

/** The kustomizations, and the paths that they reference. */
interface KustomizationIndex {
  kustomizations: readonly Kustomization[]
  byFolder: ReadonlyMap<string, Kustomization>
  /** Resources, components and patches. */
  included: ReadonlySet<string>
  /** Also those that are commented out. */
  patches: ReadonlySet<string>
  /** The paths that a kustomization names in a comment. */
  disabled: ReadonlySet<string>
}

/**
 * Indexes the kustomizations by folder, and records the paths that they include. If a folder has several
 * kustomizations, the first wins.
 */
function indexKustomizations(files: readonly SourceFile[]): KustomizationIndex {
  const reversed = files.flatMap(readKustomizationFile).toReversed()
  const byFolder = new Map(reversed.map(kustomization => [kustomization.folder, kustomization]))
  const kustomizations = [...byFolder.values()].reverse()
  const included = new Set(kustomizations.flatMap(listKustomizationInputs))
  return {
    kustomizations,
    byFolder,
    included,
    patches: new Set(
      kustomizations.flatMap(({ patches, commentedPatches }) => [
        ...patches,
        ...commentedPatches.filter(path => !included.has(path)),
      ]),
    ),
    disabled: new Set(kustomizations.flatMap(({ commented }) => commented)),
  }
}

/**
 * Classifies each file by how it is applied. A file that nothing includes is a plain file, unless it is next to a
 * kustomization, or a kustomization disables it.
 */
function assignFileRoles(files: readonly SourceFile[], index: KustomizationIndex, charts: Charts) {
  const { byFolder, included: includedPaths, patches, disabled: disabledPaths } = index
  const testAssertionPaths = findAssertionFiles(files)
  const looseFiles = files
    .filter(({ path }) => !testAssertionPaths.has(path) && !isGoFile(path) && !isArchive(path))
    .filter(({ path, outputOf }) => !outputOf && !includedPaths.has(path) && !charts.isOfChart(path))
    .filter(({ path, unreadReason }) => !isKustomization(path) || unreadReason !== undefined)
    .filter(file => !isScriptFileName(toTypedPath(file)))
    .filter(({ path, unreadReason }) => !isTerraformFile(path) || unreadReason === undefined)
  const looseFilesByFolder = once(() => Map.groupBy(looseFiles, getFolder))
  const plainPaths = new Set(
    looseFiles.flatMap(file => (byFolder.has(getFolder(file)) || disabledPaths.has(file.path) ? [] : file.path)),
  )
  return {
    plainFiles: [...plainPaths],
    optionalFor: memoize((kustomization: Kustomization) => {
      if (!byFolder.has(kustomization.folder)) return []
      const neighbors = (looseFilesByFolder().get(kustomization.folder) ?? []).map(({ path }) => path)
      return [...new Set([...neighbors, ...kustomization.commented.filter(path => !includedPaths.has(path))])]
    }),
    isPlain: (path: string) => plainPaths.has(path),
    isLeftOut: (path: string) =>
      ![testAssertionPaths, plainPaths, includedPaths, disabledPaths].some(paths => paths.has(path)),
    isIncluded: (path: string) => includedPaths.has(path),
    isPatch: (path: string) => patches.has(path),
    isAssertion: (path: string) => testAssertionPaths.has(path),
  }
}

/**
 * Lists the inputs of an overlay's build, recursively. `overlay` takes precedence over the kustomization file in its
 * folder, because Flux or Argo CD may have edited or generated it.
 */
function listBuildInputs(
  overlay: Kustomization,
  {
    charts,
    fileAt,
    optionalFor,
    kustomizationAt: writtenAt,
  }: Pick<Project, 'charts' | 'fileAt' | 'optionalFor' | 'kustomizationAt'>,
): ReturnType<Project['filesFor']> {
  const kustomizationAt = (path: string) => (path === overlay.folder ? overlay : writtenAt(path))
  const listReferencedPaths = (kustomization: Kustomization) => [
    ...listKustomizationInputs(kustomization),
    ...optionalFor(kustomization),
    ...listGeneratorFiles(kustomization),
    ...(writtenAt(kustomization.folder) ? listHelmChartFiles(kustomization, charts) : []),
  ]
  const paths = new Set([overlay.folder])
  for (const path of paths) {
    const kustomization = kustomizationAt(path)
    if (kustomization) for (const referencedPath of listReferencedPaths(kustomization)) paths.add(referencedPath)
  }
  return Array.from(paths, path => kustomizationAt(path) ?? fileAt(path) ?? path)
}

/** The paths of the files in a result of `filesFor`. */
export const listInputPaths = (inputs: ReturnType<Project['filesFor']>): string[] =>
  inputs.map(input => {
    if (typeof input === 'string') return input
    return 'path' in input ? input.path : resolvePath(input.object.uri)
  })

const literalResources = memoizeByObject((resources: readonly Resource[]) => resources.map(literalResource))
const literalResource = memoizeByObject((resource: Resource) => {
  const object = literalObject(resource.object)
  return object === resource.object ? resource : toResource(object)
})
const literalKustomization = memoizeByObject((written: Kustomization) => {
  const object = literalObject(written.object)
  return object === written.object ? written : toKustomization(object)
})

/**
 * Returns a view of the project as Flux and Argo CD read it: "${port}" and "{{path}}" are literal text instead of
 * unknown values.
 */
export const toLiteralProject = (project: Project): Project => ({
  ...project,
  read: literalDocument,
  resourcesAt: path => literalResources(project.resourcesAt(path)),
  kustomizationAt(folder) {
    const written = project.kustomizationAt(folder)
    return written && literalKustomization(written)
  },
})

/**
 * Finds the kustomizations that no other kustomization includes. In an include cycle, the first member counts as the
 * root.
 */
function findOverlays({ kustomizations, byFolder, included, disabled }: KustomizationIndex): Kustomization[] {
  const roots = kustomizations.filter(({ folder }) => !included.has(folder) && !disabled.has(folder))
  const visitedKustomizations = new Set<Kustomization>()
  return [...roots, ...byFolder.values()].filter(root => {
    if (visitedKustomizations.has(root)) return false
    const descendants = new Set([root])
    for (const kustomization of descendants) {
      visitedKustomizations.add(kustomization)
      for (const path of [...listKustomizationInputs(kustomization), ...kustomization.commented]) {
        const child = byFolder.get(path)
        if (child && !visitedKustomizations.has(child)) descendants.add(child)
      }
    }
    return true
  })
}

/**
 * Lists the objects embedded in strings in these files. Skips chart files, because values are not objects and templates
 * are not rendered yet.
 */
export const embeddedInFiles = (paths: Iterable<string>, { fileAt, charts }: Project): KubernetesObject[] =>
  [...paths].flatMap(path => (charts.isOfChart(path) ? [] : (fileAt(path) ?? []))).flatMap(listEmbeddedObjects)

const listEmbeddedObjects = memoizeByObject((file: SourceFile) => {
  const deployers = new Set(file.objects().flatMap(object => (deployerKindOf(object) ? object.outer : [])))
  return file.objects().filter(({ outer, outerPath }) => outerPath.length > 0 && !deployers.has(outer))
})

/** The files that only the other version of a diff applies. */
export interface UnappliedFiles {
  paths: ReadonlySet<string>
  /** Those with applications that a root no longer reaches, or does not reach yet. */
  parkedPaths: ReadonlySet<string>
}
