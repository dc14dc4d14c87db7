import { groupBy } from '../../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../../base/memoize.ts'
import type { Reuse } from '../../base/reuse.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { SourceDocument } from '../../objects/source-documents.ts'
import { type Charts, findCharts } from '../charts/find-charts.ts'
import type { SourceFile } from '../source-file.ts'
import { type GitOpsSource, readDeployers } from './deployers.ts'
import { hasDirective } from './directives.ts'
import { filesOf, folderPath, isKustomization, type Kustomization, pathOf, readKustomization } from './kustomization.ts'
import { type Resource, toResource } from './resource.ts'

/** The files and kustomizations, by their paths. */
export interface Project {
  /** The kustomizations that are deployed. */
  overlays: readonly Kustomization[]
  charts: Charts
  /** The files that belong to no kustomization and no chart. */
  plainFiles: readonly string[]
  deployers(): readonly GitOpsSource[]
  kustomizationAt(folder: string): Kustomization | undefined
  fileAt(path: string): SourceFile | undefined
  documentsAt(path: string): readonly SourceDocument[]
  resourcesAt(path: string): readonly Resource[]
  /** What is meant for a kustomization, although none takes it in: the files next to it, and what its comments name. */
  optionalFor(kustomization: Kustomization): readonly string[]
  /** Everything that the build of a kustomization reads. A file that is missing is its path. */
  filesFor(kustomization: Kustomization): readonly (SourceFile | Kustomization | string)[]
  has(path: string): boolean
  isPlain(path: string): boolean
  isTaken(path: string): boolean
  isPatch(path: string): boolean
}

const kustomizationsIn = memoizeByObject((file: SourceFile) =>
  isKustomization(file.uri) ? file.documents().flatMap(readKustomization).slice(0, 1) : [],
)
const deployersIn = memoizeByObject((file: SourceFile) => file.objects().flatMap(one => one.memo(readDeployers)))
const resourcesIn = memoizeByObject((file: SourceFile) => file.objects().flatMap(one => one.memo(asResource)))
const folderOf = memoizeByObject((file: SourceFile) => pathOf(file.path, '..'))

const asResource = (object: KubernetesObject): Resource[] =>
  object.outerPath.length === 0 && !hasDirective(object) ? [toResource(object)] : []

/** `chosen`: the folders of the overlays, instead of the kustomizations that no other one takes in. */
export function readProject(all: readonly SourceFile[], reuse: Reuse, chosen?: readonly string[]): Project {
  const files = new Map(all.map(file => [file.path, file]))
  const byFolder = new Map(
    all
      .flatMap(kustomizationsIn)
      .toReversed()
      .map(one => [one.folder, one]),
  )
  const kustomizations = [...byFolder.values()].reverse()
  const taken = new Set(kustomizations.flatMap(filesOf))
  const patches = new Set(kustomizations.flatMap(one => one.patches))
  const commented = new Set(kustomizations.flatMap(one => one.commented))
  const charts = findCharts(files, reuse)
  const others = all.filter(({ path }) => !taken.has(path) && !isKustomization(path) && !charts.isOfChart(path))
  const othersIn = once(() => groupBy(others, folderOf))
  const plain = new Set(others.flatMap(one => (byFolder.has(folderOf(one)) || commented.has(one.path) ? [] : one.path)))
  const optionalFor = memoize(({ folder, commented }: Kustomization) => {
    const next = (othersIn().get(folder) ?? []).map(({ path }) => path)
    return [...new Set([...next, ...commented.filter(path => !taken.has(path))])]
  })
  const chosenAt = (folder: string) => byFolder.get(folderPath(folder))
  return {
    charts,
    overlays: chosen
      ? chosen.flatMap(folder => chosenAt(folder) ?? [])
      : withCycles(
          kustomizations.filter(({ folder }) => !taken.has(folder) && !commented.has(folder)),
          byFolder,
        ),
    plainFiles: [...plain],
    deployers: once(() => all.filter(({ path }) => !charts.isOfChart(path)).flatMap(deployersIn)),
    kustomizationAt: folder => byFolder.get(folder),
    fileAt: path => files.get(path),
    documentsAt: path => files.get(path)?.documents() ?? [],
    resourcesAt(path) {
      const file = files.get(path)
      return file ? resourcesIn(file) : []
    },
    optionalFor,
    filesFor(overlay) {
      const paths = new Set([overlay.folder])
      for (const path of paths) {
        const by = byFolder.get(path)
        for (const inner of by ? [...filesOf(by), ...optionalFor(by)] : []) paths.add(inner)
      }
      return Array.from(paths, path => byFolder.get(path) ?? files.get(path) ?? path)
    },
    has: path => files.has(path),
    isPlain: path => plain.has(path),
    isTaken: path => taken.has(path),
    isPatch: path => patches.has(path),
  }
}

/** Kustomizations that only take in each other have no root, so the first one is used as the root. */
function withCycles(roots: readonly Kustomization[], byFolder: ReadonlyMap<string, Kustomization>): Kustomization[] {
  const reached = new Set<Kustomization>()
  return [...roots, ...byFolder.values()].filter(root => {
    if (reached.has(root)) return false
    const found = new Set([root])
    for (const one of found) {
      reached.add(one)
      for (const path of [...filesOf(one), ...one.commented]) {
        const inner = byFolder.get(path)
        if (inner && !reached.has(inner)) found.add(inner)
      }
    }
    return true
  })
}
