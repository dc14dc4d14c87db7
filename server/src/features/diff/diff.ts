/** What a change opens and closes: each analyzer compares two versions of each cluster. */
import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../analyzers/diff.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { Diff, DiffEntry, DiffLocation, DiffOptions } from '../../api/diff.ts'
import { memoize } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { EMPTY_CLUSTER } from '../../cluster/cluster.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import {
  type Cause,
  createObjectChanges,
  forVersions,
  objectTitle,
  VERSIONS,
  type Versions,
} from '../../objects/changes.ts'
import { type KubernetesObject, type Locate, sourceOf } from '../../objects/object.ts'
import { rangeFinder } from '../../objects/ranges.ts'
import { inNamespace } from '../../workspace/cluster.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { versionsOf } from '../../workspace/options.ts'
import { sourcesOf } from '../../workspace/scenarios/alternatives.ts'
import { type Selection, select, snapshotFor } from '../../workspace/scenarios/selections.ts'
import { latestObjects, storedIn } from '../../workspace/scenarios/stored.ts'
import { isChart } from '../../workspace/scenarios/switches.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { changedGaps, notDeployed } from './changed-gaps.ts'
import { clusterPairs } from './cluster-pairs.ts'
import { type StandalonePair, standalonePairs } from './standalone-pairs.ts'

export interface DiffSettings extends DiffOptions {
  locate?: Versions<Locate>
}

/** It is fastest if `before` is made from `after`, or the other way around, because they then share all that is unchanged. */
export function* diffSnapshots(given: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const snapshots = forVersions(version => snapshotFor(given[version], settings))
  const pairs = (yield* clusterPairs(snapshots, settings)).filter(pair => !isSame(pair))
  return joinDiffs([
    yield* diffClusters(snapshots, pairs, settings),
    ...(yield* mapTask(standalonePairs(snapshots, pairs, settings), pair => diffStandalone(pair, settings))),
    { notes: settings.deployment === undefined ? yield* notDeployed(snapshots) : [] },
  ])
}

/** The deployments of one cluster in both versions. */
export interface ClusterPair extends Versions<readonly Deployment[]>, Partial<Pick<Compared, 'except'>> {
  /** The optional parts that are switched on. */
  parts?: readonly string[]
  /** The one that objects without a namespace are applied to. */
  namespace?: string
}

export function* diffClusters(
  snapshots: Versions<Snapshot>,
  pairs: readonly ClusterPair[],
  settings: DiffSettings,
): Task<Diff> {
  const changed = pairs.filter(pair => !isSame(pair))
  return joinDiffs(yield* mapTask(changed, pair => diffCluster(snapshots, pair, settings)))
}

export function joinDiffs(diffs: readonly Partial<Diff>[]): Diff {
  const joined = <List extends keyof Diff>(list: List) =>
    distinct<Diff[List][number]>(diffs.flatMap<Diff[List][number]>(one => one[list] ?? []))
  return {
    permissions: dangerFirst(joined('permissions')),
    connections: dangerFirst(joined('connections')),
    audit: joined('audit'),
    drivers: joined('drivers'),
    notCompared: joined('notCompared'),
    assumptions: joined('assumptions'),
    notes: joined('notes'),
  }
}

const isSame = ({ before, after }: Versions<readonly Deployment[]>): boolean =>
  before.length === after.length && before.every(one => after.includes(one))

/** Clusters have deployments in common. */
const distinct = <T>(all: readonly T[]): T[] => [...new Map(all.map(one => [JSON.stringify(one), one])).values()]

const dangerFirst = <T extends DiffEntry>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => Number(b.danger !== undefined) - Number(a.danger !== undefined))

function* diffCluster(snapshots: Versions<Snapshot>, pair: ClusterPair, settings: DiffSettings): Task<Partial<Diff>> {
  const selections = forVersions(version => select(snapshots[version], pair[version], pair.parts ?? []))
  const { deployment } = settings
  const given =
    pair.namespace ?? settings.namespace ?? (typeof deployment === 'object' ? deployment.namespace : undefined)
  const namespace = given ?? [...pair.after, ...pair.before].find(isChart)?.namespace ?? FILES_NAMESPACE
  const objects = forVersions(version =>
    Array.from(selections[version].sources.keys(), one => inNamespace(one, namespace)),
  )
  const changes = createObjectChanges(objects)
  const compared = yield* mapTask(analyzers, analyzer =>
    compare(analyzer, selections, { ...settings, namespace }, { changes, except: pair.except ?? [] }),
  )
  const drafts: DiffDraft[] = compared.map(({ draft }) => draft)
  const { toEntry, deploymentOf, locationOf, assumptions } = createPlacer(snapshots, selections, settings)
  const gaps = changedGaps(snapshots, pair, changes)
  return {
    permissions: drafts.flatMap(one => one.permissions ?? []).map(toEntry),
    connections: drafts.flatMap(one => one.connections ?? []).map(toEntry),
    drivers: drafts.flatMap(one => one.drivers ?? []).map(toEntry),
    notCompared: [
      ...drafts
        .flatMap(one => one.notCompared ?? [])
        .map(one => ({ ...one, deployment: deploymentOf(one.cause.object) })),
      ...gaps,
    ].map(({ deployment, reason, cause }) => ({ deployment, reason, ...(cause && { location: locationOf(cause) }) })),
    assumptions: assumptions(),
    notes: compared
      .flatMap(({ rejected }) => rejected.filter(one => changes.isChanged('after', inNamespace(one, namespace))))
      .map(one => `kube-apiserver rejects ${objectTitle(one)}, so it counts as missing. "whichrule check" shows why.`)
      .concat(drafts.flatMap(one => one.notes ?? [])),
  }
}

function* compare(
  analyzer: Analyzer,
  selections: Versions<Selection>,
  settings: DiffSettings & { namespace: string },
  common: Pick<Compared, 'changes' | 'except'>,
) {
  if (!analyzer.diff || !analyzer.applyDefaults) return { draft: {}, rejected: [] }
  const { kubernetesVersion, featureGates: gates = {}, bucketPermission, namespace } = settings
  const server = { version: versionsOf(kubernetesVersion).to, gates, bucketPermission }
  const stored = forVersions(version => storedIn(selections[version].cluster(), analyzer, server))
  const versions = forVersions(version => {
    const cluster = stored[version].accepted.appliedTo(namespace)
    return { objects: cluster.memo(latestObjects), context: { ...server, cluster: cluster.manifests } }
  })
  return { draft: yield* analyzer.diff({ ...versions, ...common }), rejected: stored.after.rejected }
}

export function* diffStandalone(
  { analyzer, deployment, ...pair }: StandalonePair,
  settings: DiffSettings,
  except: Compared['except'] = [],
): Task<Partial<Diff>> {
  const objects = forVersions(version => (pair[version] ? [pair[version]] : []))
  const versions = forVersions(version => ({
    objects: objects[version],
    context: { version: versionsOf(settings.kubernetesVersion, pair[version]).to, gates: {}, cluster: EMPTY_CLUSTER },
  }))
  const changes = createObjectChanges(objects, () => '')
  const { audit = [], notCompared = [] } = analyzer.diff ? yield* analyzer.diff({ ...versions, changes, except }) : {}
  const { toEntry, locationOf } = createLocator(() => deployment, settings)
  return {
    audit: audit.map(toEntry),
    notCompared: notCompared.map(({ reason, cause }) => ({ deployment, reason, location: locationOf(cause) })),
  }
}

/** Gives drafts their deployments and ranges. */
function createPlacer(snapshots: Versions<Snapshot>, selections: Versions<Selection>, settings: DiffSettings) {
  const paths = new Set<string>()
  const deploymentOf = memoize((object: KubernetesObject) => {
    const [path = selections.after.deployments[0]?.path ?? ''] = VERSIONS.toReversed().flatMap(version =>
      sourcesOf([object], selections[version]),
    )
    paths.add(path)
    return snapshots.after.nameOf(path)
  })
  const assumptions = () => selections.after.deployments.flatMap(one => (paths.has(one.path) ? one.assumptions : []))
  return { ...createLocator(deploymentOf, settings), deploymentOf, assumptions }
}

function createLocator(deploymentOf: (object: KubernetesObject) => string, { locate }: DiffSettings) {
  const locationOf = memoize((cause: Cause): DiffLocation => {
    const { object, at } = sourceOf(cause.object, cause.at)
    const isRemoved = cause.version === 'before'
    const range = rangeFinder(locate?.[cause.version](object) ?? object)(at)
    return { uri: object.uri, range, object: objectTitle(cause.object), ...(isRemoved && { isRemoved }) }
  })
  const toEntry = <Entry>({ causes: [cause, ...others], owner, ...entry }: EntryDraft<Entry>) => ({
    ...entry,
    deployment: deploymentOf(owner ?? cause.object),
    location: locationOf(cause),
    relatedLocations: others.map(locationOf),
  })
  return { toEntry, locationOf }
}
