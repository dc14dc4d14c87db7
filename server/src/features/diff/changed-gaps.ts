/** Changes that are not evaluated. Without them, a diff could say "No change" for a new version of a remote chart. */

import { formatShortList, identity } from '../../analyzers/quoting.ts'
import type { DiffEntry, NotCompared } from '../../api/diff.ts'
import type { Task } from '../../base/task.ts'
import type { Gap } from '../../cluster/gap.ts'
import {
  type Cause,
  forVersions,
  type ObjectChanges,
  otherVersion,
  VERSIONS,
  type Version,
  type Versions,
} from '../../objects/changes.ts'
import type { Deployment } from '../../workspace/deployment.ts'
import { isEntryPoint, isSwitchedOn } from '../../workspace/deployment.ts'
import { isKustomization, pathOf } from '../../workspace/kustomize/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { allGapsOf } from '../query/deployments.ts'
import { isUnchanged } from './cluster-pairs.ts'

interface ChangedGap {
  deployment: string
  reason: string
  cause: Cause | undefined
  /** The version that cannot be built completely, while the other one can. */
  failsIn?: Version | undefined
  isError?: boolean
}

/** The gaps that only one version has, or whose source has changed. */
export function changedGaps(
  snapshots: Versions<Snapshot>,
  pair: Versions<readonly Deployment[]>,
  changes: ObjectChanges,
): ChangedGap[] {
  const all = forVersions(version =>
    pair[version].flatMap(one => allGapsOf(one, snapshots[version]).map(gap => ({ gap, one }))),
  )
  const keyOf = ({ reason, template }: Gap) => `${reason} ${template}`
  const keys = forVersions(version => new Set(all[version].map(({ gap }) => keyOf(gap))))
  const seen = new Set<unknown>()
  return VERSIONS.toReversed().flatMap(version =>
    all[version].flatMap(({ gap, one }) => {
      const { reason, object, sources = [] } = gap
      // A kustomization is not among the objects of the cluster.
      const isPaired = object !== undefined && changes.counterpart(version, object) !== undefined
      const paths = [...sources, ...(object && !isPaired ? [pathOf(object.uri)] : [])]
      const isSame =
        !(isPaired && changes.isChanged(version, object)) && paths.every(path => isUnchanged(path, snapshots))
      if (isSame && keys[otherVersion(version)].has(keyOf(gap))) return []
      // The old and the new version of a remote source are one change.
      if (version === 'before' && (seen.has(reason) || (object && seen.has(object.uri)))) return []
      seen.add(reason).add(object?.uri)
      const cause = object && changes.causes([{ version, object, path: [...object.path, 'spec'] }])[0]
      const isFailure = gap.isError || (gap.template ?? gap.dependency ?? gap.missing) !== undefined
      const failsIn =
        isFailure && !all[otherVersion(version)].some(other => other.gap.reason === reason) ? version : undefined
      return {
        deployment: snapshots.after.nameOf(one.path),
        reason,
        cause,
        failsIn,
        isError: failsIn === 'after' && gap.dependency === undefined,
      }
    }),
  )
}

/** If there are entry points, changed policies that they do not reach. */
export function* notDeployed(snapshots: Versions<Snapshot>): Task<string[]> {
  const { after } = snapshots
  const deployed = (yield* after.deployments()).built.filter(isSwitchedOn).filter(isEntryPoint)
  if (deployed.length === 0) return []
  const paths = [...after.files.values()]
    .filter(({ path }) => !deployed.some(({ files }) => files.has(path)) && !isUnchanged(path, snapshots))
    .filter(file => file.objects().some(object => after.reader.policyOf(object)?.analyzer.applyDefaults))
    .map(({ path }) => after.nameOf(path))
  return paths.length > 0 ? [`Changed, but not reached by Flux or Argo CD: ${formatShortList(paths, identity)}.`] : []
}

/** An object that only one version has may be in the part of the other one that cannot be built. */
export function withFailures<Entry extends DiffEntry>(
  entry: Entry,
  cause: Cause,
  gaps: readonly ChangedGap[],
  changes: ObjectChanges,
): Entry {
  const hiding = gaps.filter(
    ({ deployment, failsIn }) => deployment === entry.deployment && failsIn === otherVersion(cause.version),
  )
  if (hiding.length === 0 || changes.counterpart(cause.version, cause.object)) return entry
  return { ...entry, dependsOn: [...new Set([...hiding.map(({ reason }) => reason), ...(entry.dependsOn ?? [])])] }
}

/** The changed manifests that are now invalid YAML. An invalid template or kustomization is a gap. */
export const invalidFiles = (snapshots: Versions<Snapshot>): NotCompared[] =>
  [...snapshots.after.files.values()].flatMap(file => {
    const { uri, path } = file
    if (isUnchanged(path, snapshots) || snapshots.after.project().charts.isOfChart(path) || isKustomization(path))
      return []
    const isManifest = [file, snapshots.before.files.get(uri)].some(one => one && one.objects().length > 0)
    const isInvalid =
      isManifest && file.stream().documents.some(({ document }) => !document.template && document.problems.length > 0)
    const name = snapshots.after.nameOf(path)
    return isInvalid ? { deployment: name, reason: `${name}, which is invalid YAML`, isError: true } : []
  })
