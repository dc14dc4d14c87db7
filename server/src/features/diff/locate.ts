/** Finds the file, the line and the chart or overlay that caused each entry of a diff. */

import type { EntryDraft } from '../../analyzers/contract/diff.ts'
import type { DiffLocation } from '../../api/diff.ts'
import { isKustomization } from '../../base/file-names.ts'
import { memoize } from '../../base/memoize.ts'
import { describeAssumedEmpty } from '../../cluster/gap.ts'
import { FILES_NAMESPACE } from '../../objects/applied-to.ts'
import { type Cause, formatKindAndName, type ObjectChanges, VERSIONS, type Versions } from '../../objects/changes.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { createRangeFinder } from '../../objects/ranges.ts'
import { findOriginObjects, findSourcePaths } from '../../workspace/answers/origins.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { JoinedTargets } from '../../workspace/target-selection/joined-targets.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { collectAssumptions } from '../../workspace/targets/target.ts'
import { displayText } from '../../yaml/placeholder.ts'
import { isFileUnchanged } from './inputs/changed-files.ts'
import type { DiffSettings } from './settings.ts'

/**
 * Creates functions that give a diff entry its source range and the name of its chart, overlay or folder. Call
 * `assumptions` last: it only covers the objects that `targetOf` has seen.
 */
export function createClusterLocator(
  snapshots: Versions<Snapshot>,
  clusters: Versions<JoinedTargets>,
  changes: ObjectChanges,
  settings: DiffSettings,
) {
  const seenTargetPaths = new Set<string>()
  const seenObjects = new Set<KubernetesObject>()
  const targetOf = memoize((object: KubernetesObject) => {
    for (const origin of findOriginObjects([object], clusters.after)) seenObjects.add(origin)
    const [path = clusters.after.targets[0]?.path ?? ''] = VERSIONS.toReversed().flatMap(version =>
      findSourcePaths([object], clusters[version]),
    )
    seenTargetPaths.add(path)
    return snapshots.after.nameOf(path)
  })
  const assumptions = () =>
    clusters.after.targets.flatMap(target =>
      seenTargetPaths.has(target.path)
        ? [...collectAssumptions(target, object => seenObjects.has(object)), ...describeAssumedEmpty(target.gaps)]
        : [],
    )
  return {
    ...createLocator(targetOf, settings, cause => findReleaseChange(cause, changes, snapshots)),
    targetOf,
    assumptions,
  }
}

/** Finds the change in the HelmRelease, Application or kustomization that installs the chart of a changed object. */
function findReleaseChange(
  { version, object }: Cause,
  changes: ObjectChanges,
  snapshots: Versions<Snapshot>,
): Cause | undefined {
  const values = installedChartOf(object)?.inlineValues
  if (!values) return undefined
  const suspect = { version, ...values }
  // The templates of a downloaded chart are in no file of the repository, so its release is always named.
  const isDownloaded = snapshots[version].project().fileAt(resolvePath(object.uri))?.download !== undefined
  const hasChanged = isKustomization(values.object.uri)
    ? !isFileUnchanged(resolvePath(values.object.uri), snapshots)
    : changes.differs(suspect)
  return isDownloaded || hasChanged ? changes.causes([suspect])[0] : undefined
}

/**
 * Creates functions that map the causes of a change to source locations. A removed object is located in the old version
 * of its file.
 */
export function createLocator(
  targetOf: (object: KubernetesObject) => string,
  { locate }: DiffSettings,
  findRelease?: (cause: Cause) => Cause | undefined,
) {
  const locationOf = memoize((cause: Cause): DiffLocation => {
    const { object, at } = findWrittenPlace(cause.object, cause.at)
    const isRemoved = cause.version === 'before'
    const range = createRangeFinder(locate?.[cause.version](object) ?? object)(at)
    const { namespace, name } = readObjectName(cause.object)
    return {
      uri: object.uri,
      range,
      object: formatKindAndName(cause.object),
      kind: cause.object.kind ?? '',
      namespace: namespace === FILES_NAMESPACE ? '' : displayText(namespace),
      name: displayText(name),
      ...(isRemoved && { isRemoved }),
    }
  })
  const locateWithRelease = memoize((cause: Cause): DiffLocation => {
    const location = locationOf(cause)
    const releaseCause = findRelease?.(cause)
    const release = releaseCause && locationOf(releaseCause)
    return release && release.uri !== location.uri ? { ...location, release } : location
  })
  const toEntry = <Entry>({ causes: [cause, ...others], owner, ...entry }: EntryDraft<Entry>) => ({
    ...entry,
    target: targetOf(owner ?? cause.object),
    location: locateWithRelease(cause),
    relatedLocations: others.map(locationOf),
  })
  return { toEntry, locationOf }
}
