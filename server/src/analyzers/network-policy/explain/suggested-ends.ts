import type { Connection, End } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { listAnd } from '../../../base/wording.ts'
import type { ManifestCluster } from '../../../cluster/cluster.ts'
import { findWorkloadOfPod } from '../../../cluster/find-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import { FILES_NAMESPACE } from '../../../objects/applied-to.ts'
import { formatNamespaceName } from '../../quoting.ts'
import { API_SERVER, API_SERVER_NAMESPACE } from '../api-server.ts'
import { formatLabels, KUBELET } from './resolve-ends.ts'

/** A connection that a request can mean. */
export interface SuggestedConnection {
  connection: Connection
  /** "db is in shop"; "" if it is certain. */
  condition: string
}

/**
 * The connections that a request can mean: an end without a namespace can be in several. If both have none, they are in
 * the same one, if possible. A name that no file has can also be in a namespace that no file names, which comes last.
 */
export function suggestConnections(
  connection: Connection,
  cluster: ManifestCluster,
  ofPolicies: readonly string[],
): SuggestedConnection[] {
  const ends = [connection.from, connection.to].map(end => asService(end, cluster, ofPolicies))
  const known = ends.map(end => homesBySource(end, connection.from, cluster) ?? knownHomes(end, cluster))
  const areFilesPlaced = cluster.namespace === FILES_NAMESPACE && !hasObjects(FILES_NAMESPACE, cluster, ofPolicies)
  const anywhere = areFilesPlaced ? [...known.flatMap(homes => homes ?? []), ...ofPolicies, FILES_NAMESPACE] : []
  const homes = known.map(
    knownNamespaces => knownNamespaces ?? (areFilesPlaced ? [...new Set(anywhere)] : [cluster.namespace]),
  )
  const open = new Set(homes.flatMap(namespaces => (isAmbiguous(namespaces) ? namespaces : [])))
  return (open.size > 0 ? [...open] : ['']).map(namespace => {
    const placed = ends.map((end, i): End => {
      const endNamespaces = homes[i] ?? []
      return endNamespaces.length === 0
        ? end
        : { ...end, namespace: endNamespaces.includes(namespace) ? namespace : (endNamespaces[0] ?? '') }
    })
    const [from = connection.from, to = connection.to] = placed
    return {
      connection: { ...connection, from, to },
      condition: candidatesInWords(placed.filter((_, i) => isAmbiguous(homes[i]))),
    }
  })
}

const isAmbiguous = (homes: readonly string[] = []): boolean => homes.length > 1

function candidatesInWords(placed: readonly End[]): string {
  const named = groupBy(placed, end => ('namespace' in end && end.namespace) || '')
  const parts = Array.from(named, ([namespace, ends]) => {
    const names = ends.map(end => nameOf(end) ?? labelsInWords(end))
    return `${listAnd(names)} ${names.length > 1 ? 'are' : 'is'} in ${formatNamespaceName(namespace)}`
  })
  return listAnd(parts)
}

function labelsInWords(end: End): string {
  const labels = ('podLabels' in end && end.podLabels) || {}
  return `(${formatLabels(new Map(Object.entries(labels)))})`
}

/** "db.shop" is a Service if the files know the namespace, unless a pod has this name. Other names with dots are hosts. */
function asService(end: End, cluster: ManifestCluster, ofPolicies: readonly string[]): End {
  if (!isHost(end, cluster)) return end
  const [service = '', namespace = '', ...more] = end.podName.split('.')
  const isKnown = cluster.namespaces.has(namespace) || hasObjects(namespace, cluster, ofPolicies)
  return more.length === 0 && isKnown ? { service, namespace } : end
}

const isHost = (end: End, cluster: ManifestCluster): end is { podName: string } =>
  'podName' in end &&
  end.namespace === undefined &&
  end.podName.includes('.') &&
  !cluster.workloads.some(({ name }) => name === end.podName)

const hasObjects = (namespace: string, cluster: ManifestCluster, ofPolicies: readonly string[]): boolean =>
  ofPolicies.includes(namespace) ||
  cluster.workloadsIn(namespace).length > 0 ||
  cluster.servicesIn(namespace).length > 0

/** The components of Kubernetes that a request can name although no file has them. */
const COMPONENT_HOMES = new Map<string | undefined, readonly string[]>([
  [API_SERVER.title, [API_SERVER_NAMESPACE]],
  [KUBELET, []],
])

/** The namespaces in which DNS looks up a Service that is named without one; undefined if the source does not tell. */
function homesBySource(end: End, source: End, cluster: ManifestCluster): readonly string[] | undefined {
  if (!('service' in end) || end.namespace !== undefined) return undefined
  const sourceHomes = knownHomes(source, cluster)
  return sourceHomes?.length ? sourceHomes : undefined
}

/** The namespaces that an end can be in; none for addresses, undefined if no file has the name. */
function knownHomes(end: End, cluster: ManifestCluster): readonly string[] | undefined {
  if ('ip' in end || isHost(end, cluster)) return []
  if (end.namespace !== undefined) return [end.namespace]
  const name = nameOf(end)
  const lists = [cluster.workloads, cluster.services].map(objects => objects.filter(object => object.name === name))
  const named = lists.find(({ length }) => length > 0) ?? cluster.workloads.filter(workload => isPodOf(end, workload))
  const homes = new Set(named.map(({ namespace }) => namespace))
  if (homes.size === 0) return COMPONENT_HOMES.get(name)
  return homes.has(cluster.namespace) ? [cluster.namespace] : [...homes]
}

const isPodOf = (end: End, workload: Workload): boolean =>
  'podName' in end && end.podName.startsWith(workload.name) && findWorkloadOfPod([workload], end.podName) !== undefined

function nameOf(end: End): string | undefined {
  if ('workload' in end) return end.workload.name
  if ('service' in end) return end.service
  return 'podName' in end ? end.podName : undefined
}
