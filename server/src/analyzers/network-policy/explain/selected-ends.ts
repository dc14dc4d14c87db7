/** Labels in a request are a selector, as for `kubectl -l`. This file replaces them with the workloads that have them. */

import type { ConnectionRequest, End } from '../../../api/request.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { listWorkloadsWithLabels } from '../../../cluster/find-workload.ts'
import type { Workload } from '../../../cluster/workload.ts'
import type { Labels } from '../../../objects/selectors.ts'
import { findGivenNamespaceLabels, isPodsEnd } from '../../../request/line/connection.ts'
import { EXACT_LABEL } from '../../../request/model/normalize.ts'
import { resolveDestination } from './resolve-ends.ts'
import type { ReadConnection } from './service-port.ts'
import { followAliases, resolveRequestedPort } from './service-port.ts'

/** Returns the labels of an end that has nothing else. A flow also has a pod's name, and its labels are complete. */
export function readSelector(end: End): Labels | undefined {
  if (end.type !== 'selector') return undefined
  const labels = new Map(Object.entries(end.podLabels))
  return labels.size > 0 ? labels : undefined
}

/** Returns the labels to write for pods that have exactly these, so that they do not select a workload that has more. */
export function toExactLabels(labels: Labels, workloads: readonly Workload[]): Record<string, string> {
  const hasMore = listWorkloadsWithLabels(workloads, labels).some(workload => workload.labels.size > labels.size)
  return { ...Object.fromEntries(labels), ...(hasMore && EXACT_LABEL) }
}

/**
 * Lists the connections between single workloads that a request means in a cluster. Its ends must have their namespaces. Of
 * several destinations, those that declare the port count, so that a Job with a server's label does not.
 */
export function listSelectedConnections(request: ConnectionRequest, cluster: ManifestIndex): ReadConnection[] {
  const { connection: followed, notes: aliasNotes } = followAliases(request, cluster)
  const destinations = selectWorkloads(followed.to, cluster).map(to =>
    resolveRequestedPort({ ...followed, to }, cluster),
  )
  const servers =
    destinations.length > 1 ? destinations.filter(({ connection }) => declaresPort(connection, cluster)) : []
  return selectWorkloads(request.from, cluster).flatMap(from =>
    (servers.length > 0 ? servers : destinations).map(({ connection, notes }) => ({
      connection: { ...connection, from },
      notes: [...aliasNotes, ...notes],
    })),
  )
}

function selectWorkloads(end: End, cluster: ManifestIndex): End[] {
  const selector = readSelector(end)
  if (!selector || !isPodsEnd(end)) return [end]
  const { namespace = cluster.namespace } = end
  const namespaceLabels = findGivenNamespaceLabels(end)
  const workloads = listWorkloadsWithLabels(cluster.workloadsIn(namespace), selector)
  if (workloads.length === 0) return [end]
  return workloads.map(({ kind, name }) => ({ type: 'workload', namespace, workload: { kind, name }, namespaceLabels }))
}

function declaresPort(connection: ConnectionRequest, cluster: ManifestIndex): boolean {
  const { end } = resolveDestination(connection, cluster)
  if (end.type !== 'pod' || connection.portName !== undefined) return false
  const { port, protocol } = connection
  return end.ports.some(
    declared => declared.port === (port ?? declared.port) && declared.protocol === (protocol ?? declared.protocol),
  )
}
