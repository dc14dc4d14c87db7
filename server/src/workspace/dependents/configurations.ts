/** Reads the configurations of a whole repository. One with errors counts as far as it can be read, and is not reported. */

import type { TargetDefinition } from '../../api/target.ts'
import { fileNameOfPath, folderOfPath } from '../../base/file-names.ts'
import { CONFIG_FILE, type Config } from '../../config/config.ts'
import { compileIgnoreList } from '../../config/ignore.ts'
import { readConfig } from '../../config/read-config.ts'
import { isInsideFolder, joinPath, toFolderPrefix } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { mapTargetPaths } from '../targets/target.ts'

const listConfigurations = (files: readonly SourceFile[]): { folder: string; config: Config }[] =>
  files
    .filter(({ path }) => fileNameOfPath(path) === CONFIG_FILE)
    .map(({ uri, path, text }) => ({
      folder: folderOfPath(path),
      config: readConfig({ uri, text: text() }, new Set()).config,
    }))

/** Lists the configured charts and overlays, with paths from the root. */
export const listConfiguredDefinitions = (files: readonly SourceFile[]): TargetDefinition[] =>
  listConfigurations(files).flatMap(({ folder, config }) =>
    Object.entries(config.targets ?? {})
      .filter(([, { context }]) => context === undefined)
      .map(([name, target]) => ({ name, ...mapTargetPaths(target, path => joinPath(folder, path)) })),
  )

/** Whether the nearest configuration above a file ignores it. */
export function isIgnoredInRepository(path: string, files: readonly SourceFile[]): boolean {
  const [nearest] = listConfigurations(files)
    .filter(({ folder }) => isInsideFolder(path, folder))
    .sort((a, b) => b.folder.length - a.folder.length)
  if (!nearest) return false
  return compileIgnoreList(nearest.config.ignore ?? [])(path.slice(toFolderPrefix(nearest.folder).length))
}
