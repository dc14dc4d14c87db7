/** Finds closed connections that a workload still needs, because its configuration names the destination's Service. */
import type { BrokenCall } from '../../../api/diff.ts'
import type { PortRange } from '../../../api/explanation.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import type { ManifestIndex } from '../../../cluster/cluster.ts'
import { formatNamespacedName } from '../../../objects/applied-to.ts'
import { listConfiguredCalls, listConnectionsOfCall } from '../analysis/configured-calls.ts'
import { includesPort, toPortSet } from '../evaluate/port-set.ts'
import type { Member } from './ends.ts'

/** Lists the calls from `clients` to `servers` that need one of the closed ports. `cluster` is the new version. */
export function listBrokenCalls(
  clients: readonly Member[],
  servers: readonly Member[],
  closed: readonly PortRange[],
  cluster: ManifestIndex,
): BrokenCall[] {
  if (closed.length === 0) return []
  const callsByClient = cluster.memo(groupCallsByClient)
  const closedPorts = toPortSet(closed)
  const serverWorkloads = new Set(servers.map(({ pod }) => pod.workload))
  const calls = clients.flatMap(({ title, pod: { workload } }) =>
    ((workload && callsByClient.get(workload)) ?? [])
      .filter(({ to, port }) => serverWorkloads.has(to) && closedPorts.some(range => includesPort(range, port)))
      .map(({ setting, service }) => ({
        client: title,
        setting: setting.name,
        service: formatNamespacedName(service.namespace, service.name),
      })),
  )
  return distinctBy(calls, call => JSON.stringify(call))
}

/**
 * Groups the configured calls by client. A workload's own address is skipped, because it is usually an advertised
 * address and not a call.
 */
function groupCallsByClient(cluster: ManifestIndex) {
  const connections = cluster.memo(listConfiguredCalls).flatMap(call => {
    const ofCall = listConnectionsOfCall(call, cluster).map(({ to, port }) => ({ ...call, to, port }))
    return ofCall.some(({ to }) => to === call.client) ? [] : ofCall
  })
  return Map.groupBy(connections, ({ client }) => client)
}
