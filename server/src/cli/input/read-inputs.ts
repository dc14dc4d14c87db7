/** Finds and reads the files in a command's paths, and the files that they are built from. */

import { basename, dirname, join, relative, resolve, sep } from 'node:path'
import { isJsonnetFile } from '../../base/file-names.ts'
import { compileIgnoreList } from '../../config/ignore.ts'
import { isPathWithin, realPathOf } from '../../node/files/boundary.ts'
import { type ConfigFile, withForwardSlashes } from '../../node/files/configuration.ts'
import { spellAsOnDisk } from '../../node/files/spelling.ts'
import { isFileAt } from '../../node/files/walk.ts'
import { fileOfText, type SourceFile, savedFile } from '../../workspace/files/source-file.ts'
import { withoutUnusedTerraform } from '../../workspace/files/terraform-files.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { isInFolders, type ListedInputs, type ReadBuildFiles, readBuildFiles } from './enclosing-files.ts'
import { findInputFiles, type InputFile, isFoundGoFile, listGoFilesOfModules } from './find-files.ts'
import { isInstallerInput, readInstallerFiles, readNamedArchives } from './installer-files.ts'
import type { ReadContext } from './read-context.ts'
import { readInputFiles, readMarkerFiles, type TextFile } from './text-file.ts'

export interface InputsQuestion {
  /** Also read Go files with kubebuilder markers, because the command may look at roles. */
  needsMarkers?: boolean
  /** The files and folders of --log or --requests. An export in JSON would otherwise be read as a manifest. */
  logs?: readonly string[] | undefined
  /** Patterns like those of `ignore` in a configuration, relative to the current folder. */
  exclude?: readonly string[] | undefined
}

export interface Inputs {
  /** The files that can be manifests. Each is either ignored or wanted. */
  candidates: InputFile[]
  ignored: InputFile[]
  wanted: InputFile[]
  read: TextFile[]
  /** By the configuration of the kustomization or chart, even if a base has a configuration of its own. */
  builds: Map<ConfigFile | undefined, ReadBuildFiles>
  /** Known but not checked: unreadable files, files of other tools, and Go files outside of the searched paths. */
  skipped: SourceFile[]
  /** The files of installers that are not ignored. They are not read yet. */
  installerFiles: InputFile[]
}

/**
 * Finds the files in `paths`, and reads those that are not ignored. With `needsMarkers`, it also reads Go files with
 * kubebuilder markers. `skipped` has the files that are only context: unread, of other tools, or Go files outside
 * `paths`.
 */
export async function readPathInputs(
  paths: readonly string[],
  question: InputsQuestion,
  { terminal, reader, configOf, reportedUris, onMissing }: ReadContext,
): Promise<Inputs> {
  const otherPaths: string[] = []
  const foundFiles = findInputFiles(paths, terminal, onMissing, path => otherPaths.push(path))
  const allFiles = withoutLogs(foundFiles, question.logs ?? [], terminal)
  const listedFiles = allFiles.filter(file => !isInstallerInput(file))
  const candidates = listedFiles.filter(file => !isFoundJsonnet(file) && !isFoundGoFile(file))
  const isExcluded = createExcludeFilter(question.exclude ?? [], terminal)
  const isIgnored = (file: InputFile) => isExcluded(file) || configOf(file)?.ignores(file) === true
  const ignoredFiles = new Set(candidates.filter(isIgnored))
  const filesToRead = candidates.filter(file => !ignoredFiles.has(file))
  const { read, unread } = await readInputFiles(filesToRead, terminal)
  for (const { uri } of unread) reportedUris.add(uri)

  const folders = paths.map(path => resolve(terminal.cwd, path)).filter(path => !isFileAt(terminal.tree, path))
  const listedPaths = new Set(listedFiles.map(({ path }) => path))
  const builds = await readBuilds(Map.groupBy(read, configOf), {
    folders,
    listedPaths,
    otherPaths,
    isIgnored,
    reader,
    terminal,
  })

  const manifests = [...read, ...[...builds.values()].flatMap(build => build.read)]
  const roleUris = manifests.flatMap(({ uri, text }) => (question.needsMarkers && text.includes('Role') ? uri : []))
  const goFiles = roleUris.length > 0 ? listedFiles.filter(isFoundGoFile) : []
  const readMarkers = (files: readonly InputFile[]) =>
    readMarkerFiles(
      files.filter(file => !isIgnored(file)),
      terminal,
    )
  const markerFiles = await readMarkers(goFiles)
  read.push(...markerFiles)
  const hasMarkers = markerFiles.some(({ text }) => text.includes('kubebuilder:rbac'))
  const moduleFiles = hasMarkers ? [] : listGoFilesOfModules(roleUris, terminal, reader.checkPath)
  const moduleMarkerFiles = await readMarkers(moduleFiles.filter(({ path }) => !listedPaths.has(path)))

  const jsonnetFiles = listedFiles.filter(isFoundJsonnet).map(({ uri }) => savedFile(uri, '', 'none'))
  const skipped = [...unread, ...jsonnetFiles, ...moduleMarkerFiles.map(file => fileOfText(file))]
  const installerFiles = allFiles.filter(file => isInstallerInput(file) && !isIgnored(file))
  return { candidates, ignored: [...ignoredFiles], wanted: filesToRead, read, builds, skipped, installerFiles }
}

/**
 * Reads the files that each group is built from. They are checked for a kustomization or chart in a PATH folder, and are
 * only context for one that is named as a file. A base of several groups is checked in the first.
 */
async function readBuilds(
  groups: ReadonlyMap<ConfigFile | undefined, TextFile[]>,
  search: ListedInputs,
): Promise<Inputs['builds']> {
  const builds: Inputs['builds'] = new Map()
  const checkedUris = new Set<string>()
  for (const [config, files] of groups) {
    const byPlace = Map.groupBy(files, ({ path = '' }) => (isInFolders(path, search.folders) ? 'found' : 'named'))
    const ofFolders = await readBuildFiles(byPlace.get('found') ?? [], search)
    const ofFiles = await readBuildFiles(byPlace.get('named') ?? [], search)
    const read = ofFolders.read.filter(({ uri }) => !checkedUris.has(uri) && checkedUris.add(uri))
    const context = [...ofFolders.read, ...ofFiles.read].map(file => fileOfText(file))
    builds.set(config, {
      read,
      ignored: ofFolders.ignored,
      others: [...context, ...ofFolders.others, ...ofFiles.others],
    })
  }
  return builds
}

/** A folder of logs that is also a PATH, or contains one, keeps its manifests. */
function withoutLogs(files: InputFile[], logs: readonly string[], { cwd }: Terminal): InputFile[] {
  const logPaths = logs.map(log => resolve(cwd, log))
  const isLog = ({ path = '', depth = 0 }: InputFile) =>
    path.endsWith('.json') && logPaths.some(log => isPathWithin(log, path) && countSteps(log, path) < depth)
  return logs.length > 0 ? files.filter(file => !isLog(file)) : files
}

const countSteps = (from: string, to: string): number => relative(from, to).split(sep).filter(Boolean).length

const isFoundJsonnet = ({ uri, depth }: InputFile): boolean => Boolean(depth) && isJsonnetFile(uri)

/**
 * Each pattern also counts as a path, which can be absolute or contain "..". A link to an excluded file is excluded too,
 * because --fix would write through it.
 */
function createExcludeFilter(patterns: readonly string[], { cwd, tree }: Terminal): (file: InputFile) => boolean {
  if (patterns.length === 0) return () => false
  const realCwd = realPathOf(tree, cwd)
  const toAnchoredPattern = (pattern: string) => {
    const path = spellAsOnDisk(resolve(cwd, pattern), cwd)
    // The last segment is not resolved, so that excluding a link does not exclude its target.
    const realPath = join(realPathOf(tree, dirname(path)), basename(path))
    return `./${withForwardSlashes(relative(realCwd, realPath)) || '**'}`
  }
  const matches = compileIgnoreList(patterns.flatMap(pattern => [pattern, toAnchoredPattern(pattern)]))
  const listRelativePaths = (path: string) => [relative(cwd, path), relative(realCwd, realPathOf(tree, path))]
  return ({ path }) => path !== undefined && listRelativePaths(path).map(withForwardSlashes).some(matches)
}

/** Reads the files that only installers need. `unread` has those that were skipped. */
export async function readInstallers(
  { installerFiles, read: manifests }: Inputs,
  terminal: Terminal,
): Promise<{ files: SourceFile[]; unread: InputFile[] }> {
  const { read, unread } = await readInstallerFiles(installerFiles, terminal)
  const usedFiles = withoutUnusedTerraform(read)
  const listTexts = () => [...manifests.map(({ text }) => text), ...usedFiles.map(file => file.text())]
  const unreadUris = new Set(unread.map(({ uri }) => uri))
  return {
    files: [...usedFiles, ...unread, ...readNamedArchives(installerFiles, listTexts, terminal)],
    unread: installerFiles.filter(({ uri }) => unreadUris.has(uri)),
  }
}
