/** What a change opens and closes: each analyzer compares two versions of each cluster. */

import type { Analyzer } from '../../analyzers/analyzer.ts'
import type { Compared, DiffDraft, EntryDraft } from '../../analyzers/diff.ts'
import { analyzers } from '../../analyzers/index.ts'
import type { ConnectionChange, Diff, DiffEntry, DiffLocation, DiffOptions, NotCompared } from '../../api/diff.ts'
import { distinctBy } from '../../base/distinct-by.ts'
import { memoize } from '../../base/memoize.ts'
import { mapTask, type Task } from '../../base/task.ts'
import { EMPTY_CLUSTER, EMPTY_PART } from '../../cluster/cluster.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import {
  type Cause,
  createObjectChanges,
  formatKindAndName,
  mapVersions,
  otherVersion,
  VERSIONS,
  type Versions,
} from '../../objects/changes.ts'
import { findWrittenPlace, type KubernetesObject, type Locate } from '../../objects/object.ts'
import { createRangeFinder } from '../../objects/ranges.ts'
import { findOriginObjects, findSourcePaths } from '../../workspace/answers/alternatives.ts'
import { isChart } from '../../workspace/charts/chart-deployment.ts'
import { admittedPolicies, validatePolicies } from '../../workspace/choice/admitted.ts'
import { type ChosenCluster, joinDeployments } from '../../workspace/choice/chosen-cluster.ts'
import { listPolicyKinds } from '../../workspace/choice/contents.ts'
import { getClusterPart, placeInNamespace, policyObjects } from '../../workspace/cluster.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { collectAssumptions } from '../../workspace/deployment.ts'
import { resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { resolveServerSettings, resolveVersionRange } from '../../workspace/options.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { snapshotForDeployment } from '../../workspace/snapshot.ts'
import { isSameFile } from '../../workspace/source-file.ts'
import { describeUnread, findUnaccountedFiles, type UnreadChange } from './account.ts'
import {
  type ChangedGap,
  describeUndeployedChanges,
  findChangedGaps,
  isOfHalfDownloadedChart,
  withBuildFailures,
} from './changed-gaps.ts'
import { findChangedAddresses, findChangedRemotes } from './changed-sources.ts'
import { type ClusterPair, pairClusters } from './cluster-pairs.ts'
import { type ChangedLine, findHiddenChanges } from './hidden-changes.ts'
import { findJoinedPairs } from './joined-pairs.ts'
import { withoutOtherNamespaces } from './namespace-scope.ts'
import { findChangedCopies } from './repeated-objects.ts'
import { pairStandalonePolicies, type StandalonePair } from './standalone-pairs.ts'
import { findUnusedDeployerFields, findUnusedKustomizationFields } from './unused-fields.ts'
import { pairUnchangedValuesFiles, pairValuesFiles } from './values-files.ts'

export type { UnreadChange } from './account.ts'

export interface DiffSettings extends DiffOptions {
  locate?: Versions<Locate>
  /** The changed files that can matter, and that the caller has not put into the snapshots. */
  unreadChanges?: readonly UnreadChange[]
}

/**
 * What a change opens and closes. It is fastest if `before` is made from `after`, or the other way around, because they
 * then share all that is unchanged.
 */
export function* diffSnapshots(given: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const snapshots = mapVersions(version => snapshotForDeployment(given[version], settings))
  const notCompared = (settings.unreadChanges ?? []).map(describeUnread)
  if (!hasChanges(snapshots)) return joinDiffs([{ notCompared }])
  const concerned = settings.deployment === undefined ? yield* withoutOtherNamespaces(snapshots, settings) : snapshots
  return joinDiffs([yield* diffEverything(concerned, settings), { notCompared }])
}

/** Compares each cluster of these files that has a changed deployment. */
export function* diffEverything(snapshots: Versions<Snapshot>, settings: DiffSettings): Task<Diff> {
  const { nameOf } = snapshots.after
  const isSelection = settings.deployment !== undefined
  const allPairs = yield* pairClusters(snapshots, settings)
  const changed = allPairs.filter(pair => !isUnchangedPair(pair))
  const pairs = [...changed, ...(isSelection ? [] : yield* pairValuesFiles(snapshots, allPairs, settings))]
  const compared = mapVersions(version => [...new Set([...allPairs, ...pairs].flatMap(pair => pair[version]))])
  const ofClusters = joinDiffs(yield* mapTask(pairs, pair => diffWithHidden(snapshots, pair, settings)))
  const ofFiles = [
    ...findChangedRemotes(snapshots, ofClusters.notCompared),
    ...findUnusedKustomizationFields(snapshots),
  ]
  const isSelected = ({ deployment }: NotCompared) =>
    !isSelection ||
    compared.after.some(({ files }) => [...files].some(path => nameOf(resolvePath(path, '..')) === deployment))
  return joinDiffs([
    ofClusters,
    isSelection ? {} : yield* diffWithValuesFiles(snapshots, changed, ofClusters, settings),
    ...(yield* mapTask(pairStandalonePolicies(snapshots, pairs, settings), pair => diffStandalone(pair, settings))),
    { notCompared: [...ofFiles.filter(isSelected), ...findUnaccountedFiles(snapshots, compared, settings)] },
    { notes: isSelection ? [] : yield* describeUndeployedChanges(snapshots) },
  ])
}

/** What the changed charts do with their unchanged values files, as far as the `known` diff does not have it. */
function* diffWithValuesFiles(
  snapshots: Versions<Snapshot>,
  changed: readonly ClusterPair[],
  known: Diff,
  settings: DiffSettings,
): Task<Partial<Diff>> {
  const added: Partial<Diff>[] = []
  for (const pair of yield* pairUnchangedValuesFiles(snapshots, changed, settings)) {
    const diff = joinDiffs([yield* diffCluster(snapshots, pair, settings)])
    added.push(keepNewEntries(diff, joinDiffs([known, ...added]), []))
  }
  return joinDiffs(added)
}

export function hasChanges({ before, after }: Versions<Snapshot>): boolean {
  if (JSON.stringify(before.settings.deployments) !== JSON.stringify(after.settings.deployments)) return true
  return (
    before.files.size !== after.files.size ||
    [...after.files].some(([uri, file]) => !isSameFile(file, before.files.get(uri)))
  )
}

export function* diffClusters(
  snapshots: Versions<Snapshot>,
  pairs: readonly ClusterPair[],
  settings: DiffSettings,
): Task<Diff> {
  const changed = pairs.filter(pair => !isUnchangedPair(pair))
  return joinDiffs(yield* mapTask(changed, pair => diffCluster(snapshots, pair, settings)))
}

/** Combines the diffs of several clusters. Identical entries are listed once, and dangerous ones come first. */
export function joinDiffs(diffs: readonly Partial<Diff>[]): Diff {
  const joined = <List extends keyof Diff>(list: List) =>
    removeDuplicates<Diff[List][number]>(diffs.flatMap<Diff[List][number]>(diff => diff[list] ?? []))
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

const isUnchangedPair = ({ before, after }: Versions<readonly Deployment[]>): boolean =>
  before.length === after.length && before.every(deployment => after.includes(deployment))

/** Clusters have deployments in common. */
const removeDuplicates = <T>(entries: readonly T[]): T[] => [
  ...new Map(entries.map(entry => [JSON.stringify(entry), entry])).values(),
]

const dangerFirst = <T extends DiffEntry>(entries: readonly T[]): T[] =>
  entries.toSorted((a, b) => Number(b.danger !== undefined) - Number(a.danger !== undefined))

/** With the number of policies that kube-apiserver rejects after the change. */
type ClusterDiff = Partial<Diff> & { rejectedCount: number }

/**
 * Compares one cluster before and after, with each analyzer whose objects changed. Changes inside gaps are listed as
 * not compared, and a changed object that kube-apiserver rejects gets a note.
 */
function* diffCluster(snapshots: Versions<Snapshot>, pair: ClusterPair, settings: DiffSettings): Task<ClusterDiff> {
  const candidates = mapVersions(version => joinDeployments(snapshots[version], pair[version], pair.parts ?? []))
  const { deployment } = settings
  const givenNamespace =
    pair.namespace ?? settings.namespace ?? (typeof deployment === 'object' ? deployment.namespace : undefined)
  const namespace = givenNamespace ?? [...pair.after, ...pair.before].find(isChart)?.namespace ?? FILES_NAMESPACE
  const objects = mapVersions(version =>
    Array.from(candidates[version].sources.keys(), object => placeInNamespace(object, namespace)),
  )
  const changes = createObjectChanges(objects)
  const compared = yield* mapTask(affectedAnalyzers(candidates, snapshots.after), analyzer =>
    compareWithAnalyzer(analyzer, candidates, { ...settings, namespace }, { changes, except: pair.except ?? [] }),
  )
  const drafts: DiffDraft[] = compared.map(({ draft }) => draft)
  const { toEntry, deploymentOf, locationOf, assumptions } = createPlacer(snapshots, candidates, settings)
  const gaps = findChangedGaps(snapshots, pair, changes)
  const ofAnalyzers = drafts
    .flatMap(draft => draft.notCompared ?? [])
    .map(omission => ({ ...omission, deployment: deploymentOf(omission.cause.object) }))
  const unevaluated = [
    ...findChangedAddresses(objects, changes, pair.after, snapshots.after),
    ...findUnusedDeployerFields(objects.after, changes),
    ...findChangedCopies(pair, snapshots.after),
  ].map(({ object, reason }) => ({
    deployment: deploymentOf(object),
    reason,
    cause: changes.causes([{ version: 'after', object, path: object.path }])[0],
  }))
  const place = <Entry>(entries: readonly EntryDraft<Entry>[]) =>
    entries
      .filter(({ causes }) => !isOfHalfDownloadedChart(causes[0], gaps, changes, snapshots[causes[0].version]))
      .map(draft => withBuildFailures(toEntry(draft), draft.causes[0], gaps, changes))
  return {
    permissions: place(drafts.flatMap(draft => draft.permissions ?? [])),
    connections: place(drafts.flatMap(draft => draft.connections ?? [])),
    drivers: place(drafts.flatMap(draft => draft.drivers ?? [])),
    notCompared: [...ofAnalyzers, ...gaps, ...unevaluated].map(gap => toNotCompared(gap, locationOf)),
    assumptions: assumptions(),
    rejectedCount: compared.flatMap(({ rejected }) => rejected).length,
    notes: compared
      .flatMap(({ rejected }) =>
        rejected.filter(object => changes.isChanged('after', placeInNamespace(object, namespace))),
      )
      .map(
        object =>
          `kube-apiserver rejects ${formatKindAndName(object)}, so it counts as missing. "whichrule check" shows why.`,
      )
      .concat(drafts.flatMap(draft => draft.notes ?? [])),
  }
}

const toNotCompared = (
  { deployment, reason, cause, isError, needsDownload }: ChangedGap,
  locate: (cause: Cause) => DiffLocation,
): NotCompared => ({
  deployment,
  reason,
  ...(cause && { location: locate(cause) }),
  ...(isError && { isError: true }),
  ...(needsDownload && { needsDownload: true }),
})

/**
 * The analyzers whose answers can have changed. A changed binding cannot change a connection, and comparing all
 * connections of a large cluster takes seconds.
 */
function affectedAnalyzers(clusters: Versions<ChosenCluster>, { reader }: Snapshot): readonly Analyzer[] {
  const gaps = mapVersions(version =>
    clusters[version].deployments.flatMap(deployment => deployment.gaps.map(({ reason }) => reason)).join(),
  )
  if (gaps.before !== gaps.after) return analyzers
  const objects = mapVersions(version => {
    const { sources, deployments } = clusters[version]
    return new Set([...sources.keys(), ...deployments.flatMap(({ embedded = [] }) => embedded)])
  })
  const changed = VERSIONS.flatMap(version =>
    [...objects[version]].filter(object => !objects[otherVersion(version)].has(object)),
  )
  const canAffect = (analyzer: Analyzer, object: KubernetesObject) => {
    const owner = reader.policyOf(object)?.analyzer
    if (owner === undefined) return object.kind !== 'ConfigMap' && getClusterPart(object) !== EMPTY_PART
    return owner === analyzer || listPolicyKinds(analyzer.id).includes(object.kind ?? '')
  }
  return analyzers.filter(analyzer => changed.some(object => canAffect(analyzer, object)))
}

/**
 * Runs one analyzer's diff on the policies that kube-apiserver accepts in each version. Also returns those that it now
 * rejects.
 */
function* compareWithAnalyzer(
  analyzer: Analyzer,
  candidates: Versions<ChosenCluster>,
  settings: DiffSettings & { namespace: string },
  common: Pick<Compared, 'changes' | 'except'>,
) {
  if (!analyzer.questions.diff || !analyzer.storage) return { draft: {}, rejected: [] }
  const { namespace } = settings
  const server = resolveServerSettings(settings)
  for (const version of VERSIONS) yield* validatePolicies(candidates[version].read(), analyzer, server)
  const stored = mapVersions(version => admittedPolicies(candidates[version].read(), analyzer, server))
  yield
  const versions = mapVersions(version => {
    const cluster = stored[version].accepted.appliedTo(namespace)
    return { objects: cluster.memo(policyObjects), context: { ...server, cluster: cluster.manifests } }
  })
  return { draft: yield* analyzer.questions.diff({ ...versions, ...common }), rejected: stored.after.rejected }
}

/**
 * Compares a cluster, together with what the change opens once the values or the files that hide it are switched on.
 */
function* diffWithHidden(snapshots: Versions<Snapshot>, pair: ClusterPair, settings: DiffSettings): Task<Diff> {
  const plain = yield* diffWithJoined(snapshots, pair, settings)
  const diffs: Partial<Diff>[] = [plain]
  const { switched, notCompared } = yield* findHiddenChanges(snapshots, pair)
  const broken: ChangedLine[] = []
  for (const switchedPair of switched) {
    const diff = yield* diffWithJoined(snapshots, switchedPair, settings)
    const { place } = switchedPair
    if (place && isBrokenByValues(diff, plain)) broken.push(place)
    else diffs.push(keepNewEntries(joinDiffs([diff]), joinDiffs(diffs), [switchedPair.condition]))
  }
  const firstOfEachFile = distinctBy(broken, ({ path }) => path)
  return joinDiffs([...diffs, { notCompared: [...notCompared, ...firstOfEachFile.map(asNotCompared)] }])
}

/**
 * Compares a cluster, and again with the other deployments that its changes concern. They may not be applied, so they
 * only add entries, and never hide one.
 */
function* diffWithJoined(snapshots: Versions<Snapshot>, pair: ClusterPair, settings: DiffSettings): Task<ClusterDiff> {
  const alone = yield* diffCluster(snapshots, pair, settings)
  let diff = joinDiffs([alone])
  for (const joinedPair of settings.deployment === undefined ? yield* findJoinedPairs(snapshots, pair, settings) : []) {
    const joined = joinDiffs([yield* diffCluster(snapshots, joinedPair, settings)])
    // A note such as "no binding in these files grants it" may no longer be true.
    const notes = diff.notes.filter(note => joined.notes.includes(note))
    diff = joinDiffs([{ ...diff, notes }, keepNewEntries(joined, diff, [])])
  }
  return { ...diff, rejectedCount: alone.rejectedCount }
}

/** A template that prints its values as they are needs real ones. The entries would only be about those that were made up. */
function isBrokenByValues(switched: ClusterDiff, plain: ClusterDiff): boolean {
  const errorsIn = ({ notCompared = [] }: ClusterDiff) => notCompared.filter(({ isError }) => isError).length
  return switched.rejectedCount > plain.rejectedCount || errorsIn(switched) > errorsIn(plain)
}

const asNotCompared = ({ deployment, path, line }: ChangedLine): NotCompared => ({
  deployment,
  reason: `${path}:${line}, whose effect depends on values that are not known`,
})

/** A new workload is listed once, and not again for each value that changes one of its ports. */
function serializeEffect(entry: DiffEntry | ConnectionChange): string {
  if ('workload' in entry && entry.workload)
    return JSON.stringify([entry.from.name, entry.workload.change, entry.danger])
  const { deployment, location, relatedLocations, dependsOn, ...effect } = entry
  return JSON.stringify(effect)
}

/** What a further comparison adds to a diff. Its entries depend on `conditions`. */
function keepNewEntries(diff: Diff, known: Diff, conditions: readonly string[]): Partial<Diff> {
  const knownReasons = new Set(known.notCompared.map(({ reason }) => reason))
  const notCompared = diff.notCompared.filter(({ reason }) => !knownReasons.has(reason))
  const knownEffects = new Set([...known.permissions, ...known.connections, ...known.drivers].map(serializeEffect))
  const added = <Entry extends DiffEntry>(entries: readonly Entry[]) =>
    entries
      .filter(entry => !knownEffects.has(serializeEffect(entry)))
      .map(entry =>
        conditions.length > 0 ? { ...entry, dependsOn: [...conditions, ...(entry.dependsOn ?? [])] } : entry,
      )
  return {
    permissions: added(diff.permissions),
    connections: added(diff.connections),
    drivers: added(diff.drivers),
    notCompared,
  }
}

/**
 * Compares two versions of a policy that is not applied to a cluster, such as an audit policy. Either can be missing.
 */
export function* diffStandalone(
  { analyzer, deployment, ...pair }: StandalonePair,
  settings: DiffSettings,
  except: Compared['except'] = [],
): Task<Partial<Diff>> {
  const objects = mapVersions(version => (pair[version] ? [pair[version]] : []))
  const versions = mapVersions(version => ({
    objects: objects[version],
    context: {
      version: resolveVersionRange(settings.kubernetesVersion, pair[version]).to,
      gates: {},
      cluster: EMPTY_CLUSTER,
    },
  }))
  const changes = createObjectChanges(objects, () => '')
  const { audit = [], notCompared = [] } = analyzer.questions.diff
    ? yield* analyzer.questions.diff({ ...versions, changes, except })
    : {}
  const { toEntry, locationOf } = createLocator(() => deployment, settings)
  return {
    audit: audit.map(toEntry),
    notCompared: notCompared.map(({ reason, cause }) => ({ deployment, reason, location: locationOf(cause) })),
  }
}

/** Gives drafts their deployments and ranges. */
function createPlacer(snapshots: Versions<Snapshot>, candidates: Versions<ChosenCluster>, settings: DiffSettings) {
  const paths = new Set<string>()
  const causes = new Set<KubernetesObject>()
  const deploymentOf = memoize((object: KubernetesObject) => {
    for (const origin of findOriginObjects([object], candidates.after)) causes.add(origin)
    const [path = candidates.after.deployments[0]?.path ?? ''] = VERSIONS.toReversed().flatMap(version =>
      findSourcePaths([object], candidates[version]),
    )
    paths.add(path)
    return snapshots.after.nameOf(path)
  })
  const assumptions = () =>
    candidates.after.deployments.flatMap(deployment =>
      paths.has(deployment.path) ? collectAssumptions(deployment, object => causes.has(object)) : [],
    )
  return { ...createLocator(deploymentOf, settings), deploymentOf, assumptions }
}

/** Turns the causes of a change into places in files. A removed object is located in the old version of its file. */
function createLocator(deploymentOf: (object: KubernetesObject) => string, { locate }: DiffSettings) {
  const locationOf = memoize((cause: Cause): DiffLocation => {
    const { object, at } = findWrittenPlace(cause.object, cause.at)
    const isRemoved = cause.version === 'before'
    const range = createRangeFinder(locate?.[cause.version](object) ?? object)(at)
    return { uri: object.uri, range, object: formatKindAndName(cause.object), ...(isRemoved && { isRemoved }) }
  })
  const toEntry = <Entry>({ causes: [cause, ...others], owner, ...entry }: EntryDraft<Entry>) => ({
    ...entry,
    deployment: deploymentOf(owner ?? cause.object),
    location: locationOf(cause),
    relatedLocations: others.map(locationOf),
  })
  return { toEntry, locationOf }
}
