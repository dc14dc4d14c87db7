/** Extracts the paths that kustomizations, charts, and Flux and Argo CD objects reference. */

import type { SourceText } from '../../api/text.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { deployerKindOf, mayHaveEntryPoint } from '../../workspace/files/deployers.ts'
import { fileOfText } from '../../workspace/files/source-file.ts'
import { listNamedPaths, type NamedPath } from '../../workspace/installed/named-paths.ts'
import { literalPathPart } from '../../workspace/installed/repository.ts'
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
  fileOfText(file).objects().filter(deployerKindOf).flatMap(listNamedPaths).flatMap(toRootReference)

/**
 * Creates a reference relative to the repository root. A glob is reduced to its literal folder. A path that starts with
 * a variable is skipped, because it comes from a generator.
 */
function toRootReference({ path, type }: NamedPath): Reference[] {
  if (/^(?:\.\/)?[{$\ue000]/.test(path)) return []
  return [{ path: literalPathPart(path), isFromRoot: true, isData: type !== 'objects', isForPlugin: type === 'plugin' }]
}
