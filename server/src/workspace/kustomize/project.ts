import { objectsOf } from '../../analyzers/objects.ts'
import { groupBy } from '../../base/group-by.ts'
import { memoize } from '../../base/memoize.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { type GitOpsSource, mayHaveDeployer, readDeployers } from './deployers.ts'
import { hasDirective } from './directives.ts'
import { filesOf, isKustomization, type Kustomization, pathOf, readKustomization } from './kustomization.ts'
import { type Resource, toResource } from './resource.ts'

/** The files and kustomizations, by their paths. */
export interface Project {
  /** The kustomizations that no other one takes in. */
  overlays: readonly Kustomization[]
  /** The files that belong to no kustomization. */
  plainFiles: readonly string[]
  deployers: readonly GitOpsSource[]
  kustomizationAt(folder: string): Kustomization | undefined
  documentsAt(path: string): readonly SourceDocument[]
  resourcesAt(path: string): readonly Resource[]
  /** What is meant for a kustomization, although none takes it in: the files next to it, and what its comments name. */
  optionalFor(kustomization: Kustomization): readonly string[]
  isTaken(path: string): boolean
  isPatch(path: string): boolean
}

export function readProject(documents: readonly SourceDocument[]): Project {
  const pathOfUri = memoize((uri: string) => pathOf(uri))
  const files = groupBy(documents, ({ uri }) => pathOfUri(uri))
  const byFolder = new Map(
    documents
      .flatMap(readKustomization)
      .reverse()
      .map(one => [one.folder, one]),
  )
  const all = [...byFolder.values()].reverse()
  const taken = new Set(all.flatMap(filesOf))
  const patches = new Set(all.flatMap(one => one.patches))
  const commented = new Set(all.flatMap(one => one.commented))
  const others = [...files.keys()].filter(path => !taken.has(path) && !isKustomization(path))
  const othersIn = groupBy(others, path => pathOf(path, '..'))
  const documentsAt = (path: string) => files.get(path) ?? []
  return {
    overlays: all.filter(({ folder }) => !taken.has(folder) && !commented.has(folder)),
    plainFiles: others.filter(path => !byFolder.has(pathOf(path, '..')) && !commented.has(path)),
    deployers: documents
      .filter(({ document }) => mayHaveDeployer(document.document.text))
      .flatMap(({ uri, document }) => objectsOf(uri, document).flatMap(readDeployers)),
    kustomizationAt: folder => byFolder.get(folder),
    documentsAt,
    resourcesAt: memoize(path =>
      documentsAt(path)
        .flatMap(({ uri, document }) => objectsOf(uri, document))
        .filter(object => object.outerPath.length === 0 && !hasDirective(object))
        .map(toResource),
    ),
    optionalFor: by => [
      ...new Set([...(othersIn.get(by.folder) ?? []), ...by.commented.filter(path => !taken.has(path))]),
    ],
    isTaken: path => taken.has(path),
    isPatch: path => patches.has(path),
  }
}
