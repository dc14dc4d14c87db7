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
import { createSettingsLookup } from '../../dependents/configurations.ts'
import { isYamlPath, mayHaveApplication } from '../../dependents/references.ts'
import { mayAffectInstallations } from '../../files/deployers.ts'
import { isInsideFolder, joinPath, listAncestorFolders, listFolders } from '../../files/paths.ts'
import type { SourceFile } from '../../files/source-file.ts'
import type { WorkTree } from '../../files/work-tree.ts'
import { isSamplePath } from '../../project/test-data.ts'
import type { Snapshot } from '../../snapshot/snapshot.ts'

export interface Surroundings {
  workTree: WorkTree
  /** All files of the work tree. Those of the snapshot have its text. */
  files: ReadonlyMap<string, SourceFile>
  /** The direct children of each folder. */
  folders(): ReadonlyMap<string, readonly string[]>
  /** The files that the snapshot lacks, without tests, examples and ignored files. */
  outside: readonly SourceFile[]
  namespaceOf(path: string): string | undefined
  /** Lists the files and folders that a kustomization, an application or an installer names. */
  listNamedPaths(file: SourceFile): readonly string[]
  /** Lists the outside files that name a path. */
  listReferrers(path: string): readonly SourceFile[]
}

/** Returns undefined if no file can be missing from the snapshot. Use it with `snapshot.memo`. */
export function readSurroundings({ files: passed, settings }: Snapshot): Surroundings | undefined {
  const isPicked = settings.only === 'selected' || [...passed.values()].some(({ outputOf }) => outputOf)
  const [firstUri = ''] = passed.keys()
  const workTree = isPicked || settings.hasAllFiles?.() ? undefined : settings.findWorkTree?.(firstUri)
  if (!workTree?.hasGit || isSamplePath(workTree.nameOf(firstUri) ?? '', {})) return undefined
  const scanned = workTree.scan().files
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
  const listNamedPaths = memoize((file: SourceFile) =>
    findNamedPaths(file, path => files.has(path) || folders().has(path)),
  )
  const builders = once(() => outside.filter(mayBuild))
  // A path can also be named as ".." from below, or by a pattern for its folder.
  const listReferrers = memoize((path: string) =>
    builders().filter(
      file =>
        (file.text().includes(fileNameOfPath(path)) || isInsideFolder(file.path, path)) &&
        listNamedPaths(file).includes(path),
    ),
  )
  return {
    workTree,
    files,
    folders,
    outside,
    namespaceOf: path => configurationOf(path).namespace,
    listNamedPaths,
    listReferrers,
  }
}

export const isInstallerFile = (file: SourceFile): boolean =>
  !isArchive(file.path) && !isKustomization(file.path) && mayAffectInstallations(file)

const mayBuild = (file: SourceFile): boolean =>
  isKustomization(file.path) ||
  isChartFile(file.path) ||
  (isYamlPath(file.path) && mayHaveApplication(file.text())) ||
  isInstallerFile(file)

/** A word with a variable at its start is a path from there on. One with a later variable names the folder before it. */
const PATH_WORD = /(?:file:\/\/|[})]\/|\$\w+\/)?([\w.@-]+(?:\/[\w.@-]+)*)(\/?[$*{])?/g

/** A kustomization names paths from its folder. A script or an application can start in any folder above it. */
function findNamedPaths(file: SourceFile, exists: (path: string) => boolean): string[] {
  const isRelative = isKustomization(file.path) || isChartFile(file.path)
  const bases = isRelative ? [folderOfPath(file.path)] : listAncestorFolders(file.path)
  const code = file.text().replace(/(?:^|\s)#.*/g, '')
  const words = Array.from(code.matchAll(PATH_WORD), ([, word = '', rest]) =>
    rest === undefined || rest.startsWith('/') ? word : folderOfPath(word),
  )
  const paths = [...new Set(words)].flatMap(word =>
    word === '' ? [] : (bases.map(base => joinPath(base, word)).find(exists) ?? []),
  )
  return [...new Set(paths)].filter(path => path !== file.path)
}

/** Lists the outside files that build these paths, directly or not. */
export function listBuilders(paths: readonly string[], { listReferrers }: Surroundings): SourceFile[] {
  const builders = new Set<SourceFile>()
  const pending = new Set(paths)
  for (const path of pending) {
    // A script that names a folder above, such as ".", does not install all below it.
    const ofFolders = listAncestorFolders(path)
      .flatMap(listReferrers)
      .filter(file => !isInstallerFile(file))
    for (const file of [...listReferrers(path), ...ofFolders]) {
      builders.add(file)
      pending.add(isInstallerFile(file) && isTerraformModuleFile(file.path) ? folderOfPath(file.path) : file.path)
    }
  }
  return [...builders]
}
