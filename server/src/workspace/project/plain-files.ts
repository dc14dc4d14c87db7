import { fileNameOfPath } from '../../base/file-names.ts'
import { runSync } from '../../base/task.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { groupTargets } from '../targets/group.ts'
import type { Project } from './project.ts'

/** Groups a folder's plain files into one target, or into one target per file if any of them conflict. */
export function groupPlainFiles(folder: string, paths: readonly string[], { resourcesAt, fileAt }: Project) {
  const files = paths
    .filter(path => fileNameOfPath(path) !== CONFIG_FILE)
    .filter(path => resourcesAt(path).length > 0 || fileAt(path)?.unreadReason !== undefined)
  const alone = files.map(path => ({ path, files: [path], resources: resourcesAt(path) }))
  const areTogether = files.length > 1 && runSync(groupTargets(alone, { maxGroups: 1 })).isComplete
  return areTogether ? [{ path: folder, files }] : alone.map(({ path, files }) => ({ path, files }))
}
