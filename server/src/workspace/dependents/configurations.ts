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

/** Creates the lookup of the nearest configuration above a file. */
export function createSettingsLookup(files: readonly SourceFile[]) {
  const configurations = listConfigurations(files)
    .sort((a, b) => b.folder.length - a.folder.length)
    .map(({ folder, config }) => ({ folder, config, ignores: compileIgnoreList(config.ignore ?? []) }))
  return (path: string): { namespace?: string | undefined; isIgnored: boolean } => {
    const nearest = configurations.find(({ folder }) => isInsideFolder(path, folder))
    const isIgnored = nearest?.ignores(path.slice(toFolderPrefix(nearest.folder).length)) === true
    return { namespace: nearest?.config.namespace, isIgnored }
  }
}

export const isIgnoredInRepository = (path: string, files: readonly SourceFile[]): boolean =>
  createSettingsLookup(files)(path).isIgnored
