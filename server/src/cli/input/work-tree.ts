import { dirname, relative, resolve } from 'node:path'
import { memoize, once } from '../../base/memoize.ts'
import { createWorkTreeFinder, isPathWithin } from '../../node/files/boundary.ts'
import { withForwardSlashes } from '../../node/files/configuration.ts'
import { openDiskTree } from '../../node/files/disk-tree.ts'
import type { WorkTree } from '../../workspace/files/work-tree.ts'
import type { Terminal } from '../terminal/terminal.ts'

/** Creates the lookup of the repository around a file. Without Git, that is the current folder or a passed one, like the boundary. */
export function createCliWorkTreeFinder(
  passedPaths: readonly string[],
  { cwd, tree }: Terminal,
): (uri: string) => WorkTree | undefined {
  const findGitRoot = createWorkTreeFinder()
  const folders = [cwd, ...passedPaths.map(path => resolve(cwd, path))]
  const open = memoize((root: string): WorkTree => {
    const disk = openDiskTree(tree, root)
    return {
      ...disk,
      hasGit: findGitRoot(root) === root,
      scan: once(disk.scan),
      nameOf: uri =>
        isPathWithin(root, resolve(cwd, uri)) ? withForwardSlashes(relative(root, resolve(cwd, uri))) : undefined,
      uriOf: name => withForwardSlashes(relative(cwd, resolve(root, name))),
    }
  })
  return uri => {
    const folder = dirname(resolve(cwd, uri))
    const root = findGitRoot(folder) ?? folders.find(passed => isPathWithin(passed, folder))
    return root === undefined ? undefined : open(root)
  }
}
