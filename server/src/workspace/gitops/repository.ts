/** Decides which sources of Flux and Argo CD are this repository. Its URL is often unknown, so their paths decide. */

import { distinctBy } from '../../base/distinct-by.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import type { GapInput } from '../../cluster/gap.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { StructReader } from '../../objects/struct-reader.ts'
import { toFolderPrefix } from '../charts/find-charts.ts'
import { fieldInputs } from '../gap-inputs.ts'
import { listPathPrefixes, resolvePath } from '../kustomize/kustomization.ts'
import { readObjectName } from '../kustomize/resource.ts'
import type { Project } from '../project.ts'
import type { SourceFile } from '../source-file.ts'
import { deployerKindOf, isChartSource, readSpec, structAt } from './kinds.ts'

/** A URL of Argo CD, or a "sourceRef" of Flux. */
export type Source = string | StructReader

export interface Repository {
  /** The files and folders directly in a folder; undefined if there is no such folder. */
  list(folder: string): readonly string[] | undefined
  /** The folder at which the paths of a source start; undefined if it is another repository. `path` is one of them. */
  rootOf(object: KubernetesObject, source: Source, path: string): string | undefined
  /** Why a path of an object is not followed. */
  lackOf(object: KubernetesObject, path: string): string
  /** Whether the path of an object in another folder leads to this one, or to a folder around it. */
  isTarget(folder: string): boolean
  /** For a source that the deployment lacks: one of that kind and name in any file, if all of these agree. */
  chartSourceFor(title: string): KubernetesObject | undefined
  /** The addresses and revisions of all sources of that kind and name. */
  inputsOfSource(title: string): GapInput[]
}

export const joinPath = (root: string, path: string): string =>
  resolvePath(root === '' ? '.' : root.replaceAll('%', '%25'), path)

export const isInsideFolder = (path: string, folder: string): boolean =>
  path === folder || path.startsWith(toFolderPrefix(folder))

/** The folders around a file, the nearest first. */
export const foldersAround = (path: string): string[] =>
  [...new Set(['', ...listPathPrefixes(path).slice(0, -1)])].reverse()

/** Without scheme, user and ".git". undefined for a URL with variables. */
function normalizeUrl(url: string): string | undefined {
  const rest = url.replace(/^\w+:\/\//, '').replace(/^[^/@]*@/, '')
  const plain = rest.replace(/:(?:\d+\/)?/, '/').replace(/(?:\.git)?\/?$/, '')
  return /^[\w./~%-]+$/.test(plain) ? `git ${plain.toLowerCase()}` : undefined
}

/** The sources of an object, each with a path as far as it has no pattern or variable. */
function pathsOf(object: KubernetesObject): { source: Source; path: string }[] {
  const kind = deployerKindOf(object)
  const spec = kind === 'ApplicationSet' ? structAt(readSpec(object), 'template', 'spec') : readSpec(object)
  if (kind === 'Kustomization') return [{ source: structAt(spec, 'sourceRef'), path: spec.text('path') }]
  const sync = structAt(spec, 'sync')
  if (kind === 'FluxInstance') return sync.given('path') ? [{ source: sync.text('url'), path: sync.text('path') }] : []
  const generated = readSpec(object)
    .structs('generators')
    .flatMap(withNestedGenerators)
    .map(generator => structAt(generator, 'git'))
    .flatMap(git =>
      git.structs('directories').map(directory => ({ source: git.text('repoURL'), path: directory.text('path') })),
    )
  const written = (kind ? [structAt(spec, 'source'), ...spec.structs('sources')] : []).flatMap(sourceReference =>
    sourceReference.given('path')
      ? { source: sourceReference.text('repoURL'), path: sourceReference.text('path') }
      : [],
  )
  return [...written, ...generated, ...valuesFoldersOf(kind ? spec.structs('sources') : [])]
}

/** Argo CD takes "$values/apps/shop.yaml" from the source with `ref: values`, which has no path of its own. */
function valuesFoldersOf(sources: readonly StructReader[]): { source: Source; path: string }[] {
  return sources
    .flatMap(source => structAt(source, 'helm').texts('valueFiles'))
    .flatMap(file => {
      const [, ref, path] = /^\$([^/]+)\/(.+)\/[^/]+$/.exec(file) ?? []
      const named = sources.find(source => source.text('ref') === ref)
      return named && path !== undefined ? { source: named.text('repoURL'), path } : []
    })
}

const withNestedGenerators = (generator: StructReader): StructReader[] => [
  generator,
  ...['matrix', 'merge'].flatMap(kind => structAt(generator, kind).structs('generators')).flatMap(withNestedGenerators),
]

export function literalPathPart(path: string): string {
  const steps = joinPath('', path).split('/')
  const end = steps.findIndex(step => /[*?[{$\ue000]/.test(step))
  return (end < 0 ? steps : steps.slice(0, end)).join('/')
}

function listFolders(files: Iterable<string>): Map<string, string[]> {
  const folders = new Map<string, string[]>()
  for (let path of files) {
    for (let isNew = true; isNew && path !== ''; ) {
      const folder = path.slice(0, Math.max(path.lastIndexOf('/'), 0))
      isNew = !folders.has(folder)
      if (isNew) folders.set(folder, [])
      folders.get(folder)?.push(path)
      path = folder
    }
  }
  return folders
}

const hasSource = memoizeByObject(
  (file: SourceFile) =>
    file.text().includes('source.toolkit.fluxcd.io/') &&
    /kind["']?: *["']?(?:\w+Repository|HelmChart)/.test(file.text()),
)

/**
 * `printed` are the applications in the output of charts. It is the same object as long as the paths of the files, the entry
 * points and their sources are.
 */
export function findRepository(project: Project, printed: readonly KubernetesObject[], reuse: Reuse): Repository {
  const paths = project.files.map(({ path }) => path)
  const sources = project.files.flatMap(file =>
    !project.charts.isOfChart(file.path) && hasSource(file) ? file.path : [],
  )
  const objects = [...new Set([...project.entryFiles(), ...sources])]
    .flatMap(project.resourcesAt)
    .map(({ object }) => object)
    .filter(({ kind }) => kind !== 'HelmRelease')
    .concat(printed)
  return reuse('repository', [...paths, ...objects], () => readRepository(paths, objects))
}

const locationOf = (source: KubernetesObject): string => {
  const spec = readSpec(source)
  return JSON.stringify([...['url', 'chart', 'version'].map(key => spec.text(key)), [...spec.textMap('ref')]])
}

function readRepository(paths: readonly string[], objects: readonly KubernetesObject[]): Repository {
  const folders = listFolders(paths)
  const defined = groupBy(
    objects.filter(({ kind }) => kind === 'GitRepository'),
    object => readObjectName(object).name,
  )
  const urlOf = memoize((name: string) => {
    const [url, ...others] = new Set(
      defined.get(name)?.flatMap(object => normalizeUrl(readSpec(object).text('url')) ?? []),
    )
    return others.length === 0 ? url : undefined
  })
  const idOf = (source: Source): string =>
    typeof source === 'string'
      ? (normalizeUrl(source) ?? source)
      : (source.text('kind') === 'GitRepository' && urlOf(source.text('name'))) ||
        `${source.text('kind')}/${source.text('name')}`
  const rootsFor = (file: string, path: string) => foldersAround(file).filter(root => folders.has(joinPath(root, path)))
  const uses = objects.flatMap(object =>
    object.memo(pathsOf).flatMap(({ source, path: written }) => {
      const [file, path] = [resolvePath(object.uri), literalPathPart(written)]
      // "flux bootstrap" writes this file into the folder that it applies. Otherwise the top of any repository exists here.
      const top = `/${file}`.endsWith('/flux-system/gotk-sync.yaml') ? foldersAround(file).slice(1, 2) : undefined
      const roots = path === '' ? top : rootsFor(file, path)
      return roots ? { id: idOf(source), file, path, roots, targets: roots.map(root => joinPath(root, path)) } : []
    }),
  )
  const isUrl = (id: string) => id.startsWith('git ')
  // The best proof is a path that contains the object itself. The files can be of several repositories, each with its root.
  const proofs = uses.flatMap(({ id, file, roots, targets }) =>
    roots.flatMap((root, i) => (isInsideFolder(file, targets[i] ?? '') ? { id, root } : [])),
  )
  const proofsAt = groupBy(proofs, ({ root }) => root)
  const usesById = groupBy(uses, ({ id }) => id)
  const urlsAt = memoize((root: string): string[] | undefined => {
    const proved = proofsAt.get(root)?.flatMap(({ id }) => (isUrl(id) ? id : [])) ?? []
    const countOf = memoize(
      (id: string) => new Set(usesById.get(id)?.flatMap(({ path, roots }) => (roots.includes(root) ? path : []))).size,
    )
    const urls = [...usesById.keys()].filter(isUrl)
    const most = Math.max(...urls.map(countOf))
    if (most <= 0) return undefined
    // The repository of another team can have the same layout, and so a path that seems to contain its object.
    const likely = proved.filter(id => countOf(id) * 3 >= most)
    const best = urls.filter(id => countOf(id) === most)
    // Without a proof, it is the URL with the most paths here. In a tie, none is followed.
    return likely.length > 0 ? likely : proved.length > 0 || best.length === 1 ? best : []
  })
  const canBe = (id: string, root: string) => !isUrl(id) || (urlsAt(root)?.includes(id) ?? true)
  const votesFor = memoize((id: string) => {
    const distinctUses = [...new Map(usesById.get(id)?.map(use => [`${use.path} ${use.roots}`, use])).values()]
    const resolvedUses = distinctUses.filter(({ roots }) => roots.length > 0)
    // Many repositories have a folder such as "deploy".
    const isLikely =
      resolvedUses.length * 2 >= distinctUses.length || resolvedUses.some(({ path }) => path.includes('/'))
    const roots = resolvedUses.flatMap(use => use.roots)
    return isLikely || proofs.some(proof => proof.id === id) ? groupBy(roots, root => root) : undefined
  })
  const users = groupBy(
    uses.flatMap(({ id, file, targets }) => (votesFor(id) ? targets.map(target => ({ target, file })) : [])),
    ({ target }) => target,
  )
  const sources = groupBy(
    objects.filter(({ apiVersion }) => apiVersion?.startsWith('source.toolkit.fluxcd.io/')),
    source => `${source.kind} ${readObjectName(source).name}`,
  )
  const sourcesFor = (title: string) => sources.get(title.replace(/ .*\//, ' ')) ?? []
  return {
    inputsOfSource: title =>
      sourcesFor(title).flatMap(source => fieldInputs(source, ['spec'], ['url', 'ref', 'chart', 'version'])),
    chartSourceFor(title) {
      const candidates = sourcesFor(title).filter(isChartSource)
      return distinctBy(candidates, locationOf).length === 1 ? candidates[0] : undefined
    },
    list: folder => folders.get(folder),
    rootOf({ uri }, source, written) {
      const [votes, path] = [votesFor(idOf(source)), literalPathPart(written)]
      const countOf = (root: string) => votes?.get(root)?.length ?? 0
      const candidateRoots = votes && path !== '' ? rootsFor(resolvePath(uri), path) : []
      const roots =
        candidateRoots.length > 0 ? candidateRoots : foldersAround(resolvePath(uri)).filter(root => countOf(root) > 0)
      return roots.filter(root => canBe(idOf(source), root)).sort((a, b) => countOf(b) - countOf(a))[0]
    },
    lackOf: ({ uri }, path) =>
      path !== '' && rootsFor(resolvePath(uri), path).length > 0
        ? 'its source seems to be another repository'
        : `${path || 'its source'} is not in these files`,
    isTarget: folder =>
      foldersAround(`${folder}/.`).some(parent => users.get(parent)?.some(({ file }) => !isInsideFolder(file, folder))),
  }
}
