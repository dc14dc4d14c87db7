/** Lists and looks up the files of a repository, for the checks that reach beyond the files that a command has read. */

import { join } from 'node:path'
import { parseGitIgnore } from '../../base/git-ignore.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { listAncestorFolders, toFolderPrefix } from '../../workspace/files/paths.ts'
import type { WorkTree } from '../../workspace/files/work-tree.ts'
import { createPathCheck } from './boundary.ts'
import { createChartReader } from './chart-files.ts'
import { decodeText } from './decode.ts'
import type { FileTree } from './tree.ts'

/** The part of a `WorkTree` that needs a file system. All of its paths are relative to the root. */
export type DiskTree = Pick<WorkTree, 'listFiles' | 'findAbsence'>

/** A file that cannot be read is not reported, because it can belong to another team. A build that needs it has a gap. */
export function openDiskTree(tree: FileTree, root: string): DiskTree {
  const checkPath = createPathCheck(tree, { named: [root] })
  const readPatterns = (name: string): string => {
    const path = join(root, name)
    if (tree.typeAt(path) !== 'file' || (name !== EXCLUDE_FILE && checkPath(path, root))) return ''
    return decodeText(tree.read(path, INPUT_LIMITS.smallFileBytes)).text
  }
  return {
    listFiles: () => createChartReader(tree, root, checkPath, () => {}).filesIn(''),
    findAbsence(name) {
      try {
        if (checkPath(join(root, name), root) || tree.typeAt(join(root, name)) !== undefined) return undefined
        return isIgnoredByGit(name, readPatterns) ? 'ignored' : 'missing'
      } catch {
        return undefined
      }
    },
  }
}

const EXCLUDE_FILE = '.git/info/exclude'

/** The nearest file with a matching pattern decides. */
function isIgnoredByGit(name: string, readPatterns: (name: string) => string): boolean {
  const prefixes = listAncestorFolders(name).map(toFolderPrefix)
  const sources = [
    ...prefixes.map(prefix => ({ prefix, file: `${prefix}.gitignore` })),
    { prefix: '', file: EXCLUDE_FILE },
  ]
  const verdicts = sources.map(({ prefix, file }) =>
    parseGitIgnore(readPatterns(file))(name.slice(prefix.length), false),
  )
  return verdicts.find(verdict => verdict !== undefined) === 'ignored'
}
