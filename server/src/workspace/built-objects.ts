/** What the rules run on: each object as each target builds it, with the clusters that it is compared with. */

import type { CheckOptions } from '../api/problem.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, memoizeByObject, once } from '../base/memoize.ts'
import type { Reuse } from '../base/reuse.ts'
import { mapTask, runSync, type Task } from '../base/task.ts'
import type { Gap } from '../cluster/gap.ts'
import type { KubernetesObject } from '../objects/object.ts'
import { listSelectorAdditions } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { isChart, isFileOfChart, type ReleaseOptions, toReleaseOptions } from './charts/chart-target.ts'
import { type CheckedRelease, listCheckedReleases } from './charts/checked-release.ts'
import type { Cluster } from './cluster.ts'
import { findApplicationObjects } from './gitops/read-applications.ts'
import { hasPatchDirective } from './kustomize/directives.ts'
import { type Resource, readObjectName } from './kustomize/resource.ts'
import type { Snapshot } from './snapshot.ts'
import { listDocumentObjects } from './source-file.ts'
import type { Target } from './target.ts'
import { isEnabled, isEntryPoint } from './target.ts'
import { isAsWritten } from './target-selection/chosen-cluster.ts'

export interface BuiltObject {
  object: KubernetesObject
  /** The path of its target; undefined in a plain file. */
  overlay: string | undefined
  /** If its target is a chart. */
  release?: CheckedRelease
  /** Its own target. Only these objects can contradict it. All plain files that can share a cluster count as one. */
  targetCluster(): Cluster
  /** With all targets that can share a cluster with it. Only what these also lack is missing. */
  shared(): Cluster
  /** The widest cluster: it also has all charts, which are rendered for this. Gaps that name no namespace are left out. */
  withCharts(): Task<Cluster>
}

/** The objects that are built from a document, that a patch in it changes, or that have lines from it. */
export function* findBuiltObjects(
  snapshot: Snapshot,
  source: SourceDocument,
  options: CheckOptions,
): Task<BuiltObject[]> {
  const path = snapshot.files.get(source.uri)?.path ?? ''
  const { charts, includedCharts, grouped } = yield* snapshot.targets()
  yield* grouped()
  const releaseOptions = toReleaseOptions(options)
  // What includes a chart can disable a policy that its other users get.
  const releases = yield* mapTask(
    [...charts, ...includedCharts].filter(chart => isFileOfChart(chart, path)),
    chart => listCheckedReleases(chart, releaseOptions, path),
  )
  const { target: name } = options
  return snapshot
    .memo(createBuiltObjectFinder)(source, releases, releaseOptions)
    .filter(({ overlay }) => typeof name !== 'string' || overlay === undefined || snapshot.nameOf(overlay) === name)
}

/** For each document, the resources of a target that have a value from it. */
const resourcesByDocument = memoizeByObject(({ resources }: Target) =>
  groupBy(
    resources.flatMap(resource => {
      // A patch can be written in an object that is patched itself.
      const written = new Set([resource.object])
      for (const { patches = [] } of written) for (const { object } of patches) written.add(object)
      for (const kustomization of listSelectorChanges(resource.object)) written.add(kustomization)
      // Tracing each line of an output takes long, and a CRD has thousands, but no problems.
      const isChecked = resource.object.kind !== 'CustomResourceDefinition'
      const documents = [...written].flatMap(({ outer, rendered }) =>
        rendered && isChecked ? [...rendered.documents()] : [outer],
      )
      return Array.from(new Set(documents), document => ({ document, resource }))
    }),
    ({ document }) => document,
  ),
)

/** The kustomizations that add labels to the selectors of a NetworkPolicy. They are at fault if it then selects nothing. */
const listSelectorChanges = (object: KubernetesObject): KubernetesObject[] =>
  object.kind === 'NetworkPolicy' ? listSelectorAdditions(object).flatMap(({ source }) => source?.object ?? []) : []

/** Whether a cluster has the objects that are disabled: all, none, or those with this `optional`. */
type Enabled = boolean | string

/** Whether a gap says which namespaces it concerns. */
const hasPlace = ({ scope }: Gap): boolean => scope.namespaces.type !== 'target'

/** `isWide` leaves out the gaps without a place. One remote resource anywhere would otherwise hide everything that is missing. */
type ReadCluster = (targets: readonly Target[], enabled?: Enabled, isWide?: boolean) => Cluster

/**
 * Reads the cluster of some targets. Equal requests get the same cluster, so that rules share what they have
 * computed for it.
 */
function createClusterCache(snapshot: Snapshot, built: readonly Target[], layout: Reuse): ReadCluster {
  const numbers = new Map(built.map((target, i) => [target, i]))
  const numberOf = (target: Target) => numbers.get(target) ?? numbers.set(target, numbers.size).size - 1
  const clusters = new Map<string, Cluster>()
  return (targets, enabled = true, isWide = false) => {
    const allGaps = targets.flatMap(target => target.gaps)
    const gaps = isWide ? allGaps.filter(hasPlace) : allGaps
    const key = JSON.stringify([targets.map(numberOf), enabled, gaps.length])
    const read = () => {
      const objects = listObjects(targets, enabled)
      return isAsWritten(snapshot, objects, gaps)
        ? snapshot.written()
        : snapshot.reader.read(objects, key, layout, gaps)
    }
    const cluster = clusters.get(key) ?? read()
    clusters.set(key, cluster)
    return cluster
  }
}

function listObjects(targets: readonly Target[], enabled: Enabled): KubernetesObject[] {
  const resources = targets
    .flatMap(({ resources, generated = [] }) => [...resources, ...generated])
    .filter(({ optional }) => enabled === true || optional === undefined || optional === enabled)
  return [...resources.map(({ object }) => object), ...targets.flatMap(({ embedded = [] }) => embedded)]
}

/** The three clusters of a `BuiltObject`, for all objects of one target. */
interface TargetClusters {
  targetCluster(enabled: Enabled): Cluster
  shared(): Cluster
  withCharts(releaseOptions: ReleaseOptions): Task<Cluster>
}

/**
 * For a target, finds the clusters in which its objects are checked: the target alone, together with the others
 * that can share its cluster (its siblings), and together with the charts as well. Rules that report something as
 * missing need the wider ones.
 */
function createClusterFinder(snapshot: Snapshot): (target: Target) => TargetClusters {
  const { built, charts, grouped } = runSync(snapshot.targets())
  const { groups, layout } = runSync(grouped())
  const readCluster = createClusterCache(snapshot, built, layout)
  const entryPoints = built.filter(isEntryPoint).filter(isEnabled)
  const groupSets = groups.map(group => new Set(group))
  // Thousands of folders can be in the same groups, so their siblings are only collected once.
  const findSiblings = memoize((groupIndexes: string) => {
    const members = new Set((JSON.parse(groupIndexes) as number[]).flatMap(index => groups[index] ?? []))
    const siblings = built.filter(target => members.has(target))
    const plain = siblings.filter(({ source }) => source === 'files')
    return { siblings, shared: once(() => readCluster(siblings)), plain: once(() => readCluster(plain)) }
  })
  function* listWidest(target: Target, siblings: readonly Target[], releaseOptions: ReleaseOptions) {
    // An entry point has its charts. What none reaches can still be applied to any of their clusters.
    if (entryPoints.includes(target)) return siblings
    if (entryPoints.length > 0) return [...entryPoints, ...siblings]
    if (isChart(target)) return [...built, target]
    const releases = (yield* mapTask(charts, chart => listCheckedReleases(chart, releaseOptions))).flat()
    return [...releases.map(release => release.target), ...siblings]
  }
  return memoize((target: Target): TargetClusters => {
    const indexes = groupSets.flatMap((group, index) => (group.has(target) ? index : []))
    const alone = once(() => readCluster([target]))
    const { siblings, shared, plain } =
      indexes.length > 0 ? findSiblings(JSON.stringify(indexes)) : { siblings: [target], shared: alone, plain: alone }
    return {
      targetCluster: memoize(enabled => (target.source === 'files' ? plain() : readCluster([target], enabled))),
      shared,
      *withCharts(releaseOptions) {
        return readCluster(yield* listWidest(target, siblings, releaseOptions), true, true)
      },
    }
  })
}

/**
 * For a document, finds what is really applied: one object for each overlay, entry point or chart release that builds
 * it. A plain file is also applied as it is written.
 */
function createBuiltObjectFinder(snapshot: Snapshot) {
  const { built } = runSync(snapshot.targets())
  const findClusters = createClusterFinder(snapshot)
  // A component is never applied alone, so if nothing includes it, it is checked as it is written.
  const overlays = built.filter(
    ({ source, path }) => source !== 'files' && !snapshot.project().kustomizationAt(path)?.isComponent,
  )
  const plainByFile = new Map(
    built.flatMap(target =>
      target.source === 'files' ? Array.from(target.files, path => [path, target] as const) : [],
    ),
  )
  return (
    source: SourceDocument,
    releases: readonly CheckedRelease[][],
    releaseOptions: ReleaseOptions,
  ): BuiltObject[] => {
    const { document } = source.document
    const builtBy = (target: Target) =>
      findResources(target, document).map(resource =>
        toBuiltObject(resource, target, findClusters(target), releaseOptions),
      )
    const rendered = releases.flatMap(ofChart =>
      keepFirstRelease(ofChart.flatMap(release => builtBy(release.target).map(build => ({ ...build, release })))),
    )
    const plain = plainByFile.get(snapshot.files.get(source.uri)?.path ?? '')
    if (!plain) return [...overlays.flatMap(builtBy), ...rendered]
    const written = listDocumentObjects(source)
      .filter(object => object.outerPath.length === 0 && !hasPatchDirective(object))
      .map(object => toBuiltObject({ object }, plain, findClusters(plain), releaseOptions))
    const installed =
      findApplicationObjects(plain).length > 0 ? builtBy(plain).filter(({ object }) => object.rendered) : []
    return [...written, ...installed, ...rendered]
  }
}

/** A patch is not at fault for what it would do to an object that its kustomization does not include. */
const findResources = (target: Target, document: YamlDocument): Resource[] =>
  (resourcesByDocument(target).get(document) ?? [])
    .map(({ resource }) => resource)
    .filter(({ object, optional }) => optional === undefined || object.outer === document)

/**
 * Joins an object with the clusters to check it in. If its kustomization leaves it out, they are clusters that include
 * it.
 */
function toBuiltObject(
  { object, optional }: Pick<Resource, 'object' | 'optional'>,
  { source, path }: Target,
  clusters: TargetClusters,
  releaseOptions: ReleaseOptions,
): BuiltObject {
  // The parts that one kustomization leaves out usually belong together, but not those of a whole cluster.
  const enabled = optional !== undefined && (source !== 'entry point' || optional)
  return {
    object,
    overlay: source === 'files' ? undefined : path,
    targetCluster: () => clusters.targetCluster(enabled),
    shared: clusters.shared,
    withCharts: () => clusters.withCharts(releaseOptions),
  }
}

/** An object is only checked in the first release of its chart that has it. */
function keepFirstRelease(builds: readonly BuiltObject[]): BuiltObject[] {
  const byName = groupBy(builds, ({ object }) => JSON.stringify([object.kind, readObjectName(object)]))
  return [...byName.values()].flatMap(same => same.filter(({ release }) => release === same[0]?.release))
}
