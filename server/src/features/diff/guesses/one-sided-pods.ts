/** Recognizes pods that no file shows, and that the change probably adds or removes. Only their labels are known. */

import type { Compared, UnseenPods } from '../../../analyzers/contract/diff.ts'
import { folderOfPath, isManifestFileName } from '../../../base/file-names.ts'
import { once } from '../../../base/memoize.ts'
import { destinationOf, type Gap, remoteSourceOf } from '../../../cluster/gap.ts'
import { CONNECTION_POLICY_KINDS } from '../../../cluster/network-policy-kinds.ts'
import { groupOfApiVersion, isWorkload } from '../../../cluster/pod-places.ts'
import { RELEASE_KEYS } from '../../../kubernetes/names.ts'
import { isBuiltInGroup } from '../../../kubernetes/resources.ts'
import { mapVersions, type ObjectChanges, type Version, type Versions } from '../../../objects/changes.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { installedChartOf } from '../../../workspace/charts/install.ts'
import { deployerKindOf } from '../../../workspace/files/deployers.ts'
import { wholeFile } from '../../../workspace/files/source-file.ts'
import type { Snapshot } from '../../../workspace/snapshot/snapshot.ts'
import { readObjectName } from '../../../workspace/targets/resource.ts'
import { isCustomResource } from '../inputs/access-fields.ts'
import type { Comparison } from '../inputs/comparison.ts'
import { findPathInOtherVersion } from '../inputs/moved-charts.ts'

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

/** If anything that stays in the namespace is named like one of their label values, the pods may belong to it. */
export function createOneSidedPodsTest(context: Context): NonNullable<Compared['findVersionWithout']> {
  const { comparison, objects, changes } = context
  const listCharts = once(() =>
    mapVersions(version => comparison[version].flatMap(({ gaps }) => gaps).flatMap(listRemoteCharts)),
  )
  const listResources = once(() => mapVersions(version => listCustomResources(version, context)))
  const listOwners = once(() =>
    mapVersions(version => [
      ...listCharts()[version],
      ...objects[version].filter(object => isWorkload(object) || object.kind === 'Service').map(readObjectName),
    ]),
  )
  function areRemoved(pods: UnseenPods): boolean {
    const isOwner = (owner: Owner) => canOwn(owner, pods)
    const remaining = listOwners().after.filter(isOwner)
    const isGone = (chart: Owner) => !remaining.some(({ name }) => name === chart.name)
    if (listCharts().before.filter(isOwner).some(isGone)) return true
    if (!pods.selectedBy || changes.counterpart('before', pods.selectedBy)) return false
    if (isLeftover(pods, context)) return true
    const resources = mapVersions(version => listResources()[version].filter(object => isOwner(readObjectName(object))))
    if (resources.after.length > 0 || remaining.length > 0) return false
    return resources.before.some(object => createsPods(object, pods, listResources().after))
  }
  function areAdded(pods: UnseenPods): boolean {
    const mayOwn = (owner: Owner) => canOwn(owner, pods, isNameOrComponent)
    // A policy that selected them before shows that they existed.
    const isNewSelector = pods.selectedBy && !objects.before.includes(pods.selectedBy)
    if (!isNewSelector || !listCharts().after.some(mayOwn) || listOwners().before.some(mayOwn)) return false
    return !listResources().before.some(object => canOwn(readObjectName(object), pods))
  }
  return pods => {
    if (areRemoved(pods)) return 'after'
    return areAdded(pods) ? 'before' : undefined
  }
}

const canOwn = (owner: Owner, pods: UnseenPods, fits = (value: string, name: string) => value === name): boolean =>
  ['', pods.namespace].includes(owner.namespace) && pods.labels.values().some(value => fits(value, owner.name))

/** The chart "shop" may name some of its pods "shop-worker". */
const isNameOrComponent = (value: string, name: string): boolean => `${value}-`.startsWith(`${name}-`)

/**
 * A monitor or a route is often named after pods too. An operator's pods have its domain or its kind in a label. A resource that
 * moves to another namespace takes its pods along.
 */
function createsPods(
  object: KubernetesObject,
  { labels }: UnseenPods,
  newResources: readonly KubernetesObject[],
): boolean {
  const { kind = '', apiVersion = '' } = object
  const domain = groupOfApiVersion(apiVersion).split('.').slice(-2).join('.')
  const isOfOperator = ([key, value]: [string, string]) =>
    key.includes(`${domain}/`) || key.toLowerCase().includes(kind.toLowerCase()) || value === kind.toLowerCase()
  const hasMoved = newResources.some(
    each => each.kind === kind && readObjectName(each).name === readObjectName(object).name && each.uri === object.uri,
  )
  return [...labels].some(isOfOperator) || hasMoved
}

/** Lists a remote chart under its own name, and under that of its release, HelmRelease or Application. */
function listRemoteCharts(gap: Gap): Owner[] {
  const source = remoteSourceOf(gap)
  const chartName = source?.type === 'chart' ? source.name : undefined
  const isRelease = gap.object ? gap.object.kind === 'HelmRelease' : gap.applicationName !== undefined
  const namespace = destinationOf(gap)
  if (gap.cause.type !== 'remote' || (chartName === undefined && !isRelease) || namespace === undefined) return []
  const releaseName = gap.object ? readObjectName(gap.object).name : gap.applicationName
  return [releaseName, chartName].flatMap(name => (name ? { namespace, name } : []))
}

/** Lists the objects for which an operator may create pods. A build skips the files that only have such objects. */
function listCustomResources(version: Version, { snapshots, comparison, objects }: Context): KubernetesObject[] {
  const { files, charts } = snapshots[version].project()
  const folders = new Set(comparison[version].flatMap(target => Array.from(target.files, folderOfPath)))
  const skipped = files
    .filter(({ path }) => folders.has(folderOfPath(path)) && isManifestFileName(path) && !charts.isOfChart(path))
    .flatMap(file =>
      file.objects().length === 0 && file.text().includes('apiVersion') ? wholeFile(file).objects() : [],
    )
  return [...objects[version], ...skipped].filter(
    object =>
      isCustomResource(object) && !CONNECTION_POLICY_KINDS.includes(object.kind ?? '') && !deployerKindOf(object),
  )
}

/**
 * Whether a chart deletes a policy for pods of its own release that it does not have. It has no gap or custom resource that could make them, and
 * none of its files has their other labels any longer.
 */
function isLeftover({ labels, selectedBy }: UnseenPods, { snapshots, comparison }: Context): boolean {
  const installed = selectedBy && installedChartOf(selectedBy)
  if (!installed || !RELEASE_KEYS.some(key => labels.get(key) === installed.release.name)) return false
  if ([...comparison.before, ...comparison.after].some(({ gaps }) => gaps.length > 0)) return false
  const chart = snapshots.after.project().charts.at(findPathInOtherVersion(installed.chart.folder, 'before', snapshots))
  const groups = chart?.files.flatMap(file =>
    Array.from(file.text().matchAll(/^apiVersion: *["']?([\w.-]+)\//gm), ([, group = '']) => group),
  )
  if (groups?.some(group => !isBuiltInGroup(group))) return false
  const isUnknown = (value: string) => !chart?.files.some(file => file.text().includes(value))
  return [...labels].some(([key, value]) => !RELEASE_KEYS.includes(key) && isUnknown(value))
}
