/**
 * Recognizes the pods of a remote chart that the change uninstalls. No file defines these pods, so they are recognized
 * by their labels.
 */

import { destinationOf, type Gap, remoteSourceOf } from '../../../cluster/gap.ts'
import { mapVersions, type Versions } from '../../../objects/changes.ts'
import { createReader, structAt } from '../../../objects/struct-reader.ts'
import type { EndClass, NetworkVersion } from './ends.ts'

/**
 * Creates a predicate for pods that are in no file, and that have the name of a removed remote chart of their namespace
 * as a label value, such as app.kubernetes.io/name=sonarr. If a chart, workload or Service with that name stays in the
 * namespace, the pods may belong to it.
 */
export function createUninstalledTest(versions: Versions<NetworkVersion>): (end: EndClass) => boolean {
  const chartNames = mapVersions(version => versions[version].cluster.gaps.flatMap(listChartNames))
  const { workloads, services } = versions.after.cluster
  const removedNames = new Set(chartNames.before)
  for (const name of chartNames.after) removedNames.delete(name)
  for (const { namespace, name } of [...workloads, ...services]) removedNames.delete(`${namespace}/${name}`)
  return ({ members }) =>
    members.every(
      ({ pod }) => !pod.workload && [...pod.labels.values()].some(name => removedNames.has(`${pod.namespace}/${name}`)),
    )
}

/** Lists the name of a remote chart, and that of the HelmRelease or Application that installs it: "media/sonarr". */
function listChartNames(gap: Gap): string[] {
  const source = remoteSourceOf(gap)
  const chartName = source?.type === 'chart' ? source.name : undefined
  const isChart = gap.cause.type === 'remote' && (chartName !== undefined || gap.object?.kind === 'HelmRelease')
  if (!isChart || !gap.object) return []
  const releaseName = structAt(createReader(gap.object.root, []), 'metadata').text('name')
  return [releaseName, chartName].flatMap(name => (name ? `${destinationOf(gap)}/${name}` : []))
}
