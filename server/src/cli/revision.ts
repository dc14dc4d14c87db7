/** The disk as it would be with a revision of Git checked out. Nothing is written, and only blobs that can matter are read. */

import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { basename, dirname, join, resolve, sep } from 'node:path'
import { isManifest } from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import { memoize, memoizeByObject } from '../base/memoize.ts'
import { DISK, type FileTree } from '../node/files/tree.ts'
import { childOf } from '../node/files/walk.ts'
import { CHART_FILE } from '../workspace/charts/find-charts.ts'
import { openRepository, type Repository, runGit } from './repository.ts'
import type { Terminal } from './terminal.ts'

/** "120000" for a link, "160000" for a submodule, "040000" for a folder. The modes of regular files start with 100. */
const MODES = { '120': 'link', '160': 'submodule', '040': 'folder', '100': 'file' } as const

/** `ignored`: it is on the disk, and Git ignores it. */
interface Entry {
  type: (typeof MODES)[keyof typeof MODES] | 'ignored'
  id: string
  repository: Repository
}

type Folders = Map<string, Map<string, Entry>>

/** Makes the error for a baseline that cannot be read. */
export type Failure = (reason: string, details?: string) => Error

export interface RevisionTree extends FileTree {
  /** What Git ignores, and what is outside of the repository, is the same in both versions. */
  isFromDisk(path: string): boolean
}

export function openRevision(
  revision: string,
  { cwd, tree }: Pick<Terminal, 'cwd' | 'tree'>,
  failure: Failure,
): RevisionTree {
  const ask = (args: string[], reason: string) => runGit(args, cwd, details => failure(reason, details)).toString()
  const place = ask(['rev-parse', '--is-shallow-repository', '--show-toplevel'], NO_WORK_TREE)
  const [, isShallow, top = ''] = /^(?:(true)|false)\r?\n(.*?)\r?\n$/s.exec(place) ?? []
  const unknown = revision === 'HEAD' ? NO_COMMIT : isShallow ? NOT_IN_SHALLOW_CLONE : UNKNOWN
  const commit = ask(['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`], unknown).trim()
  return treeOf(resolve(top), commit, tree, details => failure(notFetched(revision), details))
}

const NO_WORK_TREE = 'this folder is not in a work tree that Git can read.'
const NO_COMMIT = 'the repository has no commit yet, or it is damaged.'
const UNKNOWN = 'Git does not know this revision.'
const NOT_IN_SHALLOW_CLONE = `${UNKNOWN} The clone is shallow: "git fetch --unshallow" gets the rest of its history.`

/** A partial clone has the files of the current commit, and gets others when a command asks for them. */
const notFetched = (revision: string): string =>
  `the clone does not have all files of this revision. To fetch them, run "git diff ${revision}".`

function treeOf(top: string, commit: string, workTree: FileTree, failure: (details?: string) => Error): RevisionTree {
  const folders: Folders = new Map()
  const load = (folder: string, commit: string) => addCommit(folders, commit, folder, openRepository(folder, failure))
  load(top, commit)
  const entryAt = (path: string) => folders.get(dirname(path))?.get(basename(path))
  const isOnDisk: (real: string) => boolean = memoize(
    (real: string) =>
      real !== top && (real === dirname(real) || entryAt(real)?.type === 'ignored' || isOnDisk(dirname(real))),
  )
  const isInChart: (folder: string) => boolean = memoize(
    (folder: string) => !!folders.get(folder)?.has(CHART_FILE) || (folders.has(folder) && isInChart(dirname(folder))),
  )
  const expect = (path: string, { type, id, repository }: Entry) => {
    const isChanged = () => type === 'link' || !unchangedContent(workTree, path, id, INPUT_LIMITS.foundFileBytes)
    if (type === 'link' || (type === 'file' && (isManifest(path) || isInChart(dirname(path)))))
      repository.expect(id, isChanged)
  }
  const known = new Map<string, string>()
  /** A link that leads back to itself stays, and has no type. */
  function realPath(path: string): string {
    if (path === dirname(path) || known.has(path)) return known.get(path) ?? path
    const inRealFolder = childOf(realPath(dirname(path)), basename(path))
    known.set(path, inRealFolder)
    const real = inRealFolder === path ? follow(inRealFolder) : realPath(inRealFolder)
    known.set(path, real)
    return real
  }
  function follow(path: string): string {
    if (isOnDisk(path)) return existsSync(path) ? DISK.realPath(path) : path
    const entry = entryAt(path)
    // A submodule that is not checked out is empty in both versions.
    if (entry?.type === 'submodule' && existsSync(join(path, '.git'))) load(path, entry.id)
    if (entry?.type !== 'link') return path
    return realPath(resolve(dirname(path), entry.repository.read(entry.id, INPUT_LIMITS.foundFileBytes).toString()))
  }
  return {
    realPath,
    isFromDisk: path => isOnDisk(realPath(path)),
    isShared(path) {
      const real = realPath(path)
      return unchangedContent(workTree, real, entryAt(real)?.id ?? '', INPUT_LIMITS.foundFileBytes) !== undefined
    },
    typeAt(path) {
      const real = realPath(path)
      if (isOnDisk(real)) return DISK.typeAt(real)
      const entry = entryAt(real)
      if (entry) expect(real, entry)
      return entry?.type === 'file' ? 'file' : folders.has(real) ? 'folder' : undefined
    },
    entries(folder) {
      const real = realPath(folder)
      if (isOnDisk(real)) return DISK.entries(real)
      return Array.from(folders.get(real) ?? [], ([name, entry]) => {
        expect(childOf(real, name), entry)
        return { name, isFile: () => entry.type === 'file', isDirectory: () => entry.type === 'folder' }
      })
    },
    read(path, limit) {
      const real = realPath(path)
      if (isOnDisk(real)) return DISK.read(real, limit)
      const entry = entryAt(real)
      if (entry?.type !== 'file') throw new Error('it is not a regular file')
      return unchangedContent(workTree, real, entry.id, limit) ?? entry.repository.read(entry.id, limit)
    },
  }
}

/**
 * The content of the file in the work tree, if it is this blob. Git's own commands for changed files can run the filters of a
 * repository, so the id is computed here.
 */
function unchangedContent(workTree: FileTree, path: string, id: string, limit: number): Buffer | undefined {
  try {
    const content = workTree.read(path, limit)
    return blobIdOf(content)(id.length === 40 ? 'sha1' : 'sha256') === id ? content : undefined
  } catch {
    return undefined
  }
}

const blobIdOf = memoizeByObject((content: Buffer) =>
  memoize((algorithm: string) =>
    createHash(algorithm).update(`blob ${content.length}\0`).update(content).digest('hex'),
  ),
)

/** A line of ls-tree is "MODE TYPE ID\tNAME", and folders come before their content. */
function addCommit(folders: Folders, commit: string, top: string, repository: Repository): void {
  const add = (name: string, type: Entry['type'], id = '') => {
    // A commit can have any name, also "..".
    if (/(?:^|[/\\])\.{0,2}(?:[/\\]|$)/.test(name)) return
    const path = childOf(top, name.replaceAll('/', sep))
    const siblings = folders.get(dirname(path))
    if (!siblings || siblings.has(basename(path))) return
    siblings.set(basename(path), { type, id, repository })
    if (type === 'folder') folders.set(path, new Map())
  }
  const list = (...args: string[]) => repository.run(args).toString().split('\0')
  folders.set(top, new Map())
  for (const line of list('ls-tree', '-r', '-t', '-z', '--full-tree', commit)) {
    const [, mode, id, name] = /^(120|160|040|100)\d+ \w+ (\w+)\t(.+)$/s.exec(line) ?? []
    if (name !== undefined) add(name, MODES[mode as keyof typeof MODES], id)
  }
  for (const name of list('ls-files', '-z', '--others', '--ignored', '--exclude-standard', '--directory'))
    add(name.replace(/\/$/, ''), 'ignored')
}
