/** Changes that are not evaluated. Without them, a diff could say "No change" for a new version of a remote chart. */

import { formatShortList, unquoted } from '../../analyzers/quoting.ts'
import type { DiffEntry } from '../../api/diff.ts'
import type { Task } from '../../base/task.ts'
import type { Gap, GapInput } from '../../cluster/gap.ts'
import { canBeDownloaded, destinationOf, failedTemplateOf, isBuildError, remoteSourceOf } from '../../cluster/gap.ts'
import {
  type Cause,
  mapVersions,
  type ObjectChanges,
  otherVersion,
  type Version,
  type Versions,
} from '../../objects/changes.ts'
import { findChangedInputKeys, VERSION } from '../../workspace/gap-inputs.ts'
import { isKustomization, resolvePath } from '../../workspace/kustomize/kustomization.ts'
import { readObjectName } from '../../workspace/kustomize/resource.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import type { Target } from '../../workspace/target.ts'
import { isEnabled, isEntryPoint } from '../../workspace/target.ts'
import { listAllGaps } from '../query/targets.ts'
import { isReadByAnswers } from './account.ts'
import { isFileUnchanged } from './cluster-pairs.ts'

export interface ChangedGap {
  target: string
  reason: string
  cause: Cause | undefined
  /** The version that lacks objects because of it, while the other one may have them. */
  hidesIn?: Version | undefined
  /** The namespace of the objects that it hides, if it is known. */
  namespace?: string | undefined
  isError?: boolean
  needsDownload?: boolean
  dependency?: string
  passesDanger?: boolean
  /** The other version also has the HelmRelease, Application or kustomization that it comes from. */
  isOfKeptSource?: boolean
}

/** The gaps of a version that have the same id. An Application can have several remote charts. */
interface SameGaps {
  first: Gap
  inputs: GapInput[] | undefined
  /** The texts of the templates that cannot be rendered. */
  templates: (string | undefined)[]
  target: Target
}

/** The gaps that only one version has, or whose source has changed. */
export function findChangedGaps(
  snapshots: Versions<Snapshot>,
  pair: Versions<readonly Target[]>,
  changes: ObjectChanges,
): ChangedGap[] {
  const comparison = { snapshots, changes }
  const gaps = mapVersions(version => groupGapsById(pair[version], snapshots[version]))
  return [...new Set([...gaps.after.keys(), ...gaps.before.keys()])].flatMap(key => {
    const [before, after] = [gaps.before.get(key), gaps.after.get(key)]
    if (before && after) return compareGaps(before, after, comparison)
    if (after) return describeOneSidedGap('after', after, comparison)
    return before ? describeOneSidedGap('before', before, comparison) : []
  })
}

interface Comparison {
  snapshots: Versions<Snapshot>
  changes: ObjectChanges
}

/**
 * Describes a gap that a change touches, so that the diff can say what it did not compare, and whether a download would
 * help.
 */
function describeGap(
  version: Version,
  { first: gap, target }: SameGaps,
  details: string,
  { snapshots, changes }: Comparison,
): ChangedGap {
  const lacksRemoteDependency = target.gaps.some(gap => gap.cause.type === 'dependency' && canBeDownloaded(gap))
  return {
    target: snapshots.after.nameOf(target.path),
    reason: gap.reason + details,
    ...(gap.cause.type === 'dependency' && { dependency: gap.cause.name }),
    cause: gap.object && changes.causes([{ version, object: gap.object, path: [...gap.object.path, 'spec'] }])[0],
    needsDownload: canBeDownloaded(gap) || (failedTemplateOf(gap) !== undefined && lacksRemoteDependency),
  }
}

/** A gap that only one version has. It is an error if the change breaks a build. */
function describeOneSidedGap(version: Version, same: SameGaps, comparison: Comparison): ChangedGap {
  const { cause, object } = same.first
  const [template, remote] = [failedTemplateOf(same.first), remoteSourceOf(same.first)]
  // A template can fail only because a dependency is missing, which is not the fault of the change.
  const lacksDependency = template !== undefined && same.target.gaps.some(gap => gap.cause.type === 'dependency')
  const isFailure = isBuildError(same.first) || cause.type === 'missing'
  const hidesObjects = isFailure || cause.type === 'dependency' || remote !== undefined
  const details = remote?.type === 'chart' ? `: version ${formatVersions(same.inputs ?? [])}` : ''
  return {
    ...describeGap(version, same, details, comparison),
    ...(hidesObjects && { hidesIn: version, namespace: isFailure ? undefined : destinationOf(same.first) }),
    isOfKeptSource:
      !object || isKustomization(object.uri) || comparison.changes.counterpart(version, object) !== undefined,
    isError: isFailure && !lacksDependency && version === 'after',
    passesDanger: version === 'before',
  }
}

/**
 * Describes how a gap has changed. A gap that both versions have is compared by its inputs, or else by the text of its
 * source.
 */
function compareGaps(before: SameGaps, after: SameGaps, comparison: Comparison): ChangedGap[] {
  const { snapshots, changes } = comparison
  if (!before.inputs || !after.inputs) {
    const isChanged =
      before.templates.join() !== after.templates.join() ||
      hasChangedSource('after', after.first, snapshots, changes) ||
      hasChangedSource('before', before.first, snapshots, changes)
    return isChanged ? [describeGap('after', after, '', comparison)] : []
  }
  const details = describeInputs(before.inputs, after.inputs)
  if (details === undefined) return []
  // An object that is gone from the files can have moved into the values.
  return [
    {
      ...describeGap('after', after, `: ${details}`, comparison),
      hidesIn: 'after',
      namespace: destinationOf(after.first),
    },
  ]
}

/**
 * Groups the gaps of one version by their ids. Their inputs then show whether they
 * changed.
 */
function groupGapsById(targets: readonly Target[], snapshot: Snapshot): Map<string, SameGaps> {
  const gaps = targets.flatMap(target =>
    [...new Set([...target.gaps, ...listAllGaps(target, snapshot, object => isReadByAnswers(object, snapshot))])].map(
      gap => ({ gap, target }),
    ),
  )
  const byId = new Map<string, SameGaps>()
  for (const { gap, target } of gaps) {
    const same = byId.get(gap.id) ?? { first: gap, inputs: gap.inputs && [], templates: [], target }
    same.inputs?.push(...(gap.inputs ?? []))
    same.templates.push(failedTemplateOf(gap))
    byId.set(gap.id, same)
  }
  return byId
}

function hasChangedSource(
  version: Version,
  { object, cause }: Gap,
  snapshots: Versions<Snapshot>,
  changes: ObjectChanges,
): boolean {
  // A kustomization is not among the objects of the cluster.
  const isPaired = object !== undefined && changes.counterpart(version, object) !== undefined
  const sources = cause.type === 'unsupported' ? (cause.paths ?? []) : []
  const paths = [...sources, ...(object && !isPaired ? [resolvePath(object.uri)] : [])]
  return (isPaired && changes.isChanged(version, object)) || paths.some(path => !isFileUnchanged(path, snapshots))
}

/** "version 1.0.0 → 2.0.0; rbac.create and replicas changed"; undefined if they are the same. */
function describeInputs(before: readonly GapInput[], after: readonly GapInput[]): string | undefined {
  const keys = findChangedInputKeys(before, after)
  if (keys.length === 0) return undefined
  const [old, current] = [formatVersions(before), formatVersions(after)]
  const hasNewVersion = old !== current
  const others = keys.filter(key => key !== VERSION || !hasNewVersion).map(key => key || 'values')
  return [
    ...(hasNewVersion ? [`version ${old} → ${current}`] : []),
    ...(others.length > 0 ? [`${formatShortList(others, unquoted)} changed`] : []),
  ].join('; ')
}

function formatVersions(inputs: readonly GapInput[]): string {
  const versions = inputs.flatMap(input => (input.name === VERSION && 'text' in input ? input.text : []))
  return [...new Set(versions)].map(version => version.replace(/^(sha256:.{12}).*/, '$1') || 'newest').join(' and ')
}

/** A note on changed policies that no entry point of Flux or Argo CD reaches, if the repository has any. */
export function* describeUndeployedChanges(snapshots: Versions<Snapshot>): Task<string[]> {
  const { after } = snapshots
  const deployed = (yield* after.targets()).built.filter(isEnabled).filter(isEntryPoint)
  if (deployed.length === 0) return []
  const paths = [...after.files.values()]
    .filter(({ path }) => !deployed.some(({ files }) => files.has(path)) && !isFileUnchanged(path, snapshots))
    .filter(file => file.objects().some(object => after.reader.policyOf(object)?.analyzer.storage))
    .map(({ path }) => after.nameOf(path))
  return paths.length > 0 ? [`Changed, but not reached by Flux or Argo CD: ${formatShortList(paths, unquoted)}.`] : []
}

/**
 * Whether an entry only shows that one version of a chart is in the cache, and the other one is not. The gap says so in one
 * line, while each object of the chart would look added or removed.
 */
export function isOfHalfDownloadedChart(
  { version, object }: Cause,
  gaps: readonly ChangedGap[],
  changes: ObjectChanges,
  snapshot: Snapshot,
): boolean {
  if (!snapshot.project().fileAt(resolvePath(object.uri))?.download || changes.counterpart(version, object))
    return false
  return gaps.some(
    ({ hidesIn, needsDownload, isOfKeptSource }) =>
      needsDownload && isOfKeptSource && hidesIn === otherVersion(version),
  )
}

/**
 * Marks an entry as uncertain if a build fails. An object that only one version has may be in the part of the other one
 * that cannot be built.
 */
export function withBuildFailures<Entry extends DiffEntry>(
  entry: Entry,
  cause: Cause,
  gaps: readonly ChangedGap[],
  changes: ObjectChanges,
): Entry {
  const place = readObjectName(cause.object).namespace
  const hiding = gaps.filter(
    ({ target, hidesIn, namespace = place }) =>
      target === entry.target && hidesIn === otherVersion(cause.version) && ['', namespace].includes(place),
  )
  if (hiding.length === 0 || changes.counterpart(cause.version, cause.object)) return entry
  return { ...entry, dependsOn: [...new Set([...hiding.map(({ reason }) => reason), ...(entry.dependsOn ?? [])])] }
}
