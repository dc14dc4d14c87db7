/** Extracts the paths that kustomizations, charts, and Flux and Argo CD objects reference. */

import { posix } from 'node:path'
import type { SourceText } from '../../api/text.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { readSpec, type StructReader, structAt } from '../../objects/struct-reader.ts'
import { deployerKindOf, mayHaveEntryPoint } from '../../workspace/files/deployers.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import { literalPathPart } from '../../workspace/gitops/repository.ts'
import { listReferencesOfFile } from '../input/build-files.ts'

export interface Reference {
  /** A file or folder, relative to the same base as the referring file's `uri`. */
  path: string
  /** The path starts at the top of a repository instead, as for Flux and Argo CD. */
  isFromRoot?: boolean
  /** The referenced file can affect the build without containing an object, like a values file. */
  isData?: boolean
  /** A plugin builds the folder, and can read any file in it. */
  isForPlugin?: boolean
}

export const findReferences = memoizeByObject((file: SourceText): Reference[] => {
  // A HelmRelease only has paths if its chart is in a GitRepository.
  const mayDeploy = mayHaveEntryPoint(file.text) || file.text.includes('GitRepository')
  return [
    ...listReferencesOfFile(file).map(({ path, type }) => ({ path, isData: type === 'data' })),
    ...(mayDeploy ? referencesOfDeployers(file) : []),
  ]
})

const referencesOfDeployers = (file: SourceText): Reference[] =>
  fileOfText(file)
    .objects()
    .filter(deployerKindOf)
    .map(readSpec)
    .flatMap(spec => [
      ...referencesOfFlux(spec),
      ...[spec, structAt(spec, 'template', 'spec')].flatMap(referencesOfApplication),
      ...referencesOfGenerators(spec),
    ])

/**
 * Lists the repository paths in the spec of a Flux object. Values files are flagged as data: they matter without
 * objects.
 */
function referencesOfFlux(spec: StructReader): Reference[] {
  const chart = structAt(spec, 'chart', 'spec')
  const isInGit = (owner: StructReader) => structAt(owner, 'sourceRef').text('kind') === 'GitRepository'
  const components = spec.texts('components').map(component => posix.join(spec.text('path'), component))
  const sync = structAt(spec, 'sync')
  return [
    ...(isInGit(spec) ? [spec.text('path'), ...components] : []).flatMap(path => toRootReference(path)),
    ...(sync.given('path') ? toRootReference(sync.text('path')) : []),
    ...(isInGit(chart) ? toRootReference(chart.text('chart')) : []),
    ...(isInGit(chart) ? chart.texts('valuesFiles') : []).flatMap(path => toRootReference(path, true)),
  ]
}

/** Lists the repository paths in an Argo CD Application. Values files and plugin folders are flagged as data. */
function referencesOfApplication(spec: StructReader): Reference[] {
  return [structAt(spec, 'source'), ...spec.structs('sources')].flatMap(source => {
    const folder = source.text('path')
    // "$values/shop.yaml" and "/shop.yaml" are relative to the repository root.
    const toRootPath = (path: string) => (/^[$/]/.test(path) ? path.replace(/^[^/]*\//, '') : posix.join(folder, path))
    const values = structAt(source, 'helm').texts('valueFiles').map(toRootPath)
    const components = structAt(source, 'kustomize').texts('components').map(toRootPath)
    if (source.given('plugin'))
      return toRootReference(folder, true).map(reference => ({ ...reference, isForPlugin: true }))
    return [
      ...(source.given('path') ? [folder, ...components] : []).flatMap(path => toRootReference(path)),
      ...values.flatMap(path => toRootReference(path, true)),
    ]
  })
}

function referencesOfGenerators(owner: StructReader): Reference[] {
  return owner.structs('generators').flatMap(generator => {
    const git = structAt(generator, 'git')
    return [
      ...git.structs('directories').flatMap(directory => toRootReference(directory.text('path'))),
      ...git.structs('files').flatMap(file => toRootReference(file.text('path'), true)),
      ...['matrix', 'merge'].flatMap(kind => referencesOfGenerators(structAt(generator, kind))),
    ]
  })
}

/**
 * Creates a reference relative to the repository root. A glob is reduced to its literal folder. A path that starts with
 * a variable is skipped, because it comes from a generator.
 */
const toRootReference = (path: string, isData = false): Reference[] =>
  /^(?:\.\/)?[{$\ue000]/.test(path) ? [] : [{ path: literalPathPart(path), isFromRoot: true, isData }]
