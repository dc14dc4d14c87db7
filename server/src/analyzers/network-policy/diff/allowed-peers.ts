/** Lists the peers that a pod can connect with in one version (before or after the change). */
import type { AllowedPeers } from '../../../api/diff.ts'
import type { PortRange } from '../../../api/explanation.ts'
import { memoizeByObject, once } from '../../../base/memoize.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { type AddressGroup, groupAddressesByRules } from '../analysis/address-groups.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import {
  EVERY_PORT,
  hasEveryPort,
  intersectPorts,
  type PortSet,
  subtractPorts,
  toPortSet,
} from '../evaluate/port-set.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { allowedPortsAsWritten, describeSideDependency } from '../reach/sides.ts'
import { createPodNamer, nameAddressGroups, type PodNamer } from './end-names.ts'
import type { EndClass, Member } from './ends.ts'
import type { Comparison } from './rows.ts'
import { restorePortNames, type StandIns } from './stand-in-ports.ts'

/** The pods of one version. */
export interface View {
  version: Version
  ends: readonly EndClass[]
  namer: PodNamer
  evaluator: Evaluator
  standIns: StandIns
}

/** Computed lazily, because most diffs need neither view. */
export type Views = Versions<() => View>

export const createVersionViews = (everyEnd: readonly EndClass[], comparison: Comparison): Views =>
  mapVersions(version =>
    once(() => {
      const ends = everyEnd.filter(({ onlyIn }) => onlyIn !== otherVersion(version))
      const namer = createPodNamer(ends.flatMap(({ members }) => members))
      return { version, ends, namer, evaluator: comparison[version].evaluator, standIns: comparison.standIns }
    }),
  )

/** Pods or addresses with which both sides allow a port. */
export interface Link {
  peer: Endpoint
  members: readonly Member[]
  addresses: readonly AddressGroup[]
  ports: PortRange[]
  /** `ports`, serialized for grouping. */
  portsKey: string
  /** The unknown facts that the verdict on the pod's own side depends on. */
  gap: string | undefined
}

function toLinkPorts(portSet: PortSet<unknown>): Pick<Link, 'ports' | 'portsKey'> {
  const ports = joinPortRanges(portSet)
  return { ports, portsKey: JSON.stringify(ports) }
}

const allowedBy = memoizeByObject((egress: SideDecision) =>
  memoizeByObject((ingress: SideDecision) =>
    toLinkPorts(intersectPorts(allowedPortsAsWritten(egress), allowedPortsAsWritten(ingress))),
  ),
)

/**
 * Evaluates egress and ingress for a connection. `pod` is the source if `side` is "egress", and otherwise the
 * destination.
 */
export function decideBothSides(pod: Endpoint, side: TrafficSide, peer: Endpoint, evaluator: Evaluator) {
  const [from, to] = side === 'egress' ? [pod, peer] : [peer, pod]
  return { egress: evaluator.side('egress', from, to), ingress: evaluator.side('ingress', from, to) }
}

/**
 * Lists the peers that `pod` can reach (egress) or be reached by (ingress), with the allowed ports. Pods or addresses
 * that the policies treat alike count as one peer. `gap` describes unknown facts that the verdict depends on.
 */
export function listPeerLinks(
  pod: PodEndpoint,
  side: TrafficSide,
  { version, ends: podClasses, evaluator }: View,
): Link[] {
  const linkTo = (peer: Endpoint, members: Link['members'], addresses: Link['addresses']): Link => {
    const decisions = decideBothSides(pod, side, peer, evaluator)
    return {
      peer,
      members,
      addresses,
      ...allowedBy(decisions.egress)(decisions.ingress),
      gap: describeSideDependency(decisions[side]),
    }
  }
  return [
    ...podClasses.map(podClass => linkTo(podClass[version], podClass.members, [])),
    ...groupAddressesByRules(evaluator.policies(side, pod), side).map(group => linkTo(group.example, [], [group])),
  ].filter(({ ports }) => ports.length > 0)
}

/**
 * Names the peers of `pod`. Ports that its own policies open to every pod are listed once if that is shorter. Otherwise
 * one DNS rule would list each namespace that admits port 53.
 */
export function nameAllowedPeers(
  links: readonly Link[],
  pod: PodEndpoint,
  side: TrafficSide,
  view: View,
): AllowedPeers[] {
  const exactPeers = groupAllowedPeers(links, view)
  const podLink = links.find(({ members }) => members.some(member => !member.pod.hostNetwork))
  const openPorts = findPortsOpenToEveryPod(pod, side, view)
  // If all ports are open, only the peers' policies limit the connections, so the exact list is the useful one.
  if (!podLink || openPorts.length === 0 || hasEveryPort(openPorts)) return exactPeers
  const { gap } = podLink
  const remainingLinks = links.flatMap(link => (link.gap === gap ? splitOffPorts(link, openPorts) : link))
  const summarizedPeers = [
    {
      name: 'every pod (if its policies allow it)',
      ports: restorePortNames(openPorts, view.standIns),
      ...(gap !== undefined && { dependsOn: [gap] }),
    },
    ...groupAllowedPeers(remainingLinks, view),
  ]
  return summarizedPeers.length < exactPeers.length ? summarizedPeers : exactPeers
}

/** Only evaluates the policies of `pod`. hostNetwork peers are skipped, because selectors do not apply to them. */
function findPortsOpenToEveryPod(
  pod: PodEndpoint,
  side: TrafficSide,
  { version, ends, evaluator }: View,
): PortSet<unknown> {
  const peers = ends.map(end => end[version]).filter(({ hostNetwork }) => !hostNetwork)
  const decisions = new Set(peers.map(peer => decideBothSides(pod, side, peer, evaluator)[side]))
  return [...decisions].map(allowedPortsAsWritten).reduce<PortSet<unknown>>(intersectPorts, EVERY_PORT)
}

/** Removes `ports` from a link. Addresses keep them in a separate link, because "every pod" does not include addresses. */
function splitOffPorts(link: Link, ports: PortSet<unknown>): Link[] {
  const allowed = toPortSet(link.ports)
  const parts = [link.addresses.length > 0 ? intersectPorts(allowed, ports) : [], subtractPorts(allowed, ports)]
  return parts.filter(part => part.length > 0).map(part => ({ ...link, ...toLinkPorts(part) }))
}

/**
 * Merges the peers that have the same allowed ports and depend on the same unknown facts, and gives them short names
 * such as "every pod in shop".
 */
function groupAllowedPeers(links: readonly Link[], { namer, standIns }: View): AllowedPeers[] {
  return [...Map.groupBy(links, ({ portsKey, gap: unknownFacts }) => `${portsKey} ${unknownFacts}`).values()].flatMap(
    similarLinks => {
      const [{ ports, gap: unknownFacts }] = similarLinks as [Link]
      const addresses = similarLinks.flatMap(link => link.addresses)
      const names = [
        ...namer.namesOf(similarLinks.flatMap(({ members }) => members)),
        ...(addresses.length > 0 ? [nameAddressGroups(addresses)] : []),
      ]
      return names.map(peerName => ({
        ...peerName,
        ports: restorePortNames(toPortSet(ports), standIns),
        ...(unknownFacts !== undefined && { dependsOn: [unknownFacts] }),
      }))
    },
  )
}
