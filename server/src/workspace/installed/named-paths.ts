/** Lists the files and folders that a Flux or Argo CD object names, without evaluating the object. */

import { isKustomization, mayBeDataFile } from '../../base/file-names.ts'
import type { GapInput } from '../../cluster/gap.ts'
import { matchesGlob } from '../../helm/functions/pattern.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { joinPath, listAncestorFolders, resolvePath, toFolderPrefix } from '../files/paths.ts'
import type { SourceFile } from '../files/source-file.ts'
import type { Project } from '../project/project.ts'
import { listWrittenSources, literalPathPart, withNestedGenerators } from './repository.ts'

export interface NamedPath {
  /** From the root of a repository. It can have globs and variables. */
  path: string
  /** A data file matters without having objects, like a values file. A plugin can read any file in its folder. */
  type: 'objects' | 'data' | 'plugin'
}

const withType = (type: NamedPath['type'], paths: readonly string[]): NamedPath[] => paths.map(path => ({ path, type }))

export function listNamedPaths(deployer: KubernetesObject): NamedPath[] {
  const spec = readSpec(deployer)
  // A templatePatch is no YAML until it is rendered, so each file name in it counts as a values file.
  const patchedFiles = maskVariables(spec.text('templatePatch')).match(/[^\s"',[\]]+\.(?:ya?ml|json)\b/g) ?? []
  const sources = [spec, structAt(spec, 'template', 'spec')].flatMap(listWrittenSources).filter(({ empty }) => !empty)
  return [
    ...listPathsOfFlux(spec),
    ...sources.flatMap(source => listPathsOfSource(source, patchedFiles)),
    ...spec.structs('generators').flatMap(withNestedGenerators).flatMap(listPathsOfGenerator),
  ]
}

function listPathsOfFlux(spec: StructReader): NamedPath[] {
  const chart = structAt(spec, 'chart', 'spec')
  const isInGit = (owner: StructReader) => structAt(owner, 'sourceRef').text('kind') === 'GitRepository'
  const components = spec.texts('components').map(component => `${spec.text('path') || '.'}/${component}`)
  const sync = structAt(spec, 'sync')
  return [
    ...withType('objects', isInGit(spec) ? [spec.text('path'), ...components] : []),
    ...withType('objects', sync.given('path') ? [sync.text('path')] : []),
    ...withType('objects', isInGit(chart) ? [chart.text('chart')] : []),
    ...withType('data', isInGit(chart) ? chart.texts('valuesFiles') : []),
  ]
}

/** Lists the paths in one source of an Argo CD Application. */
export function listPathsOfSource(source: StructReader, furtherValuesFiles: readonly string[] = []): NamedPath[] {
  const folder = source.text('path')
  if (source.given('plugin')) return withType('plugin', [folder])
  // "$values/shop.yaml" and "/shop.yaml" are relative to the repository root.
  const toRootPath = (path: string) =>
    /^[$/]/.test(path) ? path.replace(/^[^/]*\//, '') : toFolderPrefix(folder) + path
  const valuesFiles = [...structAt(source, 'helm').texts('valueFiles'), ...furtherValuesFiles]
  const components = structAt(source, 'kustomize').texts('components')
  return [
    ...withType('objects', source.given('path') ? [folder, ...components.map(toRootPath)] : []),
    ...withType('data', valuesFiles.map(toRootPath)),
  ]
}

function listPathsOfGenerator(generator: StructReader): NamedPath[] {
  const listPaths = (key: string) =>
    structAt(generator, 'git')
      .structs(key)
      .map(item => item.text('path'))
  return [...withType('objects', listPaths('directories')), ...withType('data', listPaths('files'))]
}

const maskVariables = (text: string): string => text.replace(/\{\{.*?\}\}|\$\{\w+\}|\$ARGOCD_\w+|\ue000/g, '*')

/** Lists the files below `root` that a path can mean. A variable or "*" stands for any text, also with slashes. */
export function listMatchingFiles(root: string, writtenPath: string, { files }: Project): SourceFile[] {
  // A variable can stand for several folders, so ".." after one leads to any folder.
  const pattern = joinPath('', maskVariables(writtenPath).replace(/\*[^*]*\/\.\.\//g, '*'))
  const folder = toFolderPrefix(joinPath(root, literalPathPart(pattern)))
  const glob = pattern.replace(/(?:\*\*\/|\*)+/g, '**')
  const rootLength = toFolderPrefix(root).length
  return files.filter(({ path }) => `${path}/`.startsWith(folder) && matchesGlob(glob, path.slice(rootLength)))
}

/**
 * Returns the data files that an unevaluated application may read, as inputs of its gap. The root of its repository can
 * be any folder above it. Manifests, kustomizations and charts are left out, because they are targets of their own.
 */
export function inputsOfDataFiles(
  deployer: KubernetesObject,
  namedPaths: readonly NamedPath[],
  project: Project,
): GapInput[] {
  const patterns = namedPaths
    .filter(({ path, type }) => type !== 'objects' && /\w/.test(maskVariables(path)))
    .map(({ path, type }) => (type === 'plugin' ? `${path}/*` : path))
  const inputsByPath = new Map<string, GapInput>()
  for (const root of listAncestorFolders(resolvePath(deployer.uri))) {
    const files = patterns.flatMap(pattern => listMatchingFiles(root, pattern, project))
    for (const file of files.filter(file => isDataFile(file, project)))
      inputsByPath.set(file.path, {
        name: file.path.slice(toFolderPrefix(root).length),
        title: 'an input',
        path: file.path,
        fileText: file.text(),
      })
  }
  return [...inputsByPath.values()]
}

const isDataFile = ({ path, objects }: SourceFile, { charts }: Project): boolean =>
  (mayBeDataFile(path) || path.endsWith('.json')) &&
  !isKustomization(path) &&
  !charts.isOfChart(path) &&
  !objects().some(({ kind }) => kind)
