/**
 * Reports an added or removed workload as one entry that lists its peers. Such an entry is never marked as dangerous.
 */
import type { ConnectionChange } from '../../../api/diff.ts'
import type { ObjectChanges, Suspect } from '../../../objects/changes.ts'
import type { EntryDraft } from '../../contract/diff.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import { subtractPorts } from '../evaluate/port-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import { allowedPortsAsWritten } from '../reach/sides.ts'
import { decideBothSides, type Link, listPeerLinks, nameAllowedPeers, type View, type Views } from './allowed-peers.ts'
import { isWithoutLabels } from './end-names.ts'
import type { EndClass } from './ends.ts'
import { isolatingPoliciesAsWritten } from './isolation.ts'

/**
 * Returns one diff entry for an added or removed workload, with the peers that it reaches and is reached by. Returns []
 * if the pods exist in both versions.
 */
export function listWorkloadChanges(
  podClass: EndClass,
  views: Views,
  changes: ObjectChanges,
): EntryDraft<ConnectionChange>[] {
  const {
    onlyIn: version,
    members: [member],
  } = podClass
  const workload = member?.pod.workload
  if (!version || !workload) return []
  const pod = podClass[version]
  const view = views[version]()
  const links = { egress: listPeerLinks(pod, 'egress', view), ingress: listPeerLinks(pod, 'ingress', view) }
  const isolatedSides = SIDES.filter(side => isolatingPoliciesAsWritten(pod, side, view.evaluator).length > 0)
  const [cause] = changes.causes([{ version, object: workload.object, path: [...workload.metadata.path, 'name'] }])
  const policyCauses = SIDES.flatMap(side => listPolicySuspects(pod, side, links[side], view))
    .filter(changes.differs)
    .map(suspect => changes.causes([suspect])[0])
  const dependsOn = [
    ...new Set(SIDES.flatMap(side => links[side].flatMap(({ gap: unknownFacts }) => unknownFacts ?? []))),
  ]
  return [
    {
      from: { name: member.title, workloads: [member.title] },
      to: { name: version === 'after' ? 'the peers of a new workload' : 'the peers of a removed workload' },
      side: 'egress' as const,
      before: [],
      after: [],
      workload: {
        change: version === 'after' ? 'added' : 'removed',
        reaches: nameAllowedPeers(links.egress, pod, 'egress', view),
        isReachedBy: nameAllowedPeers(links.ingress, pod, 'ingress', view),
        isAllowedByRule:
          isolatedSides.some(side => links[side].length > 0) ||
          SIDES.some(side => isFavoredByPeer(pod, side, links[side], view)),
        isolatedSides,
      },
      ...(dependsOn.length > 0 && { dependsOn }),
      causes: [cause, ...new Set(policyCauses)],
    },
  ]
}

/** Lists the selectors of the policies that isolate `pod`, and the rules on both sides that allow its connections. */
function listPolicySuspects(pod: PodEndpoint, side: TrafficSide, links: readonly Link[], view: View): Suspect[] {
  const { version, evaluator } = view
  const decisions = new Set(links.flatMap(({ peer }) => Object.values(decideBothSides(pod, side, peer, evaluator))))
  const reasons = new Set([...decisions].flatMap(allowedPortsAsWritten).flatMap(({ reasons }) => reasons))
  return [
    ...isolatingPoliciesAsWritten(pod, side, evaluator).map(({ object, policy }) => ({
      version,
      object,
      path: policy.podSelector.path,
    })),
    ...[...reasons].flatMap(({ indexed: { object }, rule }) => (rule ? { version, object, path: rule.path } : [])),
  ]
}

/** Checks whether a peer's policies allow `pod` more ports than they allow an unlabeled pod in the same namespace. */
function isFavoredByPeer(pod: PodEndpoint, side: TrafficSide, links: readonly Link[], view: View): boolean {
  const unlabeledPods = view.ends.find(({ members }) =>
    members.some(member => isWithoutLabels(member) && member.pod.namespace === pod.namespace),
  )
  const peerSide = side === 'egress' ? 'ingress' : 'egress'
  const portsFor = (end: Endpoint, peer: Endpoint) =>
    allowedPortsAsWritten(decideBothSides(end, side, peer, view.evaluator)[peerSide])
  return links.some(({ peer }) => {
    const unlabeledPodPorts = unlabeledPods ? portsFor(unlabeledPods[view.version], peer) : []
    return subtractPorts(portsFor(pod, peer), unlabeledPodPorts).length > 0
  })
}
