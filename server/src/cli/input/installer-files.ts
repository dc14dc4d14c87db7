/** Reads the scripts, Makefiles and templates that can say how a chart is installed. They are context. Only the objects of Terraform are checked. */

import { resolve } from 'node:path'
import { isInstallerFileName, isScriptFileName, isTerraformFile, isUnrelatedProgram } from '../../base/file-names.ts'
import { groupBy } from '../../base/group-by.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import type { ConfigFile } from '../../node/files/configuration.ts'
import { decodeText } from '../../node/files/decode.ts'
import { type SourceFile, savedFile } from '../../workspace/files/source-file.ts'
import type { Terminal } from '../terminal/terminal.ts'
import type { InputFile } from './find-files.ts'
import { type FileGroup, findMissingFiles } from './group.ts'

/** A template that the user names can be a manifest, so it is checked. A script never is. */
export const isInstallerInput = ({ uri, depth, hasShebang = false }: InputFile): boolean =>
  hasShebang || (depth ? isInstallerFileName(uri) : isScriptFileName(uri) || isTerraformFile(uri))

/** Most scripts install nothing, so a file that is too large or cannot be read is skipped silently. */
export function readInstallerFiles(files: readonly InputFile[], { tree }: Pick<Terminal, 'tree'>): SourceFile[] {
  return files.flatMap(({ uri, path, problem }) => {
    if (path === undefined || problem !== undefined) return []
    try {
      const { text } = decodeText(tree.read(path, INPUT_LIMITS.smallFileBytes))
      return isUnrelatedProgram(uri, text) ? [] : savedFile(uri, text, 'none')
    } catch {
      return []
    }
  })
}

/**
 * Adds each file to the group of its configuration. If that has no manifests, as with a script above the folders that have a
 * configuration, all groups get the file.
 */
export function withInstallerFiles(
  groups: readonly FileGroup[],
  files: readonly SourceFile[],
  { configOf, terminal }: { configOf(file: { path: string }): ConfigFile | undefined; terminal: Terminal },
): readonly FileGroup[] {
  if (files.length === 0) return groups
  const byGroup = groupBy(files, ({ uri }) => {
    const config = configOf({ path: resolve(terminal.cwd, uri) })
    return groups.find(group => group.config === config)
  })
  return groups.map(group => {
    const ownFiles = [...(byGroup.get(group) ?? []), ...(byGroup.get(undefined) ?? [])]
    const added = findMissingFiles([...group.files, ...group.around], ownFiles)
    return {
      ...group,
      around: [...group.around, ...added],
      unchecked: new Set([...group.unchecked, ...added.filter(file => !needsHclParser(file))]),
    }
  })
}
