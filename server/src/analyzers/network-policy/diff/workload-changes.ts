/**
 * Reports an added or removed workload as one entry that lists its peers. Such an entry is never marked as dangerous.
 */
import type { ConnectionChange } from '../../../api/diff.ts'
import type { ObjectChanges } from '../../../objects/changes.ts'
import type { EntryDraft } from '../../diff.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { subtractPorts } from '../evaluate/port-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import { allowedPortsAsWritten } from '../reach/sides.ts'
import { decideBothSides, groupAllowedPeers, type Link, listPeerLinks, type View, type Views } from './allowed-peers.ts'
import { isWithoutLabels } from './end-names.ts'
import type { EndClass } from './ends.ts'
import { isolatingPoliciesAsWritten } from './isolation.ts'

export function listWorkloadChanges(
  end: EndClass,
  views: Views,
  changes: ObjectChanges,
): EntryDraft<ConnectionChange>[] {
  const {
    onlyIn: version,
    members: [member],
  } = end
  const workload = member?.pod.workload
  if (!version || !workload) return []
  const [pod, view] = [end[version], views[version]()]
  const links = { egress: listPeerLinks(pod, 'egress', view), ingress: listPeerLinks(pod, 'ingress', view) }
  const isolatedSides = SIDES.filter(side => isolatingPoliciesAsWritten(pod, side, view.evaluator).length > 0)
  const dependsOn = [...new Set(SIDES.flatMap(side => links[side].flatMap(({ gap }) => gap ?? [])))]
  return [
    {
      from: { name: member.title, workloads: [member.title] },
      to: { name: version === 'after' ? 'the peers of a new workload' : 'the peers of a removed workload' },
      ...{ side: 'egress' as const, before: [], after: [] },
      workload: {
        change: version === 'after' ? 'added' : 'removed',
        reaches: groupAllowedPeers(links.egress, view.namer),
        isReachedBy: groupAllowedPeers(links.ingress, view.namer),
        isAllowedByRule:
          isolatedSides.some(side => links[side].length > 0) ||
          SIDES.some(side => isFavoredByPeer(pod, side, links[side], view)),
        isolatedSides,
      },
      ...(dependsOn.length > 0 && { dependsOn }),
      causes: changes.causes([{ version, object: workload.object, path: [...workload.metadata.path, 'name'] }]),
    },
  ]
}

/** Whether a peer's side allows the pod more than a pod without labels in the same namespace. */
function isFavoredByPeer(pod: PodEndpoint, side: TrafficSide, links: readonly Link[], view: View): boolean {
  const neighbors = view.ends.find(({ members }) =>
    members.some(member => isWithoutLabels(member) && member.pod.namespace === pod.namespace),
  )
  const peerSide = side === 'egress' ? 'ingress' : 'egress'
  const portsFor = (end: Endpoint, peer: Endpoint) =>
    allowedPortsAsWritten(decideBothSides(end, side, peer, view.evaluator)[peerSide])
  return links.some(({ peer }) => {
    const usual = neighbors ? portsFor(neighbors[view.version], peer) : []
    return subtractPorts(portsFor(pod, peer), usual).length > 0
  })
}
