/** Lists and looks up the files of a repository, for the checks that reach beyond the files that a command has read. */

import { join, relative } from 'node:path'
import { parseGitIgnore } from '../../base/git-ignore.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { listAncestorFolders, toFolderPrefix } from '../../workspace/files/paths.ts'
import type { WorkTree } from '../../workspace/files/work-tree.ts'
import { createPathCheck, realPathOf } from './boundary.ts'
import { createChartReader } from './chart-files.ts'
import { withForwardSlashes } from './configuration.ts'
import { decodeText } from './decode.ts'
import type { FileTree } from './tree.ts'
import { listFilesWithLinks, relativePathBelow } from './walk.ts'

/** The part of a `WorkTree` that needs a file system. All of its paths are relative to the root. */
export type DiskTree = Pick<WorkTree, 'scan' | 'lookUp'>

/** A file that cannot be read is not reported, because it can belong to another team. A build that needs it has a gap. */
export function openDiskTree(tree: FileTree, root: string): DiskTree {
  const checkPath = createPathCheck(tree, { named: [root] })
  const readGitFile = (name: string): string => {
    const path = join(root, name)
    if (tree.typeAt(path) !== 'file' || (name !== EXCLUDE_FILE && checkPath(path, root))) return ''
    return decodeText(tree.read(path, INPUT_LIMITS.smallFileBytes)).text
  }
  return {
    scan() {
      const { fileAt, skip } = createChartReader(tree, root, checkPath, () => {})
      const realRoot = realPathOf(tree, root)
      const entries = listFilesWithLinks(tree, root, checkPath).map(({ path, problem, mayBeLink }) => {
        const name = withForwardSlashes(relativePathBelow(root, path))
        const realName = mayBeLink ? withForwardSlashes(relative(realRoot, realPathOf(tree, path))) : name
        return { file: problem === undefined ? fileAt(name) : skip(name, problem), realName }
      })
      const linked = entries.filter(({ file, realName }) => file.uri !== realName)
      return {
        files: entries.map(({ file }) => file),
        realNames: new Map(linked.map(({ file, realName }) => [file.uri, realName])),
      }
    },
    lookUp(name) {
      try {
        if (checkPath(join(root, name), root) || isInSubmodule(name, readGitFile('.gitmodules'))) return undefined
        const type = tree.typeAt(join(root, name))
        if (type !== undefined) return type === 'folder' ? 'folder' : 'file'
        return isIgnoredByGit(name, readGitFile) ? 'ignored' : 'missing'
      } catch {
        return undefined
      }
    },
  }
}

const isInSubmodule = (name: string, gitModules: string): boolean =>
  [...gitModules.matchAll(/^\s*path *= *(.*\S)/gm)].some(([, folder]) => `${name}/`.startsWith(`${folder}/`))

const EXCLUDE_FILE = '.git/info/exclude'

/** The nearest file with a matching pattern decides. A path that does not exist can be a file or a folder. */
function isIgnoredByGit(name: string, readGitFile: (name: string) => string): boolean {
  const prefixes = listAncestorFolders(name).map(toFolderPrefix)
  const sources = [
    ...prefixes.map(prefix => ({ prefix, file: `${prefix}.gitignore` })),
    { prefix: '', file: EXCLUDE_FILE },
  ]
  const verdicts = sources.map(({ prefix, file }) => {
    const test = parseGitIgnore(readGitFile(file))
    return test(name.slice(prefix.length), false) ?? test(name.slice(prefix.length), true)
  })
  return verdicts.find(verdict => verdict !== undefined) === 'ignored'
}
