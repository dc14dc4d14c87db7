/** Reads the scripts, Makefiles and templates that can say how a chart is installed. They are context. Only the objects of Terraform are checked. */

import { resolve } from 'node:path'
import { hasArchivePrefix, listArchivePrefixes } from '../../base/archive-names.ts'
import {
  isArchive,
  isInstallerFileName,
  isScriptFileName,
  isTerraformFile,
  isUnrelatedProgram,
} from '../../base/file-names.ts'
import { INPUT_LIMITS } from '../../base/limits.ts'
import { needsHclParser } from '../../base/terraform-resources.ts'
import type { ConfigFile } from '../../node/files/configuration.ts'
import { describeSystemError } from '../../node/files/read-file.ts'
import { type SourceFile, savedFile, unreadFile } from '../../workspace/files/source-file.ts'
import type { Terminal } from '../terminal/terminal.ts'
import type { InputFile } from './find-files.ts'
import { type FileGroup, findMissingFiles } from './group.ts'
import { readInputFiles } from './text-file.ts'

/** A template that the user names can be a manifest, so it is checked. A script never is. */
export const isInstallerInput = ({ uri, depth, hasShebang = false }: InputFile): boolean =>
  hasShebang || (depth ? isInstallerFileName(uri) : isScriptFileName(uri) || isTerraformFile(uri) || isArchive(uri))

/** Reads the files one at a time, because few of a repository's programs are kept. Archives are left to `readNamedArchives`. */
export async function readInstallerFiles(
  files: readonly InputFile[],
  terminal: Terminal,
): Promise<Record<'read' | 'unread', SourceFile[]>> {
  const result: Record<'read' | 'unread', SourceFile[]> = { read: [], unread: [] }
  const quietTerminal = { ...terminal, progress: () => {} }
  for (const file of files.filter(({ uri }) => !isArchive(uri))) {
    const { read, unread } = await readInputFiles([file], quietTerminal)
    for (const { uri, text } of read) if (!isUnrelatedProgram(uri, text)) result.read.push(savedFile(uri, text, 'none'))
    result.unread.push(...unread)
  }
  return result
}

/** Reads the archives that these texts may install. One that cannot be read is only reported if a release needs it. */
export function readNamedArchives(
  files: readonly InputFile[],
  listTexts: () => readonly string[],
  { tree }: Terminal,
): SourceFile[] {
  const archives = files.filter(({ uri }) => isArchive(uri))
  const prefixes = archives.length > 0 ? listTexts().flatMap(listArchivePrefixes) : []
  return archives
    .filter(({ uri }) => hasArchivePrefix(uri, prefixes))
    .map(({ uri, path = '', problem }) => {
      try {
        if (problem !== undefined) throw problem
        return savedFile(uri, tree.read(path, INPUT_LIMITS.charts.archiveBytes), 'none')
      } catch (error) {
        return unreadFile(uri, describeSystemError(error))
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
  const byGroup = Map.groupBy(files, ({ uri }) => {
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
