/**
 * Tracks the resources, patches and generator files of kustomizations that a search by file extension misses. kustomize
 * accepts any file name.
 */

import { isManifestFileName, KUSTOMIZATION_FILES } from '../../base/file-names.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import { encodeUriSegment } from '../../workspace/files/paths.ts'
import type { SourceFile } from '../../workspace/files/source-file.ts'
import { listBuildReferences } from '../../workspace/project/generator-inputs.ts'
import { readKustomization } from '../../workspace/project/kustomization.ts'

/** The files without a manifest extension that kustomizations reference. They need not exist. */
export interface KustomizeFiles {
  has(uri: string): boolean
  /** Notes the current version of a kustomization. Without `file`, it is gone. */
  putKustomization(uri: string, file: SourceFile | undefined): void
  /** Returns the files that kustomizations started or stopped referencing since the last call. */
  takeChanges(): string[]
}

/**
 * Tracks the extra files that must be read because a kustomization references them. `takeChanges` returns the URIs that
 * were added or removed since its last call. References that `canRead` rejects are ignored.
 */
export function createKustomizeFiles(canRead: (uri: string) => boolean): KustomizeFiles {
  const kustomizations = new Map<string, SourceFile>()
  let referencedUris = new Set<string>()
  let isStale = false
  const hasKustomization = (folder: string) => KUSTOMIZATION_FILES.some(name => kustomizations.has(`${folder}/${name}`))
  return {
    has: uri => referencedUris.has(uri),
    putKustomization(uri, file) {
      isStale ||= file !== kustomizations.get(uri)
      if (file) kustomizations.set(uri, file)
      else kustomizations.delete(uri)
    },
    takeChanges() {
      if (!isStale) return []
      isStale = false
      const earlierUris = referencedUris
      const inputUris = [...kustomizations.values()].flatMap(listOtherInputUris)
      referencedUris = new Set(inputUris.filter(uri => !hasKustomization(uri) && canRead(uri)))
      return [...earlierUris, ...referencedUris].filter(uri => earlierUris.has(uri) !== referencedUris.has(uri))
    },
  }
}

/** Lists the URIs of a kustomization's inputs that are not named like manifests. Most of them are folders. */
const listOtherInputUris = memoizeByObject((kustomization: SourceFile): string[] =>
  kustomization
    .documents()
    .flatMap(readKustomization)
    .flatMap(listBuildReferences)
    .filter(({ path, type }) => type !== 'chart' && !isManifestFileName(path))
    .map(({ path }) => toUriNear(kustomization, path)),
)

/**
 * Encodes a path as a URI. The folders that it shares with the file are copied from the file's URI, because a path has
 * composed accents, and the names on disk may not.
 */
function toUriNear(file: SourceFile, path: string): string {
  const segments = path.split('/')
  const sharedCount = file.path
    .split('/')
    .findIndex((segment, index, { length }) => segment !== segments[index] || index === length - 1)
  return [...file.uri.split('/').slice(0, sharedCount), ...segments.slice(sharedCount).map(encodeUriSegment)].join('/')
}
