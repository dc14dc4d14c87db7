/** Finds by text, without building anything, which files and folders the builds of a repository refer to. */

import {
  fileNameOfPath,
  folderOfPath,
  isChartFile,
  isKustomization,
  isManifestFileName,
  isTerraformModuleFile,
  isTerraformVariablesFile,
} from '../../base/file-names.ts'
import { listLocalSources } from '../../installers/terraform/modules.ts'
import { hasKeysOfChart, isNamedAfter } from '../charts/values-files.ts'
import { mayHaveEntryPoint, mayHaveHelmJob, mayInstallCharts, maySetTerraformVariables } from '../files/deployers.ts'
import { joinPath, listAncestorFolders, listFolders } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import { listBuildReferences } from '../project/generator-inputs.ts'
import { readKustomizationFile } from '../project/project.ts'

/** The files of a repository, by their paths from its root. */
export interface RepositoryIndex {
  files: ReadonlyMap<string, SourceFile>
  /** The direct children of each folder. */
  folders: ReadonlyMap<string, readonly string[]>
  filesByName: ReadonlyMap<string, readonly SourceFile[]>
  charts: ReadonlySet<string>
  kustomizations: ReadonlySet<string>
}

/** A reference that no build follows only costs time, so a doubtful one counts. */
export interface Reference {
  path: string
  /** True if everything below a folder is used, and not only its kustomization. */
  isRecursive: boolean
  /** True for one of several candidates, such as a chart that fits charts/$APP. It is not needed to build the referrer. */
  isCandidate?: boolean
}

export function indexRepository(files: readonly SourceFile[]): RepositoryIndex {
  const paths = files.map(({ path }) => path)
  return {
    files: new Map(files.map(file => [file.path, file])),
    folders: listFolders(paths),
    filesByName: Map.groupBy(files, ({ path }) => fileNameOfPath(path)),
    charts: new Set(paths.filter(isChartFile).map(folderOfPath)),
    kustomizations: new Set(paths.filter(isKustomization).map(folderOfPath)),
  }
}

export const isYamlPath = (path: string): boolean => /\.ya?ml$/i.test(path)

/** Lists what a kustomization, a chart's dependencies or an application in this file can read. */
export function listReferences(file: SourceFile, index: RepositoryIndex): Reference[] {
  if (isTerraformModuleFile(file.path)) return listTerraformPaths(file, index)
  return [...listBuildPaths(file, index), ...(maySetTerraformVariables(file) ? listNamedModules(file, index) : [])]
}

/** Lists the files of the Terraform modules in a file's own folder, and in the folders whose names it has. */
function listNamedModules(file: SourceFile, { folders }: RepositoryIndex): Reference[] {
  const words = new Set(file.text().match(/[\w.-]+/g))
  return [...folders]
    .filter(([folder]) => folder === folderOfPath(file.path) || words.has(fileNameOfPath(folder)))
    .flatMap(([, children]) => children.filter(isTerraformModuleFile))
    .map(path => ({ path, isRecursive: false }))
}

function listBuildPaths(file: SourceFile, index: RepositoryIndex): Reference[] {
  if (mayInstallCharts(file)) return listInstallerPaths(file, index)
  if (!isYamlPath(file.path) && !isKustomization(file.path)) return []
  const paths = [
    ...readKustomizationFile(file)
      .flatMap(listBuildReferences)
      .map(({ path }) => path),
    ...listLocalDependencies(file),
  ]
  return [
    ...paths.map(path => ({ path, isRecursive: false })),
    ...listApplicationPaths(file, index),
    ...(mayHaveHelmJob(file.text()) ? listInstallerPaths(file, index) : []),
  ]
}

const hasDependencies = (path: string): boolean => isChartFile(path) || fileNameOfPath(path) === 'requirements.yaml'

const listLocalDependencies = (file: SourceFile): string[] =>
  hasDependencies(file.path)
    ? Array.from(file.text().matchAll(/file:\/\/([^\s"',}]+)/g), ([, path]) => joinPath(file.path, `../${path}`))
    : []

/** Lists the charts next to a chart that can stand in for one of its dependencies. */
export function listStandIns(file: SourceFile, { charts }: RepositoryIndex): string[] {
  const names = hasDependencies(file.path) ? file.text().matchAll(/name: *["']?([\w.-]+)/g) : []
  return Array.from(names, ([, name]) => joinPath(file.path, `../../${name}`)).filter(folder => charts.has(folder))
}

export const mayHaveApplication = (text: string): boolean =>
  mayHaveEntryPoint(text) || text.includes('helm.toolkit.fluxcd.io/v')

/** Outside of an application, a folder can be in the values of a chart that prints one, or in a patch for one. */
const FOLDER_VALUE = /\b(?:path|value)["']?: *["']?((?:\.\/)?\w[\w.-]*\/[\w./-]+|\.\/[\w.-]+)/g

/** A word that is not a key. */
const WORD = /[^\s"',[\]]+(?<!:)(?=[\s"',[\]]|$)/g

/** The value of "path" can have spaces. */
const PATH_VALUE = /(?<=\bpath: *["']?)[^\s"'][^\r\n"'#,}]*(?<! )/g

/**
 * Flux and Argo CD name a folder from the root of a repository, which can be any folder above the file. They name a values
 * file from several places, so its name is enough.
 */
function listApplicationPaths(file: SourceFile, index: RepositoryIndex): Reference[] {
  const text = file.text()
  const isApplication = mayHaveApplication(text)
  const words = new Set(
    isApplication
      ? [WORD, PATH_VALUE].flatMap(pattern => text.match(pattern) ?? [])
      : Array.from(text.matchAll(FOLDER_VALUE), ([, word = '']) => word),
  )
  const roots = words.size > 0 ? listAncestorFolders(file.path) : []
  return [...words].flatMap(word => {
    // root-references.ts has these.
    if (joinPath('', word) === '') return []
    const namedFiles = isApplication && isYamlPath(word) ? (index.filesByName.get(fileNameOfPath(word)) ?? []) : []
    const [fixedPart = ''] = word.split(/[^/]*[*{$]/)
    const isPattern = fixedPart !== word
    const folders = fixedPart === '' ? [] : roots.map(root => joinPath(root, fixedPart))
    return [
      ...namedFiles.map(({ path }) => ({ path, isRecursive: false })),
      ...folders
        .filter(path => index.folders.has(path))
        .map(path => toFolderReference(path, index, isPattern ? { isRecursive: true } : {})),
    ]
  })
}

export const toFolderReference = (path: string, index: RepositoryIndex, fields?: Partial<Reference>): Reference => ({
  path,
  isRecursive: !index.kustomizations.has(path),
  ...fields,
})

/** A path in a script or a helmfile can be built from variables, so the name of a chart's folder or of a file is enough. */
function listInstallerPaths(file: SourceFile, { charts, filesByName, folders }: RepositoryIndex): Reference[] {
  const words = new Set(file.text().match(/[\w.-]+/g))
  const namedCharts = [...charts].filter(
    folder => words.has(fileNameOfPath(folder)) || folder === folderOfPath(file.path),
  )
  const namedFiles = [...words].filter(isManifestFileName).flatMap(word => filesByName.get(word) ?? [])
  const paths = [...namedCharts, ...namedFiles.map(({ path }) => path).filter(path => path !== file.path)]
  // The environments of a helmfile pick files by their names.
  const namedFolders = (folders.get(folderOfPath(file.path)) ?? []).filter(
    path => folders.has(path) && words.has(fileNameOfPath(path)),
  )
  const parentNames = new Set(file.text().match(/(?<![\w.-])[\w.-]+(?=\/"?[$*{])/g))
  const fittingCharts = [...charts].filter(folder => parentNames.has(fileNameOfPath(folderOfPath(folder))))
  return [
    ...paths.map(path => ({ path, isRecursive: false })),
    ...fittingCharts.map(path => ({ path, isRecursive: false, isCandidate: true })),
    ...(file.path.includes('helmfile') ? namedFolders : []).map(path => ({ path, isRecursive: true })),
  ]
}

/** A resource or a call needs the other files of its module, the modules that it calls, and the tfvars files below it. */
function listTerraformPaths(file: SourceFile, index: RepositoryIndex): Reference[] {
  if (!mayInstallCharts(file)) return []
  const folder = folderOfPath(file.path)
  const listBelow = (path: string): string[] => index.folders.get(path)?.flatMap(listBelow) ?? [path]
  const modules = [folder, ...listLocalSources(file).map(source => joinPath(folder, source))]
  const paths = [
    ...modules.flatMap(path => index.folders.get(path) ?? []).filter(isTerraformModuleFile),
    ...listBelow(folder).filter(isTerraformVariablesFile),
  ]
  return [...paths.map(path => ({ path, isRecursive: false })), ...listInstallerPaths(file, index)]
}

const listTopKeys = (text: string): string[] => text.match(/^\w[\w-]*(?=:)/gm) ?? []

/** Lists the files outside of all charts that can be values for a chart, by their text. */
export function listPossibleValuesFiles(
  chartFiles: readonly SourceFile[],
  index: Pick<RepositoryIndex, 'files' | 'charts'>,
): SourceFile[] {
  const texts = chartFiles.filter(({ path }) => isYamlPath(path) || path.endsWith('.tpl')).map(file => file.text())
  const keys = new Set(texts.flatMap(text => text.match(/(?<=\.Values\.)\w+|^\w[\w-]*(?=:)/gm) ?? []))
  const charts = chartFiles
    .filter(({ path }) => isChartFile(path))
    .map(({ path, text }) => ({ folder: folderOfPath(path), name: /^name: *["']?([\w.-]+)/m.exec(text())?.[1] ?? '' }))
  return [...index.files.values()].filter(file => {
    if (!isYamlPath(file.path) || isKustomization(file.path) || isInChart(file.path, index)) return false
    return hasKeysOfChart(listTopKeys(file.text()), keys, () => charts.some(chart => isNamedAfter(file.path, chart)))
  })
}

export const isInChart = (path: string, { charts }: Pick<RepositoryIndex, 'charts'>): boolean =>
  listAncestorFolders(path).some(folder => charts.has(folder))
