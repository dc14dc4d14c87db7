import { resolve } from 'node:path'
import type { TargetDefinition } from '../api/target.ts'
import { CHART_FILE, isManifestFileName } from '../base/file-names.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import type { SourceFile } from '../workspace/files/source-file.ts'
import { isEntryFile } from '../workspace/project/project.ts'
import { type BuildFiles, listChartFiles, listKustomizationFiles } from './build-files.ts'
import { findEntryPointFiles } from './cluster-files.ts'
import { CommandError, MissingError, type OnMissing, unlessMissing } from './command.ts'
import { formatTargetSource, type NamedTarget } from './target.ts'

/** The files that a target is built from. */
export interface TargetFiles extends BuildFiles {
  definition: TargetDefinition
  /** The files in `others` whose problems are not reported, such as a chart that replaces a missing dependency. */
  foreign: SourceFile[]
}

const ABOUT_OPTION = { startsWithOption: true }

export function loadChartOrThrow(folder: string, reader: ChartReader) {
  const loaded = reader.load(folder)
  if (!loaded) throw new MissingError(`helm ${folder || '.'}: this folder has no ${CHART_FILE}.`, '', ABOUT_OPTION)
  return loaded
}

/**
 * Collects the files of a chart or kustomization. `manifests` are checked, `others` are read if the build needs them,
 * and problems in `foreign` files are not reported. Throws if the folder may not be read.
 */
export function readTargetFiles(
  { outside: boundaryErrors, ...definition }: NamedTarget,
  reader: ChartReader,
  cwd: string,
  onMissing?: OnMissing,
): TargetFiles {
  const { helm, kustomize } = definition
  const folder = helm ?? kustomize ?? ''
  const checkBoundary = (uri: string) =>
    boundaryErrors?.get(uri) ?? reader.checkPath(resolve(cwd, uri), resolve(cwd, uri))
  const problem = checkBoundary(folder)
  if (problem) throw new CommandError(`${formatTargetSource(definition)}: ${problem.message}.`, '', ABOUT_OPTION)
  if (helm === undefined) return filesToBuild(definition, reader, cwd)
  loadChartOrThrow(helm, reader)
  const readValues = (uri: string): SourceFile[] => {
    const problem = checkBoundary(uri)
    if (problem) return [reader.skip(uri, problem)]
    if (reader.tree.typeAt(resolve(cwd, uri)) === 'file') return [reader.fileAt(uri)]
    throw new MissingError(`values ${uri}: no such file.`, '', ABOUT_OPTION)
  }
  const values = definition.values?.flatMap(uri => unlessMissing(uri, () => readValues(uri), onMissing))
  const { manifests, others, foreign } = listChartFiles(helm, reader)
  return {
    definition: { ...definition, ...(values && { values: values.map(({ uri }) => uri) }) },
    manifests,
    others: [...others, ...foreign, ...(values ?? [])],
    foreign,
  }
}

/** Collects the files of a --kustomize target, which is a Flux or Argo CD entry point or a kustomization. */
function filesToBuild(definition: TargetDefinition, reader: ChartReader, cwd: string): TargetFiles {
  const { kustomize: folder = '' } = definition
  const { manifests, others } = listKustomizationFiles(folder, reader, cwd)
  const isPlainFolder = manifests.length === 0 && reader.tree.typeAt(resolve(cwd, folder)) === 'folder'
  const startFiles = isPlainFolder
    ? reader.filesIn(folder).filter(({ uri }) => isManifestFileName(uri))
    : manifests.map(reader.fileAt)
  const gitOpsFiles = startFiles.some(isEntryFile) ? findEntryPointFiles(definition, reader, cwd) : undefined
  if (gitOpsFiles) return { definition, ...gitOpsFiles, foreign: gitOpsFiles.others }
  if (manifests.length > 0) return { definition, manifests, others, foreign: others }
  throw new MissingError(
    `kustomize ${folder || '.'}: this folder has no kustomization.yaml, and no entry point of Flux or Argo CD.`,
    '',
    ABOUT_OPTION,
  )
}
