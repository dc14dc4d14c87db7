import { relative, resolve } from 'node:path'
import type { CheckOptions } from '../api/problem.ts'
import { findOtherToolByFileName, isManifestFileName } from '../base/file-names.ts'
import { groupBy } from '../base/group-by.ts'
import { compileIgnoreList } from '../config/ignore.ts'
import { createPathCheck } from '../node/files/boundary.ts'
import { type ChartReader, createChartReader } from '../node/files/chart-files.ts'
import { type ConfigFile, withForwardSlashes } from '../node/files/configuration.ts'
import type { ClusterQuestion } from '../node/targets/cluster.ts'
import { CHART_FILE } from '../workspace/charts/chart-paths.ts'
import { isChartFile } from '../workspace/charts/find-charts.ts'
import { resolvePath } from '../workspace/kustomize/kustomization.ts'
import { fileOfText, type SourceFile, savedFile } from '../workspace/source-file.ts'
import { CommandError, type OnMissing, unlessMissing } from './command.ts'
import { readExternalTarget } from './external.ts'
import { findInputFiles, goFilesOfModule, type InputFile, isFoundGoFile } from './files.ts'
import { findEnclosingChartFiles, findEnclosingKustomizations } from './files-around.ts'
import { type FileGroup, findMissingFiles, resolveCheckOptions, resolveKubernetesVersion } from './group.ts'
import { noteNewerVersions } from './options.ts'
import {
  createCliConfigFinder,
  formatTargetOption,
  listConfiguredTargets,
  type NamedTarget,
  pathsOfTarget,
  type TargetValues,
  targetsFromOptions,
} from './target.ts'
import { readTargetFiles, type TargetFiles } from './target-files.ts'
import type { Terminal } from './terminal.ts'
import { readInputFiles, readMarkerFiles, reportUnreadFile, type TextFile } from './text-file.ts'

export interface FilesToCheck {
  groups: FileGroup[]
  /** Each PATH, as an absolute path. */
  paths: string[]
  /** Reads further files, with the same restrictions on paths. */
  reader: ChartReader
  /** The files that a configuration or --exclude ignores. */
  ignored: InputFile[]
  /** The files that were not read. Each was reported. */
  unread: InputFile[]
}

interface FilesQuestion extends ClusterQuestion {
  /** Also read Go files with kubebuilder markers, because the command may look at roles. */
  needsMarkers?: boolean
  /** Patterns like those of `ignore` in a configuration, relative to the current folder. */
  exclude?: readonly string[] | undefined
}

/**
 * Loads a command's input: the files in PATH, the files of its targets, and any output of kubectl or Helm. Groups the
 * files by the .whichrule.yaml that applies to them.
 */
export async function readFilesToCheck(
  words: readonly string[],
  terminal: Terminal,
  values: TargetValues = {},
  given: CheckOptions = {},
  question: FilesQuestion = {},
  onMissing?: OnMissing,
): Promise<FilesToCheck> {
  const { cwd, tree } = terminal
  const targets = targetsFromOptions(values, cwd)
  const typed = [...words, ...targets.flatMap(target => (target.outside ? [] : pathsOfTarget(target)))]
  const userPaths = typed.map(path => resolve(cwd, path))
  const checkPath = createPathCheck(tree, { cwd, named: userPaths })
  const configOf = createCliConfigFinder(terminal, userPaths)
  const configIn = (folder = '.') => configOf({ path: resolve(cwd, folder, 'file') })
  const reported = new Set<string>()
  const reader = createChartReader(tree, cwd, checkPath, (uri, error) => {
    if (!reported.has(uri)) reportUnreadFile(uri, error, terminal)
    reported.add(uri)
  })
  const external = targets.filter(({ context }) => values.external || context !== undefined)
  const named = targets
    .filter(target => !external.includes(target))
    .flatMap(target =>
      unlessMissing(formatTargetOption(target), () => [readTargetFiles(target, reader, cwd, onMissing)], onMissing),
    )
  const listed = findInputFiles([...words, ...named.flatMap(({ manifests }) => manifests)], terminal, onMissing)
  const isOfOtherTool = ({ uri, depth }: InputFile) =>
    Boolean(depth) && !isManifestFileName(uri) && findOtherToolByFileName(uri) !== undefined
  const inputFiles = listed.filter(file => !isOfOtherTool(file) && !isFoundGoFile(file))
  const isExcluded = createExcludeFilter(question.exclude ?? [], cwd)
  const isIgnored = (file: InputFile) => isExcluded(file) || configOf(file)?.ignores(file)
  const ignored = new Set(inputFiles.filter(isIgnored))
  const wanted = inputFiles.filter(file => !ignored.has(file))
  const { read, unread } = await readInputFiles(wanted, terminal)
  for (const { uri } of unread) reported.add(uri)
  const needsMarkers = question.needsMarkers === true && read.some(({ text }) => text.includes('Role'))
  const goFiles = needsMarkers ? listed.filter(isFoundGoFile) : []
  const readMarkers = (files: readonly InputFile[]) =>
    readMarkerFiles(
      files.filter(file => !isIgnored(file)),
      terminal,
    )
  read.push(...(await readMarkers(goFiles)))
  const markersAround = needsMarkers && goFiles.length === 0 ? await readMarkers(goFilesOfModule(terminal)) : []

  // All files of a target are in one group, even if a base has a configuration of its own.
  const namedBy = groupBy(named, ({ definition }) => configIn(definition.helm ?? definition.kustomize))
  const owners = new Map(
    [...namedBy].flatMap(([config, configTargets]) =>
      configTargets.flatMap(target => target.manifests.map(uri => [resolve(cwd, uri), config])),
    ),
  )
  const groupOf = ({ path = '' }: { path: string | undefined }) =>
    owners.has(path) ? owners.get(path) : configOf({ path: path || undefined })
  const [inputs, texts] = [groupBy(wanted, groupOf), groupBy(read, groupOf)]
  const samples = listed.filter(isOfOtherTool).map(({ uri }) => savedFile(uri, '', 'none'))
  const skipped = groupBy([...unread, ...samples, ...markersAround.map(file => fileOfText(file))], ({ uri }) =>
    groupOf({ path: resolve(cwd, uri) }),
  )
  for (const target of external) {
    const config = configIn(target.helm ?? target.kustomize)
    const file = await readExternalTarget(target, resolveCheckOptions({ config }, given), reader, terminal, question)
    texts.set(config, [file, ...(texts.get(config) ?? [])])
  }
  const groups: FileGroup[] = []
  for (const config of new Set([...texts.keys(), ...namedBy.keys(), ...skipped.keys()])) {
    const files = texts.get(config) ?? []
    const group =
      targets.length > external.length || values.external
        ? withOptionTargets({ config, files }, namedBy.get(config) ?? [])
        : await withConfiguredTargets(
            withEnclosingFiles({ config, files }, inputs.get(config) ?? [], reader, cwd),
            reader,
            terminal,
            onMissing,
          )
    groups.push({ ...withUnread(group, skipped.get(config) ?? []), input: inputOf(words, inputFiles, targets) })
  }
  noteNewerVersions(
    groups.map(group => resolveKubernetesVersion(group, given)),
    terminal,
  )
  const uris = new Set(read.map(({ uri }) => uri))
  return {
    groups,
    paths: words.map(word => resolve(cwd, word)),
    reader,
    ignored: [...ignored],
    unread: wanted.filter(({ uri }) => !uris.has(uri)),
  }
}

function createExcludeFilter(patterns: readonly string[], cwd: string): (file: InputFile) => boolean {
  if (patterns.length === 0) return () => false
  const matches = compileIgnoreList(patterns)
  return ({ path }) => path !== undefined && matches(withForwardSlashes(relative(cwd, path)))
}

function inputOf(
  words: readonly string[],
  files: readonly InputFile[],
  targets: readonly NamedTarget[],
): FileGroup['input'] {
  if (targets.length > 0) return 'options'
  const [file] = files
  return file && words.length === 1 && files.length === 1 && !file.depth ? { file: file.uri } : 'folders'
}

const folderOf = ({ helm, kustomize }: NamedTarget): string => helm ?? kustomize ?? ''

type Files = { config: ConfigFile | undefined; files: readonly TextFile[] }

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

function withUnread(group: FileGroup, unread: readonly SourceFile[]): FileGroup {
  const added = findMissingFiles([...group.files, ...group.around], unread)
  return { ...group, around: [...group.around, ...added], unchecked: new Set([...group.unchecked, ...added]) }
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
async function withConfiguredTargets(
  searchedGroup: FileGroup,
  reader: ChartReader,
  terminal: Terminal,
  onMissing?: OnMissing,
): Promise<FileGroup> {
  const { config, files } = searchedGroup
  const { cwd } = terminal
  const targets = listConfiguredTargets(config, cwd)
  const unread = targets.flatMap(target => {
    const problem = target.outside?.get(folderOf(target))
    return problem ? reader.skip(folderOf(target), problem) : []
  })
  const group = withUnread(searchedGroup, unread)
  const paths = new Set(files.map(({ path }) => path))
  const inside = targets.filter(target => !target.outside?.has(folderOf(target)))
  const used = inside.flatMap(target => {
    try {
      if (target.context !== undefined) return []
      const find = () => [readTargetFiles(target, reader, cwd, onMissing)]
      return unlessMissing(formatTargetOption(target), find, onMissing).filter(({ manifests }) =>
        [...manifests, ...(target.values ?? [])].some(uri => paths.has(resolve(cwd, uri))),
      )
    } catch (error) {
      if (!(error instanceof CommandError)) throw error
      terminal.fail(`${config?.uri}: target ${target.name}: ${error.configMessage}`)
      return []
    }
  })
  if (used.length === 0) return group
  const known = new Set(files.map(({ uri }) => resolvePath(uri)))
  const missing = used.flatMap(({ manifests }) => manifests.filter(uri => !known.has(resolvePath(uri))))
  const { read: rest } = await readInputFiles(findInputFiles(missing, terminal), terminal)
  const needed = [...rest.map(file => fileOfText(file)), ...used.flatMap(({ others }) => others), ...unread]
  const around = findMissingFiles(files, [...group.around.filter(file => !group.unchecked.has(file)), ...needed])
  const unchecked = around.filter(file => group.unchecked.has(file) || !group.around.includes(file))
  return { ...group, around, unchecked: new Set(unchecked), definitions: used.map(({ definition }) => definition) }
}
