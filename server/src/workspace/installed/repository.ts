/**
 * Decides which Flux and Argo CD sources point to this repository, and where its root is. The repository's URL is often
 * unknown, so this is a heuristic: a source is local if the paths that applications use with it exist here.
 */

import type { Doubt } from '../../api/doubt.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import type { GapInput } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { installedChartOf } from '../charts/install.ts'
import { deployerKindOf, isFluxSource } from '../files/deployers.ts'
import { getDownloads } from '../files/downloads.ts'
import { isInsideFolder, joinPath, listAncestorFolders, listFolders, resolvePath } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { isEntryFile, type Project } from '../project/project.ts'
import { fieldInputs } from '../targets/gap-inputs.ts'
import { readObjectName } from '../targets/resource.ts'

/** An Argo CD repository URL, or a Flux "sourceRef". */
export type Source = string | StructReader

/**
 * Checks whether a source can have the files of this repository as they are. An ExternalArtifact, for example, can rearrange
 * them. A missing kind counts, because a patch or a variable can set it.
 */
export function canBeLocal(source: Source): boolean {
  const kind = typeof source === 'string' ? '' : source.text('kind')
  return !/^\w+$/.test(kind) || ['GitRepository', 'OCIRepository', 'Bucket'].includes(kind)
}

export interface Repository {
  /** The files and folders directly in a folder; undefined if there is no such folder. */
  list(folder: string): readonly string[] | undefined
  /**
   * Returns the local root folder of a source, or undefined if it is another repository. `path` is a path that `object`
   * uses with the source.
   */
  rootOf(object: KubernetesObject, source: Source, path: string): string | undefined
  /** Explains why an application's path cannot be followed, for the reason of a gap. */
  describeMissingPath(object: KubernetesObject, path: string): Doubt
  /** Checks whether an application outside this folder points to the folder or one of its ancestors. */
  isTarget(folder: string): boolean
  /**
   * A fallback for a source that the target lacks. Finds a source of that kind and name in any file, if all matches
   * have the same location.
   */
  fluxSourceFor(reference: SourceReference): KubernetesObject | undefined
  /** The addresses and revisions of all sources of that kind and name. */
  inputsOfSource(reference: SourceReference): GapInput[]
}

/** Normalizes a Git URL by removing the scheme, user, port and ".git". Returns undefined for a URL with variables. */
function normalizeUrl(url: string): string | undefined {
  const rest = url.replace(/^\w+:\/\//, '').replace(/^[^/@]*@/, '')
  const plain = rest.replace(/:(?:\d+\/)?/, '/').replace(/(?:\.git)?\/?$/, '')
  return /^[\w./~%-]+$/.test(plain) ? `git ${plain.toLowerCase()}` : undefined
}

/** Lists the sources that an object uses, each with a path as written. Paths can contain patterns and variables. */
function listSourcePaths(object: KubernetesObject): { source: Source; path: string }[] {
  const kind = deployerKindOf(object)
  const spec = kind === 'ApplicationSet' ? structAt(readSpec(object), 'template', 'spec') : readSpec(object)
  if (kind === 'Kustomization') {
    const source = structAt(spec, 'sourceRef')
    return canBeLocal(source) ? [{ source, path: spec.text('path') }] : []
  }
  const sync = structAt(spec, 'sync')
  if (kind === 'FluxInstance') return sync.given('path') ? [{ source: sync.text('url'), path: sync.text('path') }] : []
  const generatorPaths = readSpec(object)
    .structs('generators')
    .flatMap(withNestedGenerators)
    .map(generator => structAt(generator, 'git'))
    .flatMap(git =>
      git.structs('directories').map(directory => ({ source: git.text('repoURL'), path: directory.text('path') })),
    )
  const applicationPaths = (kind ? listWrittenSources(spec) : []).flatMap(sourceReference =>
    sourceReference.given('path')
      ? { source: sourceReference.text('repoURL'), path: sourceReference.text('path') }
      : [],
  )
  return [...applicationPaths, ...generatorPaths, ...listValuesFolders(kind ? spec.structs('sources') : [])]
}

/** Lists every source that an Application spells out, also those that Argo CD ignores. */
export const listWrittenSources = (spec: StructReader): StructReader[] => [
  structAt(spec, 'source'),
  structAt(spec, 'sourceHydrator', 'drySource'),
  ...spec.structs('sources'),
]

/**
 * The folders from which an Application reads values files. Argo CD takes "$values/apps/shop.yaml" from the source with
 * `ref: values`, which has no path of its own.
 */
function listValuesFolders(sources: readonly StructReader[]): { source: Source; path: string }[] {
  return sources
    .flatMap(source => structAt(source, 'helm').texts('valueFiles'))
    .flatMap(file => {
      const [, ref, path] = /^\$([^/]+)\/(.+)\/[^/]+$/.exec(file) ?? []
      const named = sources.find(source => source.text('ref') === ref)
      return named && path !== undefined ? { source: named.text('repoURL'), path } : []
    })
}

export const withNestedGenerators = (generator: StructReader): StructReader[] => [
  generator,
  ...['matrix', 'merge'].flatMap(kind => structAt(generator, kind).structs('generators')).flatMap(withNestedGenerators),
]

/** Returns the prefix of a path before its first segment with a pattern or variable. */
export function literalPathPart(path: string): string {
  const steps = joinPath('', path).split('/')
  const end = steps.findIndex(step => /[*?[{$\ue000]/.test(step))
  return (end < 0 ? steps : steps.slice(0, end)).join('/')
}

const hasSource = memoizeByObject(
  (file: SourceFile) =>
    file.text().includes('source.toolkit.fluxcd.io/') &&
    /kind["']?: *["']?(?:\w+Repository|HelmChart)/.test(file.text()),
)

/**
 * Determines which Flux and Argo CD sources point to these files. `renderedApplications` come from charts. The result
 * is cached until a path, an entry point or a source changes.
 */
export function findRepository(
  project: Project,
  renderedApplications: readonly KubernetesObject[],
  reuse: Reuse,
): Repository {
  const paths = project.files.map(({ path }) => path)
  const sources = project.files.flatMap(file =>
    !project.charts.isOfChart(file.path) && hasSource(file) ? file.path : [],
  )
  const objects = [...new Set([...project.entryFiles(), ...sources])]
    .flatMap(project.resourcesAt)
    .map(({ object }) => object)
    .filter(({ kind }) => kind !== 'HelmRelease')
    .concat(renderedApplications)
  return reuse('repository', [project.downloads, ...paths, ...objects], () =>
    readRepository(paths, objects, project.downloads),
  )
}

/** Lists the applications in `files` that deploy the root of a source, each with the local folder of that root. */
export function listDeployedRoots(paths: readonly string[], files: readonly SourceFile[]) {
  const objects = files.filter(file => isEntryFile(file) || hasSource(file)).flatMap(file => file.objects())
  const { rootOf } = readRepository(paths, objects, getDownloads())
  return objects.flatMap(object =>
    object.memo(listSourcePaths).flatMap(({ source, path }) => {
      const root = joinPath('', path) === '' ? rootOf(object, source, path) : undefined
      return root === undefined ? [] : { file: resolvePath(object.uri), root }
    }),
  )
}

const serializeLocation = (source: KubernetesObject): string => {
  const spec = readSpec(source)
  return JSON.stringify([...['url', 'chart', 'version', 'ignore'].map(key => spec.text(key)), [...spec.textMap('ref')]])
}

/** A path that an application uses with a source, and the candidate root folders under which that path exists. */
interface PathUse {
  /** Identifies the source, however it is spelled. */
  sourceId: string
  /** The file of the application. */
  file: string
  path: string
  roots: readonly string[]
}

type FindRoots = (file: string, path: string) => string[]

/**
 * Guesses which Git sources of Flux and Argo CD are this repository, and which folder is their root, because no file
 * states that. Each path that an application uses votes for the folders in which it exists: "apps/shop" votes for the
 * root "infra" if infra/apps/shop exists.
 */
function readRepository(
  paths: readonly string[],
  objects: readonly KubernetesObject[],
  downloads: Project['downloads'],
): Repository {
  const folders = listFolders(paths)
  const findRoots: FindRoots = (file, path) =>
    listAncestorFolders(file).filter(root => folders.has(joinPath(root, path)))
  const identifySource = createSourceIdentifier(objects)
  const namedUses = objects.flatMap(object => listPathUses(object, identifySource, findRoots))
  const hasEvidence = namedUses.some(({ roots }) => roots.length > 0)
  const uses = hasEvidence ? namedUses : [...namedUses, ...listWildcardUses(objects, identifySource)]
  const { votesFor, canHaveRoot } = weighEvidence(uses)
  const usersByFolder = Map.groupBy(
    uses.flatMap(({ sourceId, file, path, roots }) =>
      votesFor(sourceId) ? roots.map(root => ({ folder: joinPath(root, path), file })) : [],
    ),
    ({ folder }) => folder,
  )
  return {
    ...indexFluxSources(objects),
    list: folder => folders.get(folder) ?? downloads.list(folder),
    rootOf(object, source, writtenPath) {
      const sourceId = identifySource(source)
      const file = findOwnFile(object)
      const path = literalPathPart(writtenPath)
      const votes = votesFor(sourceId)
      const countVotes = (root: string) => votes?.get(root)?.length ?? 0
      const rootsOfPath = votes && path !== '' ? findRoots(file, path) : []
      const roots =
        rootsOfPath.length > 0 ? rootsOfPath : listAncestorFolders(file).filter(root => countVotes(root) > 0)
      return roots.filter(root => canHaveRoot(sourceId, root)).sort((a, b) => countVotes(b) - countVotes(a))[0]
    },
    describeMissingPath: (object, path) =>
      path !== '' && findRoots(findOwnFile(object), path).length > 0
        ? { why: 'missing', about: 'the source', message: 'it seems to be another repository' }
        : { why: 'missing', about: path ? `the folder ${path}` : 'the source' },
    isTarget: folder =>
      listAncestorFolders(`${folder}/.`).some(parent =>
        usersByFolder.get(parent)?.some(({ file }) => !isInsideFolder(file, folder)),
      ),
  }
}

/**
 * Returns the file of the repository that leads to an application. For one that a release renders, such as a
 * FluxInstance, it is the release's file, because a downloaded template is outside of the repository.
 */
function findOwnFile(object: KubernetesObject): string {
  const release = installedChartOf(object)?.inlineValues?.object
  return release ? findOwnFile(release) : resolvePath(object.uri)
}

/** Creates a function that maps all references to a source to one ID: its URL if known, or else its kind and name. */
function createSourceIdentifier(objects: readonly KubernetesObject[]): (source: Source) => string {
  const repositoriesByName = Map.groupBy(
    objects.filter(({ kind }) => kind === 'GitRepository'),
    object => readObjectName(object).name,
  )
  const findUrl = memoize((name: string) => {
    const urls = repositoriesByName.get(name)?.flatMap(object => normalizeUrl(readSpec(object).text('url')) ?? [])
    const [url, ...otherUrls] = new Set(urls)
    return otherUrls.length === 0 ? url : undefined
  })
  return source => {
    if (typeof source === 'string') return normalizeUrl(source) ?? source
    const url = source.text('kind') === 'GitRepository' ? findUrl(source.text('name')) : undefined
    return url ?? `${source.text('kind')}/${source.text('name')}`
  }
}

/** For each path that an application uses with a Git source, lists the local folders below which that path exists. */
function listPathUses(
  object: KubernetesObject,
  identifySource: (source: Source) => string,
  findRoots: FindRoots,
): PathUse[] {
  return object.memo(listSourcePaths).flatMap(({ source, path: writtenPath }) => {
    const file = findOwnFile(object)
    const path = literalPathPart(writtenPath)
    const use = { sourceId: identifySource(source), file, path }
    if (path !== '') return { ...use, roots: findRoots(file, path) }
    // The empty path exists in any repository, so it is no evidence. The exception is this file, which "flux bootstrap"
    // then writes one folder below the root.
    const isBootstrap = `/${file}`.endsWith('/flux-system/gotk-sync.yaml')
    return isBootstrap ? { ...use, roots: listAncestorFolders(file).slice(1, 2) } : []
  })
}

/**
 * A fallback for when no path identifies the local source. An ApplicationSet with the path "*" deploys every top-level
 * folder, so its own folder is assumed to be one of them.
 */
function listWildcardUses(objects: readonly KubernetesObject[], identifySource: (source: Source) => string): PathUse[] {
  return objects.flatMap(object => {
    const file = resolvePath(object.uri)
    const wildcards = object.memo(listSourcePaths).filter(({ path }) => path === '*')
    return wildcards.map(({ source }) => ({
      sourceId: identifySource(source),
      file,
      path: '',
      roots: listAncestorFolders(file).slice(1, 2),
    }))
  })
}

const isGitUrl = (sourceId: string): boolean => sourceId.startsWith('git ')

/**
 * Decides which Git sources can be local. Each use is a path that an application reads from a source, with the local
 * folders (`roots`) below which that path exists. The files can belong to several repositories, each with its own root.
 */
function weighEvidence(uses: readonly PathUse[]) {
  const usesBySource = Map.groupBy(uses, ({ sourceId }) => sourceId)
  // The strongest evidence, called a proof here, is an application whose path contains its own file.
  const proofs = uses.flatMap(({ sourceId, file, path, roots }) =>
    roots.flatMap(root => (isInsideFolder(file, joinPath(root, path)) ? { sourceId, root } : [])),
  )
  const proofsByRoot = Map.groupBy(proofs, ({ root }) => root)
  const urlsAt = memoize((root: string) => {
    const provedUrls =
      proofsByRoot
        .get(root)
        ?.map(({ sourceId }) => sourceId)
        .filter(isGitUrl) ?? []
    return findUrlsOfRoot(root, provedUrls, usesBySource)
  })
  return {
    canHaveRoot: (sourceId: string, root: string) => !isGitUrl(sourceId) || (urlsAt(root)?.includes(sourceId) ?? true),
    /**
     * Returns a source's votes by root folder, with one vote per path that exists there. Returns undefined if the
     * source is another repository.
     */
    votesFor: memoize((sourceId: string) =>
      collectVotes(usesBySource.get(sourceId) ?? [], () => proofs.some(proof => proof.sourceId === sourceId)),
    ),
  }
}

/**
 * Finds the Git URLs that most likely refer to a local root folder. A URL is proved if an application deploys its own
 * file from that URL. Returns undefined if no URL has a path that exists below the root.
 */
function findUrlsOfRoot(
  root: string,
  provedUrls: readonly string[],
  usesBySource: ReadonlyMap<string, readonly PathUse[]>,
): string[] | undefined {
  const countPaths = memoize(
    (url: string) =>
      new Set(usesBySource.get(url)?.flatMap(({ path, roots }) => (roots.includes(root) ? path : []))).size,
  )
  const urls = [...usesBySource.keys()].filter(isGitUrl)
  const mostPaths = Math.max(...urls.map(countPaths))
  if (mostPaths <= 0) return undefined
  // Another team's repository can have the same layout, so even a proved URL must match a third as many paths as the
  // best URL.
  const likelyUrls = provedUrls.filter(url => countPaths(url) * 3 >= mostPaths)
  if (likelyUrls.length > 0) return likelyUrls
  // Fall back to the URL with the most matching paths. In a tie without any proof, follow no URL.
  const bestUrls = urls.filter(url => countPaths(url) === mostPaths)
  return provedUrls.length > 0 || bestUrls.length === 1 ? bestUrls : []
}

/**
 * Collects votes for the root folder of a Git source. Each path used with the source votes for every folder under which
 * it exists. Returns undefined if the source seems to be another repository. Folders such as "deploy" are common, so
 * without a proof, either half of the paths or one multi-segment path must exist.
 */
function collectVotes(uses: readonly PathUse[], isKnownToBeLocal: () => boolean): Map<string, string[]> | undefined {
  const distinctUses = distinctBy(uses, ({ path, roots }) => `${path} ${roots}`)
  const existing = distinctUses.filter(({ roots }) => roots.length > 0)
  const isLikely = existing.length * 2 >= distinctUses.length || existing.some(({ path }) => path.includes('/'))
  const roots = existing.flatMap(use => use.roots)
  return isLikely || isKnownToBeLocal() ? Map.groupBy(roots, root => root) : undefined
}

/**
 * Indexes the GitRepositories, HelmRepositories and other sources of Flux. Sources are looked up without their
 * namespace, which a kustomization may only set later.
 */
function indexFluxSources(objects: readonly KubernetesObject[]): Pick<Repository, 'inputsOfSource' | 'fluxSourceFor'> {
  const sourcesByName = Map.groupBy(
    objects.filter(({ apiVersion }) => apiVersion?.startsWith('source.toolkit.fluxcd.io/')),
    source => `${source.kind} ${readObjectName(source).name}`,
  )
  const findSources = ({ kind, name }: SourceReference) => sourcesByName.get(`${kind} ${name}`) ?? []
  return {
    inputsOfSource: reference =>
      findSources(reference).flatMap(source => fieldInputs(source, ['spec'], ['url', 'ref', 'chart', 'version'])),
    fluxSourceFor(reference) {
      const candidates = findSources(reference).filter(isFluxSource)
      return distinctBy(candidates, serializeLocation).length === 1 ? candidates[0] : undefined
    },
  }
}

/** A reference to a Flux source, such as a GitRepository. */
export interface SourceReference {
  kind: string
  name: string
  /** The title for looking up the source in a cluster: "GitRepository flux-system/apps". */
  key: string
}
