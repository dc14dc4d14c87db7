import { posix, resolve } from 'node:path'
import type { DeploymentDefinition } from '../api/deployment.ts'
import { isManifest } from '../base/file-names.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import type { FileTree } from '../node/files/tree.ts'
import { CHART_FILE, chartFoldersAround } from '../workspace/charts/find-charts.ts'
import { filesOf, KUSTOMIZATION_FILES, readKustomization } from '../workspace/kustomize/kustomization.ts'
import { isEntryFile } from '../workspace/kustomize/project.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import { clusterFiles } from './cluster-files.ts'
import { MissingError, type OnMissing, unlessMissing } from './command.ts'

/** The files that a deployment is built from. */
export interface DeploymentFiles {
  definition: DeploymentDefinition
  /** They are checked like those that PATH names. */
  manifests: string[]
  /** They are only read if the build needs them. */
  others: SourceFile[]
  /** Those of `others` that nothing is reported about, such as a chart that replaces a missing dependency. */
  foreign: SourceFile[]
}

export function loadChart(folder: string, reader: ChartReader) {
  const loaded = reader.load(folder)
  if (!loaded) throw new MissingError(`--helm ${folder || '.'}: this folder has no ${CHART_FILE}.`)
  return loaded
}

export function deploymentFiles(
  given: DeploymentDefinition,
  reader: ChartReader,
  cwd: string,
  onMissing?: OnMissing,
): DeploymentFiles {
  const { helm } = given
  if (helm === undefined) return filesToBuild(given, reader, cwd)
  const loaded = loadChart(helm, reader)
  const existing = (uri: string) => {
    if (reader.tree.typeAt(resolve(cwd, uri)) === 'file') return [uri]
    throw new MissingError(`--values ${uri}: no such file.`)
  }
  const values = given.values?.flatMap(uri => unlessMissing(uri, () => existing(uri), onMissing))
  const own = new Set([helm, ...loaded.chart.subchartFolders])
  const isOwn = ({ path }: SourceFile) => chartFoldersAround(path).some(folder => own.has(folder))
  const manifests = loaded.files.filter(file => isOwn(file) && isManifest(file.uri))
  return {
    definition: { ...given, ...(values && { values }) },
    manifests: manifests.map(({ uri }) => uri),
    others: [...loaded.files, ...(values ?? []).map(reader.fileAt)],
    foreign: loaded.files.filter(file => !isOwn(file)),
  }
}

function filesToBuild(definition: DeploymentDefinition, reader: ChartReader, cwd: string): DeploymentFiles {
  const { kustomize: folder = '' } = definition
  const manifests = kustomizationFiles(reader.tree, folder, cwd)
  const isPlain = manifests.length === 0 && reader.tree.typeAt(resolve(cwd, folder)) === 'folder'
  const start = isPlain ? reader.filesIn(folder).filter(({ uri }) => isManifest(uri)) : manifests.map(reader.fileAt)
  const cluster = start.some(isEntryFile) ? clusterFiles(definition, reader, cwd) : undefined
  if (cluster) return { definition, ...cluster, foreign: cluster.others }
  if (manifests.length > 0) return { definition, manifests, others: [], foreign: [] }
  throw new MissingError(
    `--kustomize ${folder || '.'}: this folder has no kustomization.yaml, and no entry point of Flux or Argo CD.`,
  )
}

/** The files that kustomize reads to build this folder. What is missing or remote is a gap of the deployment. */
function kustomizationFiles(tree: FileTree, folder: string, cwd: string): string[] {
  const isFile = (path: string) => tree.typeAt(resolve(cwd, path)) === 'file'
  const kustomizationIn = (folder: string) => KUSTOMIZATION_FILES.map(name => posix.join(folder, name)).find(isFile)
  const top = kustomizationIn(folder)
  const files = new Set(top === undefined ? [] : [top])
  for (const uri of files) {
    if (!KUSTOMIZATION_FILES.includes(posix.basename(uri))) continue
    const { text } = decodeText(tree.read(resolve(cwd, uri), INPUT_LIMITS.namedFileBytes))
    for (const path of fileOfText({ uri, text }).documents().flatMap(readKustomization).flatMap(filesOf)) {
      const file = isFile(path) ? path : kustomizationIn(path)
      if (file !== undefined) files.add(file)
    }
  }
  return [...files]
}
