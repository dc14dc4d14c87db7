/** Lists the peers that a pod can connect with in one version (before or after the change). */
import type { AllowedPeers } from '../../../api/diff.ts'
import type { PortRange } from '../../../api/explanation.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject, once } from '../../../base/memoize.ts'
import { mapVersions, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import { joinPortRanges } from '../../port-ranges.ts'
import type { Endpoint, PodEndpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { intersectPorts } from '../evaluate/port-set.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { type AddressGroup, groupAddressesByRules } from '../reach/address-groups.ts'
import { allowedPortsAsWritten, describeSideDependency } from '../reach/sides.ts'
import { createPodNamer, nameAddressGroups, type PodNamer } from './end-names.ts'
import type { EndClass, Member, NetworkVersion } from './ends.ts'

/** The pods of one version. */
export interface View {
  version: Version
  ends: readonly EndClass[]
  namer: PodNamer
  evaluator: Evaluator
}

/** Computed lazily, because most diffs need neither view. */
export type Views = Versions<() => View>

export const createVersionViews = (everyEnd: readonly EndClass[], versions: Versions<NetworkVersion>): Views =>
  mapVersions(version =>
    once(() => {
      const ends = everyEnd.filter(({ onlyIn }) => onlyIn !== otherVersion(version))
      const namer = createPodNamer(ends.flatMap(({ members }) => members))
      return { version, ends, namer, evaluator: versions[version].evaluator }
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

const allowedBy = memoizeByObject((egress: SideDecision) =>
  memoizeByObject((ingress: SideDecision) => {
    const ports = joinPortRanges(intersectPorts(allowedPortsAsWritten(egress), allowedPortsAsWritten(ingress)))
    return { ports, portsKey: JSON.stringify(ports) }
  }),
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
 * Merges the peers that have the same allowed ports and depend on the same unknown facts, and gives them short names
 * such as "every pod in shop".
 */
export function groupAllowedPeers(links: readonly Link[], namer: PodNamer): AllowedPeers[] {
  return [...groupBy(links, ({ portsKey, gap: unknownFacts }) => `${portsKey} ${unknownFacts}`).values()].flatMap(
    similarLinks => {
      const [{ ports, gap: unknownFacts }] = similarLinks as [Link]
      const addresses = similarLinks.flatMap(link => link.addresses)
      const names = [
        ...namer.namesOf(similarLinks.flatMap(({ members }) => members)),
        ...(addresses.length > 0 ? [nameAddressGroups(addresses)] : []),
      ]
      return names.map(peerName => ({
        ...peerName,
        ports,
        ...(unknownFacts !== undefined && { dependsOn: [unknownFacts] }),
      }))
    },
  )
}
