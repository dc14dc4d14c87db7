/**
 * Prevents path traversal. Symbolic links and the paths in .whichrule.yaml, kustomizations and charts must stay inside
 * the repository (the "boundary"). Otherwise a pull request could make Whichrule print or change any file on the
 * machine.
 */
import { existsSync, lstatSync } from 'node:fs'
import { dirname, isAbsolute, join, relative, sep } from 'node:path'
import { memoize } from '../../base/memoize.ts'
import type { FileTree } from './tree.ts'

/** Why a path is not followed. */
export class OutsideError extends Error {
  readonly hasWorkTree: boolean

  constructor(isLink: boolean, hasWorkTree: boolean) {
    super(`it is ${isLink ? 'a link to a place ' : ''}outside the ${hasWorkTree ? 'repository' : 'folder'}`)
    this.hasWorkTree = hasWorkTree
  }
}

/**
 * Returns undefined if `path` can be used. `origin` is the folder of the file that names it; by default the path is only
 * checked for its links. Both are absolute.
 */
export type CheckPath = (path: string, origin?: string) => OutsideError | undefined

/** The absolute paths that the user chose. They define the boundary if there is no Git work tree. */
interface UserPaths {
  cwd?: string
  /** The files and folders on the command line, or the folders that are open in an editor. */
  named: readonly string[]
}

/**
 * Creates a check that returns an error if a path, with links resolved, leaves the Git work tree around its origin.
 * Without Git, the boundary is the current folder if that contains the path that the user passed, and otherwise that
 * path.
 */
export function createPathCheck(tree: FileTree, { cwd, named: userPaths }: UserPaths): CheckPath {
  const workTreeAround = createWorkTreeFinder()
  const realFolder = memoize((folder: string) => realPathOf(tree, folder))
  const pathsOutermostFirst = userPaths.toSorted((a, b) => a.length - b.length)

  function boundaryWithoutGit(origin: string): string {
    const userFolder = realFolder(pathsOutermostFirst.find(path => isPathWithin(path, origin)) ?? origin)
    return cwd !== undefined && isPathWithin(realFolder(cwd), userFolder) ? realFolder(cwd) : userFolder
  }

  return (path, explicitOrigin) => {
    const origin = explicitOrigin ?? (userPaths.includes(path) ? path : dirname(path))
    const workTree = workTreeAround(origin)
    const boundary = workTree === undefined ? boundaryWithoutGit(origin) : realFolder(workTree)
    const realPath = realPathOf(tree, path)
    // In CI, .git/config can contain the token of the job.
    const isInGitFolder = relative(boundary, realPath).toLowerCase().split(sep).includes('.git')
    if (isPathWithin(boundary, realPath) && !isInGitFolder) return undefined
    return new OutsideError(realPath !== path, workTree !== undefined)
  }
}

/** Finds the nearest folder with .git. A link in a work tree belongs to that work tree, also if it leads to another one. */
export function createWorkTreeFinder(): (path: string) => string | undefined {
  const find: (path: string) => { workTree?: string; isBehindLink?: boolean } = memoize((path: string) => {
    const outer = path === dirname(path) ? {} : find(dirname(path))
    if (outer.isBehindLink || (outer.workTree !== undefined && isLink(path))) return { ...outer, isBehindLink: true }
    return existsSync(join(path, '.git')) ? { workTree: path } : outer
  })
  return path => find(path).workTree
}

export function isLink(path: string): boolean {
  try {
    return lstatSync(path).isSymbolicLink()
  } catch {
    return false
  }
}

/** Resolves symbolic links. For a path that does not exist, resolves its existing ancestors. */
export function realPathOf(tree: FileTree, path: string): string {
  try {
    return tree.realPath(path)
  } catch {
    const folder = dirname(path)
    return folder === path ? path : join(realPathOf(tree, folder), relative(folder, path))
  }
}

export function isPathWithin(folder: string, path: string): boolean {
  const way = relative(folder, path)
  return way.split(sep)[0] !== '..' && !isAbsolute(way)
}
