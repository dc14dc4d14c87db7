/**
 * Finds the changed files that can matter, and whose change the snapshots do not show. It only looks at what the reading has
 * left out: ignored and skipped files, and the paths that the files name outside of PATH.
 */

import { existsSync } from 'node:fs'
import { basename, dirname, join, relative, resolve } from 'node:path'
import type { SourceText } from '../api/text.ts'
import { distinctBy } from '../base/distinct-by.ts'
import { isManifest, mayBeData } from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { once } from '../base/memoize.ts'
import { CONFIG_FILE } from '../config/config.ts'
import type { UnreadChange } from '../features/diff/diff.ts'
import { isWithin } from '../node/files/boundary.ts'
import { withSlashes } from '../node/files/configuration.ts'
import { decodeText } from '../node/files/decode.ts'
import { systemReason } from '../node/files/read-file.ts'
import type { FileTree } from '../node/files/tree.ts'
import { childOf, filesBelow, isFileAt, PACKAGES_FOLDER } from '../node/files/walk.ts'
import { forVersions, VERSIONS, type Version, type Versions } from '../objects/changes.ts'
import { CHART_FILE, chartFoldersAround, isChartFile } from '../workspace/charts/find-charts.ts'
import { fileOfText, isSameFile, type SourceFile } from '../workspace/source-file.ts'
import { mayBeManifest } from '../workspace/supported-objects.ts'
import type { Baseline } from './baseline.ts'
import { kustomizeFileAt } from './deployment-files.ts'
import type { FilesToCheck } from './files-to-check.ts'
import type { FindReferences, Reference } from './references.ts'

export interface ReadVersions extends Versions<FilesToCheck> {
  baseline: Baseline
  findReferences: FindReferences
  /** Those that the search for files has not entered, in either version. */
  skippedFolders: ReadonlySet<string>
}

/** A file that may have changed unnoticed. Its path is absolute. */
interface Candidate {
  path: string
  reason: string
  /** It matters also if it has no object. */
  isData?: boolean
  /** Why it must not be read. */
  problem?: unknown
}

export function findUnreadChanges(versions: ReadVersions): UnreadChange[] {
  const { cwd } = versions.baseline
  const ignored = ignoredFiles(versions)
  const hasWholeRepository = ignored.length === 0 && versions.after.paths.some(path => existsSync(join(path, '.git')))
  const targets = hasWholeRepository ? [] : followReferences(versions)
  const candidates = [
    ...ignored,
    ...unreadFiles(versions),
    ...targets.flatMap(referencedFiles),
    // The other searches can skip further folders.
    ...filesInSkippedFolders(versions),
  ]
  const isInSnapshots = createSnapshotCheck(versions)
  const changed = [
    ...candidates.filter(candidate => !isInSnapshots(candidate.path) && hasChanged(candidate, versions)),
    ...changedSubmodules(targets, versions),
  ]
  return distinctBy(changed, ({ path }) => path).map(({ path, reason }) => ({ uri: uriOf(path, cwd), reason }))
}

const uriOf = (path: string, cwd: string): string => withSlashes(relative(cwd, path))

const ignoredFiles = ({ before, after }: ReadVersions): Candidate[] =>
  [...after.ignored, ...before.ignored].flatMap(({ path, problem }) =>
    path === undefined ? [] : { path, problem, reason: `is ignored by ${CONFIG_FILE}` },
  )

const unreadFiles = ({ after }: ReadVersions): Candidate[] =>
  after.unread.flatMap(({ path, problem }) => {
    const reason = problem ? notRead(problem) : 'is too large to be read in a folder'
    return path === undefined ? [] : { path, problem, reason }
  })

const notRead = (problem: unknown): string => `was not read (${systemReason(problem)})`

function filesInSkippedFolders(versions: ReadVersions): Candidate[] {
  const candidates: Candidate[][] = []
  // The set grows meanwhile, by the folders that are skipped in these.
  for (const folder of versions.skippedFolders) {
    const isOfPackages = basename(folder) === PACKAGES_FOLDER
    // The files of a folder with two paths were read under the other one. But only the path makes a file a template.
    if (!isOfPackages && !isOfChart(join(folder, 'file'), versions)) continue
    const reason = isOfPackages ? 'is in node_modules' : 'is in a folder that a link also leads to'
    candidates.push(filesIn(folder, versions).map(file => ({ ...file, reason })))
  }
  return candidates.flat()
}

/** The manifests and files of charts in a folder of either version. It does not enter what Git ignores. */
function filesIn(folder: string, versions: ReadVersions) {
  const { isSamePlace } = versions.baseline
  if (isSamePlace(folder)) return []
  return VERSIONS.flatMap(version => {
    const { tree, checkPath } = versions[version].reader
    const entries: FileTree['entries'] = path =>
      tree.entries(path).filter(({ name }) => !isSamePlace(childOf(path, name)))
    return tree.typeAt(folder) === 'folder' ? filesBelow({ ...tree, entries }, folder, checkPath) : []
  }).filter(({ path, isFile }) => !isFile || isManifest(path) || isOfChart(path, versions))
}

function changedSubmodules(targets: readonly Target[], { after, baseline }: ReadVersions): Candidate[] {
  const places = [...after.paths, ...targets.map(({ path }) => path)]
  return baseline
    .findChangedSubmodules()
    .filter(submodule => places.some(place => isWithin(place, submodule) || isWithin(submodule, place)))
    .map(path => ({ path, reason: 'is a submodule that is not checked out' }))
}

/** A file or folder that a reference leads to. */
interface Target {
  path: string
  reference: Reference
  /** The URI of the file that has the reference. */
  referrer: string
  files: readonly Pick<Candidate, 'path' | 'problem'>[]
}

const referencedFiles = ({ reference, referrer, files }: Target): Candidate[] =>
  files.map(({ path, problem }) => ({
    path,
    problem,
    // A generator also takes in code and dashboards.
    isData: reference.isData && (reference.reader !== 'kustomize' || mayBeData(path)),
    reason: problem ? notRead(problem) : `is not among the compared files, although ${referrer} leads to it`,
  }))

/** All that the current files lead to. If a change removes a reference, the file that had it has changed. */
function followReferences(versions: ReadVersions): Target[] {
  const { after, baseline, findReferences } = versions
  const texts = after.groups.flatMap(group => group.files)
  const charts = after.groups.flatMap(group => group.around.filter(({ uri }) => isChartFile(uri)))
  const referrers: SourceText[] = [...texts, ...charts.map(file => ({ uri: file.uri, text: file.text() }))]
  const visited = new Set(texts.map(({ path }) => path))
  const followed = new Set(visited)
  const targets: Target[] = []
  const follow = (reference: Reference, referrer: string) => {
    const origin = dirname(resolve(baseline.cwd, referrer))
    for (const path of pathsOf(reference, origin, versions)) {
      if (followed.has(path)) continue
      followed.add(path)
      const problem = after.reader.checkPath(path, origin)
      const files = problem ? [{ path, problem }] : filesReadAt(path, versions)
      targets.push({ path, reference, referrer, files })
      for (const file of files) {
        if (!file.problem && !visited.has(file.path)) referrers.push(...referrerAt(file.path, versions))
        visited.add(file.path)
      }
    }
  }
  for (const referrer of referrers) for (const reference of findReferences(referrer)) follow(reference, referrer.uri)
  return targets
}

/** The top of the repository that Flux or Argo CD means can be any folder around the file. */
function pathsOf({ path, reader }: Reference, origin: string, { after, baseline }: ReadVersions): string[] {
  if (reader !== 'gitops') return [resolve(baseline.cwd, path)]
  const tops = foldersFrom(origin).filter(folder => !after.reader.checkPath(folder, origin))
  return (path === '' ? tops.slice(-1) : tops).map(top => resolve(top, path))
}

const foldersFrom = (folder: string): string[] =>
  folder === dirname(folder) ? [folder] : [folder, ...foldersFrom(dirname(folder))]

/** A kustomization decides what is read in its folder. */
function filesReadAt(path: string, versions: ReadVersions): Pick<Candidate, 'path' | 'problem'>[] {
  const { cwd } = versions.baseline
  const [before, after] = VERSIONS.map(version => kustomizeFileAt(versions[version].reader.tree, path, cwd))
  const named = [before, after].flatMap(file => (file === undefined ? [] : { path: resolve(file) }))
  return after === undefined ? [...named, ...filesIn(path, versions)] : named
}

function referrerAt(path: string, { after, baseline }: ReadVersions): SourceText[] {
  try {
    if (!isManifest(path)) return []
    const { text } = decodeText(after.reader.tree.read(path, INPUT_LIMITS.foundFileBytes))
    return [{ uri: uriOf(path, baseline.cwd), text }]
  } catch {
    // If it has changed, it is reported itself.
    return []
  }
}

/** Returns whether the engine can tell by itself that a file has changed, and how. */
function createSnapshotCheck(versions: ReadVersions): (path: string) => boolean {
  const { cwd } = versions.baseline
  const groupsOf = (version: Version) => versions[version].groups
  const texts = once(() => new Set(VERSIONS.flatMap(groupsOf).flatMap(group => group.files.map(({ path }) => path))))
  const around = once(() =>
    forVersions(
      version => new Map(groupsOf(version).flatMap(group => group.around.map(file => [resolve(cwd, file.uri), file]))),
    ),
  )
  return path => {
    if (texts().has(path)) return true
    const [before, after] = [around().before.get(path), around().after.get(path)]
    if (isSameFile(before, after)) return false
    return isOfChart(path, versions) || ![before, after].some(hasHiddenObjects)
  }
}

/** A file in the folder of a chart is only there for Helm, although it can be applied as it is. */
const hasHiddenObjects = (file: SourceFile | undefined): boolean =>
  file?.objects().length === 0 && fileOfText({ uri: file.uri, text: file.text() }).objects().length > 0

/** Whether Helm makes objects of it. The definitions in crds/ are not read by any answer. */
function isOfChart(path: string, versions: ReadVersions): boolean {
  const hasChart = (folder: string) =>
    VERSIONS.some(version => isFileAt(versions[version].reader.tree, join(folder, CHART_FILE)))
  const uri = withSlashes(path)
  const folders = [...chartFoldersAround(uri), ...(/^(.*)\/charts\/[^/]+\.tgz$/.exec(uri)?.slice(1) ?? [])]
  return folders.some(folder => folder !== '' && !uri.startsWith(`${folder}/crds/`) && hasChart(folder))
}

/** In a way that can matter. What cannot be read counts, unless both versions are the same place on the disk. */
function hasChanged({ path, problem, isData }: Candidate, versions: ReadVersions): boolean {
  if (versions.baseline.isSamePlace(path)) return false
  if (problem) return true
  try {
    const [before, after] = VERSIONS.map(version => contentOf(path, versions[version]))
    if (before === after || (before && after && before.equals(after))) return false
    return isData || isOfChart(path, versions) || [before, after].some(content => mayHaveObjects(path, content))
  } catch {
    return true
  }
}

/** The earlier version of a path can be a link to anywhere. */
function contentOf(path: string, { reader }: FilesToCheck): Buffer | undefined {
  if (reader.tree.typeAt(path) !== 'file') return undefined
  const problem = reader.checkPath(path)
  if (problem) throw problem
  return reader.tree.read(path, INPUT_LIMITS.namedFileBytes)
}

/** A file over the limit is not searched. */
function mayHaveObjects(path: string, content: Buffer | undefined): boolean {
  if (content === undefined) return false
  return content.length > INPUT_LIMITS.foundFileBytes || mayBeManifest({ uri: path, text: decodeText(content).text })
}
