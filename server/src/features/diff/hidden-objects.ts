import { type Cause, type ObjectChanges, otherVersion } from '../../objects/changes.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'

import type { ChangedGap } from './changed-gaps.ts'

/**
 * Checks whether a diff entry only exists because just one version of a remote chart is in the download cache. Every
 * object of the chart would look added or removed, so the gap is reported instead.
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
    ({ hidesObjectsIn, needsDownload, isSourceInBothVersions }) =>
      needsDownload && isSourceInBothVersions && hidesObjectsIn === otherVersion(version),
  )
}

/**
 * Finds the gaps because of which an object may only seem added or removed. For example, a Role seems removed if its
 * template no longer renders. A cluster-scoped object (namespace '') can come from a source for any namespace.
 */
export function findHidingGaps(
  { version, object }: Pick<Cause, 'version' | 'object'>,
  gaps: readonly ChangedGap[],
  changes: ObjectChanges,
): ChangedGap[] {
  if (gaps.length === 0 || changes.counterpart(version, object)) return []
  const objectNamespace = readObjectName(object).namespace
  return gaps.filter(
    ({ hidesObjectsIn, kinds, templates, namespace = objectNamespace }) =>
      (kinds?.includes(object.kind ?? '') ?? true) &&
      (templates?.includes(object.rendered?.template ?? '') ?? true) &&
      hidesObjectsIn === otherVersion(version) &&
      ['', namespace].includes(objectNamespace),
  )
}
