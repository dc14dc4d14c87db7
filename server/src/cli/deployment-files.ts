import { posix, resolve } from 'node:path'
import type { DeploymentDefinition } from '../api/deployment.ts'
import { INPUT_LIMITS } from '../base/limits.ts'
import type { ChartReader } from '../node/files/chart-files.ts'
import { decodeText } from '../node/files/decode.ts'
import { isManifest, readFile } from '../node/files/read-file.ts'
import { typeAt } from '../node/files/walk.ts'
import { CHART_FILE, chartFoldersAround } from '../workspace/charts/find-charts.ts'
import { filesOf, KUSTOMIZATION_FILES, readKustomization } from '../workspace/kustomize/kustomization.ts'
import { fileOfText, type SourceFile } from '../workspace/source-file.ts'
import { CommandError } from './command.ts'

/** The files that a deployment is built from. */
export interface DeploymentFiles {
  /** They are checked like those that PATH names. */
  manifests: string[]
  /** Only Helm reads these. */
  others: SourceFile[]
  /** Those of `others` that are of another chart, which replaces a missing dependency. */
  borrowed: SourceFile[]
}

export function deploymentFiles(definition: DeploymentDefinition, reader: ChartReader, cwd: string): DeploymentFiles {
  const { kustomize = '', helm, values = [] } = definition
  if (helm === undefined) return { manifests: kustomizationFiles([kustomize], cwd), others: [], borrowed: [] }
  const loaded = reader.load(helm)
  if (!loaded) throw new CommandError(`--helm ${helm || '.'}: this folder has no ${CHART_FILE}.`)
  const missing = values.find(uri => typeAt(resolve(cwd, uri)) !== 'file')
  if (missing !== undefined) throw new CommandError(`--values ${missing}: no such file.`)
  const own = new Set([helm, ...loaded.chart.subchartFolders])
  const isOwn = ({ path }: SourceFile) => chartFoldersAround(path).some(folder => own.has(folder))
  const manifests = loaded.files.filter(file => isOwn(file) && isManifest(file.uri))
  return {
    manifests: manifests.map(({ uri }) => uri),
    others: [...loaded.files, ...values.map(reader.fileAt)],
    borrowed: loaded.files.filter(file => !isOwn(file)),
  }
}

/** The files that kustomize reads to build these folders. What is missing or remote is a gap of the deployment. */
function kustomizationFiles(folders: readonly string[], cwd: string): string[] {
  const isFile = (path: string) => typeAt(resolve(cwd, path)) === 'file'
  const kustomizationIn = (folder: string) => KUSTOMIZATION_FILES.map(name => posix.join(folder, name)).find(isFile)
  const files = new Set<string>()
  for (const folder of folders) {
    const file = kustomizationIn(folder)
    if (file === undefined)
      throw new CommandError(`--kustomize ${folder || '.'}: this folder has no kustomization.yaml.`)
    files.add(file)
  }
  for (const uri of files) {
    if (!KUSTOMIZATION_FILES.includes(posix.basename(uri))) continue
    const { text } = decodeText(readFile(resolve(cwd, uri), INPUT_LIMITS.namedFileBytes))
    for (const path of fileOfText({ uri, text }).documents().flatMap(readKustomization).flatMap(filesOf)) {
      const file = isFile(path) ? path : kustomizationIn(path)
      if (file !== undefined) files.add(file)
    }
  }
  return [...files]
}
