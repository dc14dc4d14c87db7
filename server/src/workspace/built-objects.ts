/**
 * Provides the input of the lint rules: each object as Helm, kustomize, Flux or Argo CD builds it, and the other
 * objects that are deployed with it.
 */

import type { CheckOptions } from '../api/problem.ts'
import { distinctBy } from '../base/distinct-by.ts'
import { memoizeByJson, memoizeByObject, once } from '../base/memoize.ts'
import { createReuse, type Reuse } from '../base/reuse.ts'
import { mapTask, onceTask, runSync, type Task } from '../base/task.ts'
import type { Gap } from '../cluster/gap.ts'
import { formatKindAndName } from '../objects/changes.ts'
import { type KubernetesObject, listSelectorAdditions } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { createConditionalTest } from './answers/template-conditions.ts'
import {
  type InstallableChart,
  isChart,
  isFileOfChart,
  type ReleaseOptions,
  toReleaseOptions,
} from './charts/chart-target.ts'
import { type CheckedRelease, listCheckedReleases, listSwitchedTemplates } from './charts/checked-release.ts'
import { listDocumentObjects } from './files/source-file.ts'
import { findApplicationObjects } from './installed/read-applications.ts'
import { withHash } from './kustomize/output.ts'
import { hasPatchDirective } from './project/directives.ts'
import type { Cluster } from './snapshot/cluster.ts'
import { findReader } from './snapshot/merge-targets.ts'
import type { Snapshot } from './snapshot/snapshot.ts'
import { createNamedTargetFinder } from './target-selection/arguments.ts'
import { isAsWritten } from './target-selection/joined-targets.ts'
import { type Resource, readObjectName } from './targets/resource.ts'
import { isEnabled, isEntryPoint, isPlain, listClusterRoleBindings, type Target } from './targets/target.ts'

export interface BuiltObject {
  object: KubernetesObject
  /** The path of the object's target. Undefined for a plain file. */
  overlay: string | undefined
  /** Only set if the target is a chart. */
  release?: CheckedRelease
  /**
   * Returns the objects of the same target, for finding contradictions. Plain files that can share a cluster count as
   * one target, and so do targets that separate arguments name.
   */
  targetCluster(): Cluster
  /** Returns the objects of all targets that can share a cluster with this target, for finding missing objects. */
  shared(): Cluster
  /**
   * Returns the widest cluster, which also includes the charts and has to render them. Gaps without a known namespace
   * are omitted.
   */
  withCharts(): Task<Cluster>
  /**
   * Returns the widest cluster as it is installed: without disabled files and Helm's test hooks, unless this object is one
   * of them. With `skipsCharts`, it has the targets of `shared`.
   */
  installed(options: BuildOptions): Task<Cluster>
}

export interface BuildOptions {
  /** Renders no chart for this call, so only the releases of an entry point or a kustomization count. */
  skipsCharts?: boolean | undefined
}

/**
 * Finds the objects that kustomize and Helm build from a source document, so that rules check the final output. For
 * example, a Role in a base gives one object for each overlay, and a patch gives the objects that it changes.
 */
export function* findBuiltObjects(
  snapshot: Snapshot,
  source: SourceDocument,
  options: CheckOptions & BuildOptions,
): Task<BuiltObject[]> {
  const { grouped: groupTargets } = yield* snapshot.targets()
  // Grouping is slow and cached. Run it here, where the task can pause, because the finder below needs it synchronously.
  yield* groupTargets()
  const releaseOptions = toReleaseOptions(options)
  const releases = options.skipsCharts ? [] : yield* renderChartsOfFile(snapshot, source.uri, options)
  const objects = snapshot.memo(createBuiltObjectFinder)(source, releases, releaseOptions)
  if (typeof options.target !== 'string') return objects
  return objects.filter(({ overlay }) => overlay === undefined || snapshot.nameOf(overlay) === options.target)
}

/**
 * Renders the releases to check for each chart that contains a file, the one without further values first. An included
 * chart is also rendered alone, because its parent can disable a policy that the chart's other users get. That does not hold
 * once a configured target gives it its real values.
 */
export function renderChartsOfFile(snapshot: Snapshot, uri: string, options: CheckOptions): Task<CheckedRelease[][]> {
  const target = typeof options.target === 'string' ? options.target : undefined
  return snapshot.memo(createLastFileRenderer)({ uri, target, releaseOptions: toReleaseOptions(options) })()
}

interface FileToRender {
  uri: string
  /** The name of the only target to render. */
  target: string | undefined
  releaseOptions: ReleaseOptions
}

/** Each document of a file asks several times, and each "define" is a document. */
const createLastFileRenderer = (snapshot: Snapshot) =>
  memoizeByJson((file: FileToRender) => onceTask(() => renderFile(snapshot, file)), 1)

function* renderFile(snapshot: Snapshot, { uri, target, releaseOptions }: FileToRender): Task<CheckedRelease[][]> {
  const path = snapshot.files.get(uri)?.path ?? ''
  const { charts, includedCharts, configured } = yield* snapshot.targets()
  const owningCharts = [
    ...charts.filter(chart => isFileOfChart(chart, path)),
    ...includedCharts.filter(chart => isFileOfChart(chart, path) && !findReader(chart, configured)),
  ]
  const isSelected = ({ path }: InstallableChart) => target === undefined || snapshot.nameOf(path) === target
  return yield* mapTask(owningCharts.filter(isSelected), function* (chart) {
    const releases = yield* listCheckedReleases(chart, releaseOptions, path)
    return [...releases, ...(yield* listSwitchedTemplates(chart, releaseOptions, path))]
  })
}

/** Indexes a target's resources by the documents that contribute values to them. */
const resourcesByDocument = memoizeByObject(({ resources }: Target) =>
  Map.groupBy(
    resources.flatMap(resource => {
      // Collect patches transitively, because the object that contains a patch can itself be patched.
      const written = new Set([resource.object])
      for (const { patches = [] } of written) for (const { object } of patches) written.add(object)
      for (const kustomization of listSelectorChanges(resource.object)) written.add(kustomization)
      // Helm never prints an object whose template stops, so only the template's text is checked.
      if (resource.object.rendered?.needsValues) return []
      // Skip CRDs. Mapping their thousands of rendered lines to sources is slow, and they get no diagnostics.
      const isChecked = resource.object.kind !== 'CustomResourceDefinition'
      const documents = [...written].flatMap(({ outer, rendered }) =>
        rendered && isChecked ? [...rendered.documents()] : [outer],
      )
      return Array.from(new Set(documents), document => ({ document, resource }))
    }),
    ({ document }) => document,
  ),
)

/**
 * Lists the kustomizations that add labels to a NetworkPolicy's selectors. They get the diagnostic if the policy then
 * selects nothing.
 */
const listSelectorChanges = (object: KubernetesObject): KubernetesObject[] =>
  object.kind === 'NetworkPolicy' ? listSelectorAdditions(object).flatMap(({ source }) => source?.object ?? []) : []

/**
 * Selects the disabled resources to include in a cluster: all, none, or the resources whose `optional` is this path.
 */
type Enabled = boolean | string

/** Checks whether a gap's namespaces are known. */
const hasKnownNamespaces = ({ scope }: Gap): boolean => scope.namespaces.type !== 'target'

const hasDisabled = ({ resources }: Target): boolean => resources.some(({ optional }) => optional !== undefined)

interface ClusterOptions {
  enabled?: Enabled
  /** Without this, one remote resource anywhere would suppress all diagnostics about missing objects. */
  omitsGapsWithoutNamespace?: boolean
  /**
   * Keeps only the objects that can contradict this one. An object under a condition of an unrendered template, such as
   * Jinja, may never exist together with those of other files.
   */
  comparedWith?: KubernetesObject
}

type ClusterCache = (targets: readonly Target[], options?: ClusterOptions) => Cluster

/** The clusters that were read, and the parts that they share across edits. */
interface ClusterStore {
  clusters: Map<string, Cluster>
  reuse: Reuse
}

const reuseOfRelease = memoizeByObject((_layout: Reuse) => memoizeByObject<Target, Reuse>(createReuse))

/**
 * Creates a cached function that builds the cluster for a list of targets. Equal arguments return the same instance, so
 * rules share their memoized results.
 */
function createClusterCache(snapshot: Snapshot, builtTargets: readonly Target[], layout: Reuse): ClusterCache {
  let targetCount = 0
  const idOf = memoizeByObject((_: Target) => targetCount++)
  for (const target of builtTargets) idOf(target)
  const sharedStore: ClusterStore = { clusters: new Map(), reuse: layout }
  const storeOfRelease = memoizeByObject(
    (release: Target): ClusterStore => ({ clusters: new Map(), reuse: reuseOfRelease(layout)(release) }),
  )
  const isConditional = snapshot.memo(createConditionalTest)
  const clusterOf: ClusterCache = (targets, { enabled = true, omitsGapsWithoutNamespace, comparedWith } = {}) => {
    const allGaps = targets.flatMap(target => target.gaps)
    const gaps = omitsGapsWithoutNamespace ? allGaps.filter(hasKnownNamespaces) : allGaps
    const onlyFile = comparedWith && isConditional(comparedWith) ? comparedWith.uri : undefined
    // The clusters of a single release are freed with it.
    const releases = targets.filter(isChart)
    const release = releases.length === 1 ? releases[0] : undefined
    const { clusters, reuse } = release ? storeOfRelease(release) : sharedStore
    const ids = targets.map(target => (target === release ? -1 : idOf(target)))
    const key = JSON.stringify([ids, enabled, gaps.length, comparedWith && (onlyFile ?? '')])
    const canContradict = (object: KubernetesObject) => (onlyFile ? object.uri === onlyFile : !isConditional(object))
    const read = () => {
      const allObjects = listObjects(targets, enabled)
      const objects = comparedWith ? allObjects.filter(canContradict) : allObjects
      if (comparedWith && objects.length === allObjects.length) return clusterOf(targets, { enabled })
      return isAsWritten(snapshot, objects, gaps) ? snapshot.written() : snapshot.reader.read(objects, key, reuse, gaps)
    }
    const cluster = clusters.get(key) ?? read()
    clusters.set(key, cluster)
    return cluster
  }
  return clusterOf
}

function listObjects(targets: readonly Target[], enabled: Enabled): KubernetesObject[] {
  const resources = targets
    .flatMap(({ resources, generated = [] }) => [...resources, ...generated.map(withHash)])
    .filter(({ optional }) => enabled === true || optional === undefined || optional === enabled)
  return [...resources.map(({ object }) => object), ...targets.flatMap(({ embedded = [] }) => embedded)]
}

/** The clusters of a `BuiltObject`, for all objects of one target. */
interface TargetClusters {
  targetCluster(object: KubernetesObject, enabled: Enabled, releaseOptions: ReleaseOptions): Cluster
  shared(): Cluster
  withCharts(releaseOptions: ReleaseOptions): Task<Cluster>
  installed(options: InstalledOptions): Task<Cluster>
}

interface InstalledOptions extends BuildOptions {
  enabled: Enabled
  releaseOptions: ReleaseOptions
}

/** Plain files that define one of a chart's ClusterRoleBindings are another way to install it, and supply nothing to it. */
function withoutPlainCopies(targets: readonly Target[], chart: Target): Target[] {
  const chartBindings = new Set(listClusterRoleBindings(chart).map(formatKindAndName))
  const isCopy = (target: Target) =>
    listClusterRoleBindings(target).some(binding => chartBindings.has(formatKindAndName(binding)))
  return targets.filter(target => !isPlain(target) || !isCopy(target))
}

/**
 * Creates a function that returns the clusters in which a target's objects are checked: the target alone, with its
 * siblings (targets that can share its cluster), and with the charts as well. Rules that report missing objects need
 * the wider clusters.
 */
function createClusterFinder(snapshot: Snapshot): (target: Target) => TargetClusters {
  const { built: builtTargets, charts, grouped: groupTargets } = runSync(snapshot.targets())
  const { groups, layout } = runSync(groupTargets())
  const clusterOf = createClusterCache(snapshot, builtTargets, layout)
  const entryPoints = builtTargets.filter(isEntryPoint).filter(isEnabled)
  const findNamedTargets = createNamedTargetFinder(snapshot)
  const groupSets = groups.map(group => new Set(group))
  const isConditional = snapshot.memo(createConditionalTest)
  const readForObject = (targets: readonly Target[]) => {
    let unconditional: Cluster | undefined
    return (object: KubernetesObject) => {
      if (isConditional(object)) return clusterOf(targets, { comparedWith: object })
      unconditional ??= clusterOf(targets, { comparedWith: object })
      return unconditional
    }
  }
  // Thousands of folders can be in the same groups, so their siblings are only collected once.
  const findSiblings = memoizeByJson((groupIndexes: readonly number[]) => {
    const members = new Set(groupIndexes.flatMap(index => groups[index] ?? []))
    const siblings = builtTargets.filter(target => members.has(target))
    const plain = siblings.filter(isPlain)
    return { siblings, shared: once(() => clusterOf(siblings)), plain: readForObject(plain) }
  })
  function* listTargetsWithCharts(target: Target, siblings: readonly Target[], releaseOptions: ReleaseOptions) {
    // Any target may be applied to the cluster of any entry point, and so may a chart that no entry point installs.
    if (entryPoints.length > 0 && !entryPoints.includes(target)) return [...entryPoints, ...siblings]
    if (isChart(target)) return [...withoutPlainCopies(builtTargets, target), target]
    const releases = (yield* mapTask(charts, chart => listCheckedReleases(chart, releaseOptions))).flat()
    return [...releases.map(release => release.target), ...siblings]
  }
  return memoizeByObject((target: Target): TargetClusters => {
    const indexes = groupSets.flatMap((group, index) => (group.has(target) ? index : []))
    const readOwnCluster = once(() => clusterOf([target]))
    const { siblings, shared, plain } =
      indexes.length > 0
        ? findSiblings(indexes)
        : { siblings: [target], shared: readOwnCluster, plain: readForObject([target]) }
    function* readInstalled({ enabled, skipsCharts, releaseOptions }: InstalledOptions) {
      const targets = skipsCharts ? siblings : yield* listTargetsWithCharts(target, siblings, releaseOptions)
      // Without disabled resources, this is the cluster that the rules have already read.
      return clusterOf(targets, { enabled: enabled || !targets.some(hasDisabled), omitsGapsWithoutNamespace: true })
    }
    // Each hover asks, and a walk over thousands of targets costs more than the rest of it.
    const findInstalledTask = memoizeByJson((options: InstalledOptions) => onceTask(() => readInstalled(options)))
    return {
      targetCluster(object, enabled, releaseOptions) {
        const named = findNamedTargets(target, releaseOptions)
        if (!isPlain(target)) return clusterOf([target, ...named], { enabled, comparedWith: object })
        return named.length > 0
          ? clusterOf([...siblings.filter(isPlain), ...named], { comparedWith: object })
          : plain(object)
      },
      shared,
      *withCharts(releaseOptions) {
        return clusterOf(yield* listTargetsWithCharts(target, siblings, releaseOptions), {
          omitsGapsWithoutNamespace: true,
        })
      },
      installed: options => findInstalledTask(options)(),
    }
  })
}

/**
 * Creates a function that returns a document's objects as they are applied: once per overlay, entry point or chart
 * release that builds the document. The objects of a plain file are also returned as written.
 */
function createBuiltObjectFinder(snapshot: Snapshot) {
  const { built: builtTargets } = runSync(snapshot.targets())
  const findClusters = createClusterFinder(snapshot)
  // A component is never applied alone, so if nothing includes it, it is checked as it is written.
  const overlays = builtTargets.filter(
    ({ source, path }) => source !== 'files' && !snapshot.project().kustomizationAt(path)?.isComponent,
  )
  const plainTargetsByFile = new Map(
    builtTargets.flatMap(target =>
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
    const chartObjects = releases.flatMap(chartReleases =>
      keepFirstRelease(chartReleases.flatMap(release => builtBy(release.target).map(build => ({ ...build, release })))),
    )
    const plainTarget = plainTargetsByFile.get(snapshot.files.get(source.uri)?.path ?? '')
    if (!plainTarget) return [...overlays.flatMap(builtBy), ...chartObjects]
    const writtenObjects = listDocumentObjects(source)
      .filter(object => object.outerPath.length === 0 && !hasPatchDirective(object))
      .map(object => toBuiltObject({ object }, plainTarget, findClusters(plainTarget), releaseOptions))
    // A HelmRelease or Application in a plain file can render objects too.
    const applicationObjects =
      findApplicationObjects(plainTarget).length > 0 ? builtBy(plainTarget).filter(({ object }) => object.rendered) : []
    // A values file with a word such as "serviceAccount" is also among the plain files.
    const mayBeValues = writtenObjects.every(({ object }) => object.kind === undefined)
    const installedObjects = mayBeValues ? overlays.flatMap(builtBy).filter(({ object }) => object.rendered) : []
    return [...writtenObjects, ...applicationObjects, ...installedObjects, ...chartObjects]
  }
}

/**
 * Finds the target's resources that a document contributes to. A disabled resource only counts for its own document, so
 * a patch gets no diagnostics for objects that its kustomization does not include.
 */
const findResources = (target: Target, document: YamlDocument): Resource[] =>
  (resourcesByDocument(target).get(document) ?? [])
    .map(({ resource }) => resource)
    .filter(({ object, optional }) => optional === undefined || object.outer === document)

/**
 * Pairs an object with the clusters to check it in. A disabled object is checked in a cluster in which it is enabled.
 */
function toBuiltObject(
  { object, optional: disabledPath }: Pick<Resource, 'object' | 'optional'>,
  { source, path }: Target,
  clusters: TargetClusters,
  releaseOptions: ReleaseOptions,
): BuiltObject {
  // A kustomization's disabled files usually belong together, so enable them all (true). With Flux or Argo CD, enable
  // only this object's path.
  const enabled = disabledPath !== undefined && (source !== 'entry point' || disabledPath)
  return {
    object,
    overlay: source === 'files' ? undefined : path,
    targetCluster: () => clusters.targetCluster(object, enabled, releaseOptions),
    shared: clusters.shared,
    withCharts: () => clusters.withCharts(releaseOptions),
    installed: ({ skipsCharts }) => clusters.installed({ enabled, skipsCharts, releaseOptions }),
  }
}

/**
 * Removes duplicates across a chart's releases, so that each object is only checked in the first release that renders
 * it. A template that was rendered alone is checked for each new text.
 */
function keepFirstRelease(builds: readonly BuiltObject[]): BuiltObject[] {
  const ofWholeReleases = builds.filter(({ release }) => !release?.isAlone)
  const byName = Map.groupBy(ofWholeReleases, ({ object }) => JSON.stringify([object.kind, readObjectName(object)]))
  const firstBuilds = [...byName.values()].flatMap(same => same.filter(({ release }) => release === same[0]?.release))
  const texts = new Set(firstBuilds.map(({ object }) => object.document.text))
  const ofTemplates = builds.filter(({ release, object }) => release?.isAlone && !texts.has(object.document.text))
  return [...firstBuilds, ...distinctBy(ofTemplates, ({ object }) => `${object.path} ${object.document.text}`)]
}
