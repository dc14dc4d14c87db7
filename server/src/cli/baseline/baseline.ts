/**
 * Opens the baseline: the earlier version of the files, from Git or a folder. It is a `Terminal` with a different
 * `FileTree`, so the same code reads both versions.
 */

import { dirname, relative, resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { chartFoldersAround, isArchive } from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { quoteForShell } from '../../base/shell.ts'
import { isPathWithin, realPathOf } from '../../node/files/boundary.ts'
import { joinWithSlashes } from '../../node/files/configuration.ts'
import { describeSystemError, TooLargeError } from '../../node/files/read-file.ts'
import { DISK, type FileTree } from '../../node/files/tree.ts'
import { hasSupportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import { parseFileDescriptor } from '../arguments/arguments.ts'
import { CommandError } from '../arguments/command.ts'
import { findInputFiles, isFoundGoFile } from '../input/find-files.ts'
import type { FileGroup } from '../input/group.ts'
import { isInstallerInput, readInstallerFiles } from '../input/installer-files.ts'
import { readFilesToCheck } from '../input/load-input.ts'
import { pathsOrDefault, type TargetValues } from '../input/target.ts'
import { readInputFiles, type TextFile } from '../input/text-file.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { isLfsPointerTo } from './lfs.ts'
import { withLineEndsOf } from './line-ends.ts'
import { type EarlierTree, type Failure, openRevision } from './revision.ts'

const GIT = 'git:'

export interface Baseline
  extends Terminal,
    Pick<
      EarlierTree,
      | 'findChangedSubmodules'
      | 'listUnfetchedSubmodules'
      | 'findChangeExtent'
      | 'listEditedFiles'
      | 'findUnseenChanges'
      | 'listLeftOutFiles'
    > {
  isFromDisk(path: string): boolean
  /** Returns where a baseline folder has a file. For a revision, that is the path itself. */
  locate(path: string): string
  /** Whether both versions of a path are one place on the disk, so that it cannot have changed. */
  isSamePlace(path: string): boolean
  /**
   * Throws the first read error, if any. Chart files are read lazily by code that does not throw, so errors are
   * recorded.
   */
  requireComplete(): void
}

/** Checks whether the value of --baseline is "git:REV" or a folder, rather than a single file. */
export const isTreeBaseline = (option: string, { cwd }: Terminal): boolean =>
  option.startsWith(GIT) || (option !== '' && DISK.typeAt(resolve(cwd, option)) === 'folder')

/**
 * Opens a Git revision or a folder as the baseline. `input` is set if the command reads exactly one path. A baseline
 * folder stands in for `input`, or else for the current folder.
 */
export function openBaseline(option: string, input: string | undefined, terminal: Terminal): Baseline {
  const { cwd } = terminal
  let firstError: CommandError | undefined
  const recordFailure: Failure = (reason, details) =>
    (firstError ??= new CommandError(`--baseline ${option}: ${reason}`, details))
  const inputPath = input === undefined ? undefined : resolve(cwd, input)
  const revision = option.startsWith(GIT)
    ? openRevision(option.slice(GIT.length), inputPath, terminal, recordFailure)
    : undefined
  const tree = revision ?? folderTree(resolve(cwd, option), inputPath ?? resolve(cwd), recordFailure)
  const read: FileTree['read'] = (path, limit) => {
    try {
      return adaptToCheckout(tree.read(path, limit), path, terminal.tree)
    } catch (error) {
      if (!(error instanceof TooLargeError))
        recordFailure(`${relative(cwd, path)} cannot be read: ${describeSystemError(error)}.`)
      throw error
    }
  }
  return {
    ...terminal,
    tree: { ...tree, read },
    // Warnings about skipped files would usually duplicate the current version's warnings.
    err() {},
    fail: recordFailure,
    isFromDisk: path => revision?.placeOnDisk(path) !== undefined,
    locate: path => (revision ? path : resolve(cwd, relative(realPathOf(DISK, cwd), tree.placeOnDisk(path) ?? path))),
    isSamePlace(path) {
      const diskPath = tree.placeOnDisk(path)
      return diskPath !== undefined && diskPath === realPathOf(terminal.tree, path)
    },
    findChangedSubmodules: tree.findChangedSubmodules,
    listUnfetchedSubmodules: tree.listUnfetchedSubmodules,
    findChangeExtent: tree.findChangeExtent,
    listEditedFiles: tree.listEditedFiles,
    findUnseenChanges: tree.findUnseenChanges,
    listLeftOutFiles: tree.listLeftOutFiles,
    requireComplete() {
      if (firstError) throw firstError
    },
  }
}

/** Converts baseline content as a checkout would: to the current file's line endings, or from a Git LFS pointer to that file. */
function adaptToCheckout(earlier: Buffer, path: string, current: FileTree): Buffer {
  try {
    const content = current.read(path, INPUT_LIMITS.foundFileBytes)
    return isLfsPointerTo(earlier, content) ? content : withLineEndsOf(content, earlier)
  } catch {
    return earlier
  }
}

/**
 * Creates a tree that redirects paths in `input` to `baselineFolder`. A path outside of `input`, such as ../base, is
 * resolved relative to `baselineFolder` first, and falls back to the current file.
 */
function folderTree(baselineFolder: string, input: string, failure: Failure): EarlierTree {
  const folder = DISK.typeAt(input) === 'file' ? dirname(input) : input
  if (isPathWithin(input, baselineFolder) && input !== baselineFolder)
    throw failure('this folder is among the files that it is compared with.')
  const toDiskPath = (path: string) => {
    const redirectedPath = resolve(baselineFolder, relative(folder, path))
    return isPathWithin(folder, path) || DISK.typeAt(redirectedPath) ? redirectedPath : path
  }
  return {
    typeAt: path => DISK.typeAt(toDiskPath(path)),
    realPath(path) {
      const real = DISK.realPath(toDiskPath(path))
      return toDiskPath(path) === path ? real : resolve(folder, relative(DISK.realPath(baselineFolder), real))
    },
    placeOnDisk: path => realPathOf(DISK, toDiskPath(path)),
    findChangedSubmodules: () => [],
    listUnfetchedSubmodules: () => [],
    findChangeExtent: () => 'paths',
    listEditedFiles: () => undefined,
    findUnseenChanges: () => [],
    listLeftOutFiles: () => [],
    entries: path => DISK.entries(toDiskPath(path)),
    read: (path, limit) => DISK.read(toDiskPath(path), limit),
    readStart: (path, length) => DISK.readStart(toDiskPath(path), length),
  }
}

export async function readBaselineFiles(
  option: string,
  terminal: Terminal,
): Promise<Pick<TextFile, 'uri' | 'text' | 'isNamed'>[]> {
  if (option === '-') throw new CommandError('--baseline needs a file, a folder or git:REV, not standard input.')
  const files = findInputFiles([option], terminal).filter(file => !isFoundGoFile(file))
  const { read } = await readInputFiles(
    files.filter(file => !isInstallerInput(file)),
    terminal,
  )
  const { read: installerFiles } = await readInstallerFiles(files.filter(isInstallerInput), terminal)
  return [...read, ...installerFiles.map(({ uri, text }) => ({ uri, text: text(), isNamed: uri === option }))]
}

/** Reads the baseline for `check`. That command pairs objects by name, and prefers the namesake in the same file. */
export async function readBaselineTexts(
  option: string,
  words: readonly string[],
  values: TargetValues,
  terminal: Terminal,
): Promise<SourceText[]> {
  if (!option.startsWith(GIT)) return readBaselineFromDisk(option, words[0] ?? '.', terminal)
  const baseline = openBaseline(option, undefined, terminal)
  const paths = pathsOrDefault(words, values).filter(word => parseFileDescriptor(word) === undefined)
  const question = { reportsConfigErrors: true }
  const { groups } = await readFilesToCheck(paths, baseline, values, {}, question, () => {}).finally(
    baseline.requireComplete,
  )
  const files = groups.flatMap(group => group.files.filter(({ path = '' }) => !baseline.isFromDisk(path)))
  rejectUnfetchedSubmodules(files, baseline)
  // A chart is rendered from all of its files, also from those that were not passed.
  const contextFiles = groups
    .flatMap(({ around }) => around)
    .filter(({ path, unreadReason }) => unreadReason === undefined && !isArchive(path))
    .filter(file => chartFoldersAround(file.path).length > 0 || file.objects().length === 0)
  return [...contextFiles.map(({ uri, text }) => ({ uri, text: text() })), ...files]
}

/** Names the files of a baseline folder like their counterparts in the first PATH. A file that is named keeps its name. */
async function readBaselineFromDisk(option: string, firstPath: string, terminal: Terminal): Promise<SourceText[]> {
  return (await readBaselineFiles(option, terminal)).map(({ uri, text, isNamed }) => ({
    uri: isNamed ? uri : joinWithSlashes(firstPath, relative(option, uri)),
    text,
  }))
}

/** Throws if the earlier version of an object is in a submodule's commit that the clone lacks. It would seem to be unchanged. */
function rejectUnfetchedSubmodules(files: FileGroup['files'], baseline: Baseline): void {
  for (const submodule of baseline.listUnfetchedSubmodules()) {
    const isInSubmodule = (path: string | undefined) =>
      path !== undefined && isPathWithin(submodule, baseline.tree.realPath(path))
    if (!files.some(file => isInSubmodule(file.path) && hasSupportedObjects(file))) continue
    const name = relative(baseline.cwd, submodule) || '.'
    baseline.fail(
      `the earlier commit of the submodule ${name} is not fetched. Run "git -C ${quoteForShell(name)} fetch --unshallow".`,
    )
  }
  baseline.requireComplete()
}
