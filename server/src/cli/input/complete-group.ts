/** Adds to the files of one configuration the further files that their charts, kustomizations and targets need. */

import { resolve } from 'node:path'
import { CHART_FILE, isChartFile, isManifestFileName } from '../../base/file-names.ts'
import type { ChartReader } from '../../node/files/chart-files.ts'
import type { ConfigFile } from '../../node/files/configuration.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import { fileOfText, type SourceFile } from '../../workspace/files/source-file.ts'
import { CommandError, type OnMissing } from '../arguments/command.ts'
import type { Terminal } from '../terminal/terminal.ts'
import { findEnclosingChartFiles, findEnclosingKustomizations, type ReadBuildFiles } from './enclosing-files.ts'
import { findInputFiles, type InputFile } from './find-files.ts'
import { type FileGroup, findMissingFiles } from './group.ts'
import type { InputsByConfig } from './group-by-config.ts'
import { type ReadContext, readTargetUnlessMissing } from './read-context.ts'
import { listConfiguredTargets, type NamedTarget } from './target.ts'
import type { TargetFiles } from './target-files.ts'
import { readInputFiles, type TextFile } from './text-file.ts'

type Files = { config: ConfigFile | undefined; files: readonly TextFile[] }

/**
 * Collects the files under one .whichrule.yaml, and the chart and kustomize files that they need. Charts and overlays
 * from --helm or --kustomize (`usesOptionTargets`) take precedence over configured and discovered ones.
 */
export async function completeGroup(
  config: ConfigFile | undefined,
  byConfig: InputsByConfig,
  usesOptionTargets: boolean,
  context: ReadContext,
): Promise<FileGroup> {
  const group = { config, files: byConfig.read.get(config) ?? [] }
  const skippedFiles = byConfig.skipped.get(config) ?? []
  if (usesOptionTargets) return withSkipped(withOptionTargets(group, byConfig.targets.get(config) ?? []), skippedFiles)
  const inputFiles = byConfig.wanted.get(config) ?? []
  const searchedGroup = withEnclosingFiles(group, inputFiles, context.reader, context.terminal.cwd)
  return withSkipped(await withConfiguredTargets(searchedGroup, context), skippedFiles)
}

/** Adds a group's bases and dependencies. This comes last, so that the other targets that share a base are not selected. */
export function withBuildFiles(group: FileGroup, build: ReadBuildFiles | undefined): FileGroup {
  if (!build) return group
  const files = [...group.files, ...build.read]
  const added = findMissingFiles([...files, ...group.around], build.others)
  const templates = otherTemplatesIn(added, build.read)
  const unchecked = new Set([...group.unchecked, ...added.filter(file => !templates.has(file))])
  return { ...group, files, around: [...findMissingFiles(files, group.around), ...added], unchecked }
}

/** Completes a group with the targets from the command-line options, and the files that they need. */
function withOptionTargets(group: Files, named: readonly TargetFiles[]): FileGroup {
  const needed = named.flatMap(({ others }) => others)
  const around = findMissingFiles(group.files, needed)
  const values = named.flatMap(({ definition }) => definition.values ?? [])
  const foreign = new Set(named.flatMap(({ foreign }) => foreign))
  const templates = otherTemplatesIn(around, [...group.files, ...around])
  const unchecked = around.filter(file => !values.includes(file.uri) && (foreign.has(file) || !templates.has(file)))
  return { ...group, around, unchecked: new Set(unchecked), definitions: named.map(({ definition }) => definition) }
}

/** Completes a group with the charts and kustomizations that enclose its files. */
function withEnclosingFiles(group: Files, inputs: readonly InputFile[], reader: ChartReader, cwd: string): FileGroup {
  const charts = findEnclosingChartFiles(inputs, reader, cwd)
  const around = findMissingFiles(group.files, [
    ...findEnclosingKustomizations(reader, group.files, cwd),
    ...charts.files,
  ])
  const checked = otherTemplatesIn(charts.inPath, [...group.files, ...around])
  return { ...group, around, unchecked: new Set(around.filter(file => !checked.has(file))), definitions: undefined }
}

/**
 * Adds the targets from .whichrule.yaml that use any of the group's files, and loads their remaining files. If no
 * target does, automatic discovery stays in effect.
 */
async function withConfiguredTargets(searchedGroup: FileGroup, context: ReadContext): Promise<FileGroup> {
  const { reader, terminal } = context
  const targets = listConfiguredTargets(searchedGroup.config, terminal.cwd)
  const unreadFolders = targets.flatMap(target => {
    const problem = target.outside?.get(folderOf(target))
    return problem ? reader.skip(folderOf(target), problem) : []
  })
  const group = withUnchecked(searchedGroup, unreadFolders)
  const usedTargets = readTargetsUsingGroup(targets, group, context)
  if (usedTargets.length === 0) return group

  const manifests = await readRemainingManifests(usedTargets, group.files, terminal)
  const neededFiles = [...manifests, ...usedTargets.flatMap(({ others: supportFiles }) => supportFiles)]
  return { ...withUnchecked(group, neededFiles), definitions: usedTargets.map(({ definition }) => definition) }
}

const folderOf = ({ helm, kustomize }: NamedTarget): string => helm ?? kustomize ?? ''

/**
 * Reads the configured charts and overlays, and returns those with a manifest or values file among `files`. Skips live
 * clusters, and folders outside the repository.
 */
function readTargetsUsingGroup(
  targets: readonly NamedTarget[],
  { config, files }: Files,
  context: ReadContext,
): TargetFiles[] {
  const groupPaths = new Set(files.map(({ path }) => path))
  const isInGroup = (uri: string) => groupPaths.has(resolve(context.terminal.cwd, uri))
  const localTargets = targets.filter(target => !target.outside?.has(folderOf(target)) && target.context === undefined)
  return localTargets.flatMap(target =>
    readConfiguredTarget(target, config, context).filter(({ manifests }) =>
      [...manifests, ...(target.values ?? [])].some(isInGroup),
    ),
  )
}

/** Reads a target's files. An invalid target is reported as an error of its configuration, and skipped. */
function readConfiguredTarget(
  target: NamedTarget,
  config: ConfigFile | undefined,
  context: ReadContext,
): TargetFiles[] {
  const onMissing: OnMissing | undefined =
    context.onMissing && ((input, error) => context.onMissing?.(input, error, true))
  try {
    return readTargetUnlessMissing(target, { ...context, onMissing })
  } catch (error) {
    if (!(error instanceof CommandError)) throw error
    context.terminal.fail(`${config?.uri}: target ${target.name}: ${error.configMessage}`)
    return []
  }
}

async function readRemainingManifests(
  targets: readonly TargetFiles[],
  readFiles: readonly TextFile[],
  terminal: Terminal,
): Promise<SourceFile[]> {
  const readPaths = new Set(readFiles.map(({ uri }) => resolvePath(uri)))
  const remainingUris = targets.flatMap(({ manifests }) => manifests.filter(uri => !readPaths.has(resolvePath(uri))))
  const { read } = await readInputFiles(findInputFiles(remainingUris, terminal), terminal)
  return read.map(file => fileOfText(file))
}

/**
 * Finds chart templates without a manifest extension, such as _helpers.tpl. Templates with such an extension are
 * already inputs, unless they are ignored or too large.
 */
function otherTemplatesIn(files: readonly SourceFile[], knownFiles: readonly { uri: string }[]): Set<SourceFile> {
  const folders = knownFiles
    .filter(({ uri }) => isChartFile(uri))
    .map(({ uri }) => `${uri.slice(0, -CHART_FILE.length)}templates/`)
  const otherFiles = files.filter(({ uri }) => uri.includes('templates/') && !isManifestFileName(uri))
  return new Set(otherFiles.filter(({ uri }) => folders.some(folder => uri.startsWith(folder))))
}

function withUnchecked(group: FileGroup, files: readonly SourceFile[]): FileGroup {
  const added = findMissingFiles([...group.files, ...group.around], files)
  return { ...group, around: [...group.around, ...added], unchecked: new Set([...group.unchecked, ...added]) }
}

/** A file that was refused must not come back as one of the files that its chart reads lazily. */
function withSkipped(group: FileGroup, skipped: readonly SourceFile[]): FileGroup {
  const refused = new Set(skipped.flatMap(({ path, unreadReason }) => (unreadReason === undefined ? [] : path)))
  return withUnchecked({ ...group, around: group.around.filter(({ path }) => !refused.has(path)) }, skipped)
}
