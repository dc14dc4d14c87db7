/** Finds the files outside of PATH that files in PATH reference, directly or transitively. */

import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { isChartFile, isManifestFileName } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import { isPathWithin } from '../../node/files/boundary.ts'
import { decodeText } from '../../node/files/decode.ts'
import type { FileTree } from '../../node/files/tree.ts'
import type { FoundFile } from '../../node/files/walk.ts'
import { VERSIONS } from '../../objects/changes.ts'
import { kustomizeFileAt } from '../input/build-files.ts'
import { listFilesInBothVersions, type ReadVersions, relativeUriOfPath } from './both-versions.ts'
import { findReferences, type Reference } from './references.ts'

/** A file or folder that a reference leads to. */
export interface ReferencedPath {
  path: string
  reference: Reference
  /** The URI of the file that has the reference. */
  referrer: string
  files: readonly Pick<FoundFile, 'path' | 'problem'>[]
}

/**
 * Finds the paths that the current files reference transitively, such as kustomize bases, the longest first. The
 * baseline's references are not needed: removing a reference changes the referring file, which is reported anyway.
 */
export function followFileReferences(versions: ReadVersions): ReferencedPath[] {
  const { after, baseline } = versions
  // References into PATH are skipped, unless files are ignored: a reference can make an ignored file relevant.
  const coveredFolders = after.ignored.length + versions.before.ignored.length === 0 ? after.paths : []
  if (coveredFolders.some(isWorkTree)) return []
  const texts = after.groups.flatMap(group => group.files)
  const charts = after.groups.flatMap(group => group.around.filter(({ uri }) => isChartFile(uri)))
  const referrers: SourceText[] = [...texts, ...charts.map(file => ({ uri: file.uri, text: file.text() }))]
  const visitedPaths = new Set(texts.map(({ path }) => path))
  const referencedPaths = new Map<string, ReferencedPath>()
  const pathsOf = createPathFinder(versions)
  function follow(reference: Reference, referrer: string): void {
    const origin = dirname(resolve(baseline.cwd, referrer))
    for (const path of pathsOf(reference, origin)) {
      if (referencedPaths.has(path) || coveredFolders.some(folder => isPathWithin(folder, path))) continue
      const files = filesReadAt(path, origin, versions)
      referencedPaths.set(path, { path, reference, referrer, files })
      for (const file of files) {
        if (!file.problem && !visitedPaths.has(file.path)) referrers.push(...referrerAt(file.path, versions))
        visitedPaths.add(file.path)
      }
    }
  }
  for (const referrer of referrers) for (const reference of findReferences(referrer)) follow(reference, referrer.uri)
  return [...referencedPaths.values()].sort((a, b) => b.path.length - a.path.length)
}

/** Finds the references in the current files that point to any of `paths`, regardless of the file extension. */
export function findReferencesToFiles(paths: readonly string[], versions: ReadVersions): ReferencedPath[] {
  if (paths.length === 0) return []
  const pathsOf = createPathFinder(versions)
  const pathSet = new Set(paths)
  const selectReferencedFiles = (path: string, { isForPlugin }: Reference) =>
    isForPlugin ? paths.filter(file => isPathWithin(path, file)) : [path].filter(file => pathSet.has(file))
  const referrers = versions.after.groups.flatMap(group => group.files)
  return referrers.flatMap(referrer =>
    findReferences(referrer).flatMap(reference =>
      pathsOf(reference, dirname(resolve(versions.baseline.cwd, referrer.uri)))
        .flatMap(path => selectReferencedFiles(path, reference))
        .map(path => ({ path, reference, referrer: referrer.uri, files: [{ path }] })),
    ),
  )
}

const isWorkTree = (folder: string): boolean => existsSync(join(folder, '.git'))

/**
 * Creates a function that resolves a reference to candidate paths. Flux and Argo CD paths are relative to an unknown
 * repository root, so every ancestor folder that may be read is tried.
 */
function createPathFinder({ after, baseline }: ReadVersions): (reference: Reference, origin: string) => string[] {
  const listPossibleRoots: (folder: string) => string[] = memoize((folder: string) => {
    const parent = dirname(folder)
    const isOutermost = parent === folder || isWorkTree(folder) || after.reader.checkPath(parent, folder) !== undefined
    return isOutermost ? [folder] : [folder, ...listPossibleRoots(parent)]
  })
  return ({ path, isFromRoot }, origin) => {
    if (!isFromRoot) return [resolve(baseline.cwd, path)]
    const roots = listPossibleRoots(origin)
    return (path === '' ? roots.slice(-1) : roots).map(root => resolve(root, path))
  }
}

/**
 * Lists the files that a reference to `path` reads: the file itself, the folder's kustomization, or else the folder's
 * manifests.
 */
function filesReadAt(path: string, origin: string, versions: ReadVersions): ReferencedPath['files'] {
  if (!VERSIONS.some(version => exists(versions[version].reader.tree, path))) return []
  const problem = versions.after.reader.checkPath(path, origin)
  if (problem) return [{ path, problem }]
  const { cwd } = versions.baseline
  const [before, after] = VERSIONS.map(version => kustomizeFileAt(versions[version].reader.tree, path, cwd))
  const named = [before, after].flatMap(file => (file === undefined ? [] : { path: resolve(file) }))
  return after === undefined ? [...named, ...listFilesInBothVersions(path, versions)] : named
}

function exists(tree: FileTree, path: string): boolean {
  try {
    return tree.typeAt(path) !== undefined
  } catch {
    return false
  }
}

function referrerAt(path: string, { after, baseline }: ReadVersions): SourceText[] {
  try {
    if (!isManifestFileName(path) || after.reader.checkPath(path)) return []
    const { text } = decodeText(after.reader.tree.read(path, INPUT_LIMITS.foundFileBytes))
    return [{ uri: relativeUriOfPath(path, baseline.cwd), text }]
  } catch {
    // An unreadable file is reported separately if it changed.
    return []
  }
}
