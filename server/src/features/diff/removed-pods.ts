/** Recognizes pods that no file shows, and that probably do not exist after the change. Only their labels are known. */

import type { Compared, UnseenPods } from '../../analyzers/contract/diff.ts'
import { isManifestFileName } from '../../base/file-names.ts'
import { once } from '../../base/memoize.ts'
import { destinationOf, type Gap, remoteSourceOf } from '../../cluster/gap.ts'
import { NETWORK_POLICY_KINDS } from '../../cluster/network-policy-kinds.ts'
import { groupOfApiVersion, isWorkload } from '../../cluster/pod-places.ts'
import { RELEASE_KEYS } from '../../kubernetes/names.ts'
import { isBuiltInGroup } from '../../kubernetes/resources.ts'
import { mapVersions, type ObjectChanges, type Versions } from '../../objects/changes.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { installedChartOf } from '../../workspace/charts/install.ts'
import { deployerKindOf } from '../../workspace/files/deployers.ts'
import { wholeFile } from '../../workspace/files/source-file.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../workspace/targets/resource.ts'
import { listChangedManifests } from './changed-files.ts'
import type { Comparison } from './comparison.ts'
import { findPathInOtherVersion } from './moved-charts.ts'

/** Something that can create pods, and gives them its name as a label value. The namespace is "" if its file has none. */
interface Owner {
  namespace: string
  name: string
}

interface Context {
  snapshots: Versions<Snapshot>
  comparison: Comparison
  objects: Versions<readonly KubernetesObject[]>
  changes: ObjectChanges
}

/**
 * Pods leave with the remote chart or custom resource whose name is one of their label values, as in
 * app.kubernetes.io/name=sonarr. If anything else with that name stays in the namespace, they may belong to it.
 */
export function createRemovedPodsTest(context: Context): NonNullable<Compared['areRemoved']> {
  const { snapshots, comparison, objects } = context
  const listOwners = once(() =>
    mapVersions(version => [
      ...comparison[version].flatMap(({ gaps }) => gaps).flatMap(listRemoteCharts),
      ...[...objects[version], ...listChangedManifests(snapshots)[version]].filter(isOperated).map(readObjectName),
    ]),
  )
  return pods => {
    const isRemoved = (name: string) => {
      const isOwner = (owner: Owner) => owner.name === name && ['', pods.namespace].includes(owner.namespace)
      const { before, after } = listOwners()
      return before.some(isOwner) && !after.some(isOwner) && !listRemainingOwners(name, context).some(isOwner)
    }
    return [...pods.labels.values()].some(isRemoved) || isLeftover(pods, context)
  }
}

/** Lists a remote chart under its own name, and under that of the HelmRelease or Application that installs it. */
function listRemoteCharts(gap: Gap): Owner[] {
  const source = remoteSourceOf(gap)
  const chartName = source?.type === 'chart' ? source.name : undefined
  const isChart = gap.cause.type === 'remote' && (chartName !== undefined || gap.object?.kind === 'HelmRelease')
  const namespace = destinationOf(gap)
  if (!isChart || !gap.object || namespace === undefined) return []
  return [readObjectName(gap.object).name, chartName].flatMap(name => (name ? { namespace, name } : []))
}

/** Whether an operator may create pods for an object. */
const isOperated = (object: KubernetesObject): boolean =>
  !isBuiltInGroup(groupOfApiVersion(object.apiVersion ?? '')) &&
  !NETWORK_POLICY_KINDS.includes(object.kind ?? '') &&
  !deployerKindOf(object)

/** A build skips the files that only have custom resources, so those of its targets are read here. */
function listRemainingOwners(name: string, { snapshots, comparison, objects }: Context): Owner[] {
  const { fileAt } = snapshots.after.project()
  const paths = comparison.after.flatMap(({ files }) => [...files])
  const plainFiles = [...snapshots.after.files.values()].filter(({ path }) => snapshots.after.project().isPlain(path))
  const skipped = [...paths.flatMap(path => fileAt(path) ?? []), ...plainFiles]
    .filter(file => isManifestFileName(file.path) && file.text().includes(name) && file.objects().length === 0)
    .flatMap(file => wholeFile(file).objects())
  return [
    ...objects.after.filter(object => isWorkload(object) || object.kind === 'Service'),
    ...skipped.filter(isOperated),
  ].map(readObjectName)
}

/**
 * Whether a chart deletes a policy for pods of its own release that it does not have. It has no gap that could hold them, and
 * none of its files has their other labels any longer.
 */
function isLeftover({ labels, selectedBy }: UnseenPods, { snapshots, comparison, changes }: Context): boolean {
  const installed = selectedBy && !changes.counterpart('before', selectedBy) && installedChartOf(selectedBy)
  if (!installed || !RELEASE_KEYS.some(key => labels.get(key) === installed.release.name)) return false
  if ([...comparison.before, ...comparison.after].some(({ gaps }) => gaps.length > 0)) return false
  const chart = snapshots.after.project().charts.at(findPathInOtherVersion(installed.chart.folder, 'before', snapshots))
  const isUnknown = (value: string) => !chart?.files.some(file => file.text().includes(value))
  return [...labels].some(([key, value]) => !RELEASE_KEYS.includes(key) && isUnknown(value))
}
