/** The earlier version of the files. The same code reads it as the current one, from another tree. */

import { dirname, relative, resolve } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { isPathWithin, realPathOf } from '../../node/files/boundary.ts'
import { describeSystemError, TooLargeError } from '../../node/files/read-file.ts'
import { DISK, type FileTree } from '../../node/files/tree.ts'
import { CommandError } from '../command.ts'
import { findInputFiles, isFoundGoFile, parseFileDescriptor } from '../files.ts'
import { readFilesToCheck } from '../files-to-check.ts'
import { pathsOrDefault, type TargetValues } from '../target.ts'
import type { Terminal } from '../terminal.ts'
import { readInputFiles } from '../text-file.ts'
import { withLineEndsOf } from './line-ends.ts'
import { type EarlierTree, type Failure, openRevision } from './revision.ts'

const GIT = 'git:'

export interface Baseline
  extends Terminal,
    Pick<EarlierTree, 'findChangedSubmodules' | 'findChangeExtent' | 'findUnseenChanges' | 'listLeftOutFiles'> {
  isFromDisk(path: string): boolean
  /** Whether both versions of a path are one place on the disk, so that it cannot have changed. */
  isSamePlace(path: string): boolean
  /** Throws if something could not be read. The files of charts are read late, by code that does not throw. */
  requireComplete(): void
}

/** Whether it is "git:REV" or a folder. */
export const isTreeBaseline = (option: string, { cwd }: Terminal): boolean =>
  option.startsWith(GIT) || (option !== '' && DISK.typeAt(resolve(cwd, option)) === 'folder')

/** `input` is the only path that the command reads. A folder is its earlier version, or else that of the current folder. */
export function openBaseline(option: string, input: string | undefined, terminal: Terminal): Baseline {
  const { cwd } = terminal
  let first: CommandError | undefined
  const failure: Failure = (reason, details) => (first ??= new CommandError(`--baseline ${option}: ${reason}`, details))
  const inputPath = input === undefined ? undefined : resolve(cwd, input)
  const revision = option.startsWith(GIT)
    ? openRevision(option.slice(GIT.length), inputPath, terminal, failure)
    : undefined
  const tree = revision ?? folderTree(resolve(cwd, option), inputPath ?? resolve(cwd), failure)
  const read: FileTree['read'] = (path, limit) => {
    try {
      return adaptLineEnds(tree.read(path, limit), path, terminal.tree)
    } catch (error) {
      if (!(error instanceof TooLargeError))
        failure(`${relative(cwd, path)} cannot be read: ${describeSystemError(error)}.`)
      throw error
    }
  }
  return {
    ...terminal,
    tree: { ...tree, read },
    // What is skipped is usually the same in both versions.
    err() {},
    fail: failure,
    isFromDisk: path => revision?.placeOnDisk(path) !== undefined,
    isSamePlace(path) {
      const place = tree.placeOnDisk(path)
      return place !== undefined && place === realPathOf(terminal.tree, path)
    },
    findChangedSubmodules: tree.findChangedSubmodules,
    findChangeExtent: tree.findChangeExtent,
    findUnseenChanges: tree.findUnseenChanges,
    listLeftOutFiles: tree.listLeftOutFiles,
    requireComplete() {
      if (first) throw first
    },
  }
}

/** Gives earlier content the line ends that its file has now, if that can be read. */
function adaptLineEnds(earlier: Buffer, path: string, current: FileTree): Buffer {
  try {
    return withLineEndsOf(current.read(path, INPUT_LIMITS.foundFileBytes), earlier)
  } catch {
    return earlier
  }
}

/** What is next to the input, such as a base, is looked for next to `old` first. */
function folderTree(old: string, input: string, failure: Failure): EarlierTree {
  const folder = DISK.typeAt(input) === 'file' ? dirname(input) : input
  if (isPathWithin(input, old) && input !== old)
    throw failure('this folder is among the files that it is compared with.')
  const place = (path: string) => {
    const moved = resolve(old, relative(folder, path))
    return isPathWithin(folder, path) || DISK.typeAt(moved) ? moved : path
  }
  return {
    typeAt: path => DISK.typeAt(place(path)),
    realPath(path) {
      const real = DISK.realPath(place(path))
      return place(path) === path ? real : resolve(folder, relative(DISK.realPath(old), real))
    },
    placeOnDisk: path => realPathOf(DISK, place(path)),
    findChangedSubmodules: () => [],
    findChangeExtent: () => 'paths',
    findUnseenChanges: () => [],
    listLeftOutFiles: () => [],
    entries: path => DISK.entries(place(path)),
    read: (path, limit) => DISK.read(place(path), limit),
  }
}

export async function readBaselineFiles(option: string, terminal: Terminal) {
  if (option === '-') throw new CommandError('--baseline needs a file, a folder or git:REV, not standard input.')
  return (
    await readInputFiles(
      findInputFiles([option], terminal).filter(file => !isFoundGoFile(file)),
      terminal,
    )
  ).read
}

/** For check, which pairs objects by their names, and so does not need to know what a folder is the earlier version of. */
export async function readBaselineTexts(
  option: string,
  words: readonly string[],
  values: TargetValues,
  terminal: Terminal,
): Promise<SourceText[]> {
  if (!option.startsWith(GIT)) return readBaselineFiles(option, terminal)
  const baseline = openBaseline(option, undefined, terminal)
  const paths = pathsOrDefault(words, values).filter(word => parseFileDescriptor(word) === undefined)
  const { groups } = await readFilesToCheck(paths, baseline, values, {}, {}, () => {}).finally(baseline.requireComplete)
  return groups.flatMap(({ files }) => files.filter(({ path = '' }) => !baseline.isFromDisk(path)))
}
