/** Indexes the work tree around the files of a snapshot by text. All paths here are from the root of the repository. */

import {
  fileNameOfPath,
  folderOfPath,
  isArchive,
  isChartFile,
  isKustomization,
  isTerraformModuleFile,
  mayHaveShebang,
  mayMatterToInstallers,
} from '../../../base/file-names.ts'
import { memoize, once } from '../../../base/memoize.ts'
import { WORKLOAD_KINDS } from '../../../cluster/pod-places.ts'
import { createSettingsLookup } from '../../dependents/configurations.ts'
import { isYamlPath, listPossibleValuesFiles } from '../../dependents/references.ts'
import { mayAffectReleases } from '../../files/deployers.ts'
import { withoutComments } from '../../files/named-by-script.ts'
import { hasNameAsWords, isInsideFolder, joinPath, listAncestorFolders, listFolders } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import { fileOfText, withUri } from '../../files/source-file.ts'
import type { WorkTree } from '../../files/work-tree.ts'
import { isSamplePath } from '../../project/test-data.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'

export interface Surroundings {
  workTree: WorkTree
  /** All files of the work tree, without the documents that no request reads. */
  files: ReadonlyMap<string, SourceFile>
  /** The direct children of each folder. */
  folders(): ReadonlyMap<string, readonly string[]>
  /** The files that the snapshot lacks, without tests, examples and ignored files. */
  outside: readonly SourceFile[]
  namespaceOf(path: string): string | undefined
  /** Lists the files and folders that a kustomization, an application or an installer names. */
  listNamedPaths(file: SourceFile): readonly string[]
  /** Lists the outside kustomizations, charts and applications that name a path. */
  listReferrers(path: string): readonly SourceFile[]
  /** The same for scripts, helmfiles and Terraform. This search takes longer. */
  listCallers(path: string): readonly SourceFile[]
}

/** Returns undefined if no file can be missing from the snapshot. Use it with `snapshot.memo`. */
export function readSurroundings({ files: passed, settings }: Snapshot): Surroundings | undefined {
  const isPicked = settings.only === 'selected' || passed.values().some(({ outputOf }) => outputOf)
  const [firstUri = ''] = passed.keys()
  const workTree = isPicked || settings.hasAllFiles?.() ? undefined : settings.findWorkTree?.(firstUri)
  if (!workTree?.hasGit || isSamplePath(workTree.nameOf(firstUri) ?? '', {})) return undefined
  const scanned = workTree.scan().files.map(toSearchedFile)
  const passedNames = new Set(Array.from(passed.keys(), workTree.nameOf))
  const configurationOf = createSettingsLookup(scanned)
  const outside = scanned.filter(
    ({ path, unreadReason }) =>
      (isYamlPath(path) || isKustomization(path) || mayMatterToInstallers(path) || mayHaveShebang(path)) &&
      unreadReason === undefined &&
      !passedNames.has(path) &&
      !isSamplePath(path, {}) &&
      !configurationOf(path).isIgnored &&
      !settings.isIgnored?.(workTree.uriOf(path)),
  )
  const files = new Map(scanned.map(file => [file.path, file]))
  const folders = once(() => listFolders(files.keys()))
  const lastSteps = once(() => new Set(['.', '..', ...[...files.keys(), ...folders().keys()].map(fileNameOfPath)]))
  const listNamedPaths = memoize((file: SourceFile) =>
    findNamedPaths(file, lastSteps(), path => files.has(path) || folders().has(path)),
  )
  const builds = once(() =>
    outside.filter(file => isKustomization(file.path) || isChartFile(file.path) || isApplicationFile(file)),
  )
  // A path can also be named as ".." from below.
  const mayName = (file: SourceFile, path: string) =>
    isInsideFolder(file.path, path) || file.text().includes(fileNameOfPath(path))
  const listReferrers = memoize((path: string) =>
    builds().filter(file => mayName(file, path) && listNamedPaths(file).includes(path)),
  )
  const programs = once(() => outside.filter(mayCallInstaller))
  const listCallers = memoize((path: string) =>
    programs().filter(file => mayName(file, path) && listNamedPaths(file).includes(path)),
  )
  return {
    workTree,
    files,
    folders,
    outside,
    namespaceOf: path => configurationOf(path).namespace,
    listNamedPaths,
    listReferrers,
    listCallers,
  }
}

const mayCallInstaller = ({ path, text }: SourceFile): boolean =>
  !isArchive(path) && !isKustomization(path) && !isChartFile(path) && !(isYamlPath(path) && /^kind:/m.test(text()))

export const isInstallerFile = (file: SourceFile): boolean => mayCallInstaller(file) && mayAffectReleases(file)

export const isApplicationFile = ({ path, text }: SourceFile): boolean =>
  isYamlPath(path) && /apiVersion: *["']?(?:(?:kustomize|helm)\.toolkit\.fluxcd\.io|argoproj\.io)\/v/.test(text())

/** A pattern for the start of a line takes much longer. */
export const splitDocuments = (text: string): string[] =>
  text.split('\n---').map((part, i, { length }) => `${i > 0 ? '---' : ''}${part}${i < length - 1 ? '\n' : ''}`)

/** Policies, their ends, and what installs them or holds their values. */
const READ_KIND =
  /(?:Policy|PeerAuthentication|Role|Binding|Account|Namespace|Service|Set|List|ConfigMap|Secret|Kustomization|Component|Transformer|Release|Application|Repository|Instance|Group)$/

export const readKind = (document: string): string | undefined => /^kind: *["']?(\w+)/m.exec(document)?.[1]

function isUnread(text: string): boolean {
  const kind = readKind(text)
  return kind !== undefined && !READ_KIND.test(kind) && !WORKLOAD_KINDS.includes(kind) && /^apiVersion:/m.test(text)
}

const isPlainYaml = (path: string): boolean => isYamlPath(path) && !path.includes('templates/')

/** A CRD can be megabytes long, and would be searched many times. The other documents stay in their lines. */
function blankUnreadKinds(text: string): string {
  const documents = splitDocuments(text)
  return documents.some(isUnread)
    ? documents.map(each => (isUnread(each) ? keepLineBreaks(each) : each)).join('')
    : text
}

function keepLineBreaks(text: string): string {
  let count = 0
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++
  return '\n'.repeat(count)
}

/** Only the text of such a file can be used. */
const toSearchedFile = (file: SourceFile): SourceFile =>
  isPlainYaml(file.path) ? { ...file, text: once(() => blankUnreadKinds(file.text())) } : file

/** Converts a file of the surroundings to one of a snapshot. */
export const toSnapshotFile = (file: SourceFile, uri: string): SourceFile =>
  isPlainYaml(file.path) && file.unreadReason === undefined
    ? fileOfText({ uri, text: file.text() })
    : withUri(file, uri)

/** A word with a variable at its start is a path from there on. One with a later variable names the folder before it. */
const PATH_WORD = /(?:file:\/\/|[})]\/|\$\w+\/)?([\w.@-]+(?:\/[\w.@-]+)*)(\/?[$*{])?/g

/** A kustomization names paths from its folder. A script or an application can start in any folder above it. */
function findNamedPaths(file: SourceFile, lastSteps: ReadonlySet<string>, exists: (path: string) => boolean): string[] {
  const isRelative = isKustomization(file.path) || isChartFile(file.path)
  const bases = isRelative ? [folderOfPath(file.path)] : listAncestorFolders(file.path)
  const code = withoutComments(file.text())
  const words = Array.from(code.matchAll(PATH_WORD), ([, word = '', rest]) =>
    rest === undefined || rest.startsWith('/') ? word : folderOfPath(word),
  )
  const paths = [...new Set(words)].flatMap(word =>
    word !== '' && lastSteps.has(fileNameOfPath(word))
      ? (bases.map(base => joinPath(base, word)).find(exists) ?? [])
      : [],
  )
  return [...new Set(paths)].filter(path => path !== file.path)
}

/** Lists the outside files that build these paths, directly or not. */
export function listBuilders(paths: readonly string[], { listReferrers }: Surroundings): SourceFile[] {
  const builders = new Set<SourceFile>()
  const pending = new Set(paths)
  for (const path of pending) {
    for (const file of [path, ...listAncestorFolders(path)].flatMap(listReferrers)) {
      builders.add(file)
      pending.add(file.path)
    }
  }
  return [...builders]
}

/** Lists the installers of these charts or Terraform modules, with their callers. A pattern such as charts/$APP counts. */
export function listInstallersOf(
  folders: readonly string[],
  { listCallers, listReferrers }: Surroundings,
): SourceFile[] {
  const hasPatternIn = (parent: string) => (file: SourceFile) =>
    file
      .text()
      .split(`${fileNameOfPath(parent)}/`)
      .some((rest, i) => i > 0 && /^["']?[$*{]/.test(rest))
  const listNaming = (path: string) => [...listCallers(path).filter(isInstallerFile), ...listReferrers(path)]
  const installers = new Set(
    folders.flatMap(folder => [
      ...listNaming(folder),
      ...listNaming(folderOfPath(folder)).filter(hasPatternIn(folderOfPath(folder))),
    ]),
  )
  for (const { path } of installers)
    for (const caller of listCallers(isTerraformModuleFile(path) ? folderOfPath(path) : path)) installers.add(caller)
  return [...installers]
}

/** Finds the outside files whose keys fit these charts, each with the other charts that its name or place can mean. */
export function findOutsideValues(
  folders: readonly string[],
  chartPaths: readonly string[],
  { files, outside }: Surroundings,
): { file: SourceFile; otherOwners: string[] }[] {
  const [first] = folders
  if (first === undefined) return []
  const charts = new Set([...files.keys()].filter(isChartFile).map(folderOfPath))
  const chartFiles = chartPaths.flatMap(path => files.get(path) ?? [])
  const index = { files: new Map(outside.map(file => [file.path, file])), charts }
  const mayOwn = ({ path }: SourceFile, folder: string) =>
    hasNameAsWords(path, fileNameOfPath(folder)) ||
    listAncestorFolders(path).some(near => isInsideFolder(folder, near) && !isInsideFolder(first, near))
  return listPossibleValuesFiles(chartFiles, index).map(file => ({
    file,
    otherOwners: [...charts].filter(folder => !folders.includes(folder) && mayOwn(file, folder)),
  }))
}
