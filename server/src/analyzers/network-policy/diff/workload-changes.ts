/** A workload that only one version has is one entry, with what it is connected to. */
import type { AllowedPeers, ConnectionChange } from '../../../api/diff.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoizeByObject, once } from '../../../base/memoize.ts'
import { forVersions, type ObjectChanges, otherVersion, type Version, type Versions } from '../../../objects/changes.ts'
import type { EntryDraft } from '../../diff.ts'
import { joinPorts } from '../../port-ranges.ts'
import type { Endpoint } from '../evaluate/endpoint.ts'
import type { Evaluator } from '../evaluate/evaluator.ts'
import { intersectionOf } from '../evaluate/port-set.ts'
import { SIDES, type TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { addressGroups } from '../reach/address-groups.ts'
import { dependencyOf, portsAsWritten } from '../reach/sides.ts'
import { addressEnd, createPodNamer, INTERNET, isInternet } from './end-names.ts'
import type { EndClass, NetworkVersion } from './ends.ts'

export function createWorkloadEntries(
  all: readonly EndClass[],
  comparison: Versions<NetworkVersion> & { changes: ObjectChanges },
): (end: EndClass) => EntryDraft<ConnectionChange>[] {
  const versions = forVersions(version =>
    once(() => {
      const ends = all.filter(({ onlyIn }) => onlyIn !== otherVersion(version))
      const namePods = createPodNamer(ends.flatMap(({ members }) => members))
      return { version, ends, namePods, evaluator: comparison[version].evaluator }
    }),
  )
  return ({ onlyIn: version, members: [member], ...pods }) => {
    const workload = member?.pod.workload
    if (!version || !workload) return []
    const [egress, ingress] = SIDES.map(side => peersOf(pods[version], side, versions[version]())) as [Peers, Peers]
    const dependsOn = [...new Set([...egress.dependsOn, ...ingress.dependsOn])]
    const danger = version === 'after' && (ingress.danger ?? egress.danger)
    return [
      {
        from: { name: member.title, workloads: [member.title] },
        to: { name: version === 'after' ? 'the peers of a new workload' : 'the peers of a removed workload' },
        ...{ side: 'egress' as const, before: [], after: [] },
        workload: {
          change: version === 'after' ? 'added' : 'removed',
          reaches: egress.peers,
          isReachedBy: ingress.peers,
        },
        ...(dependsOn.length > 0 && { dependsOn }),
        ...(danger && { danger }),
        causes: comparison.changes.causes([
          { version, object: workload.object, path: [...workload.metadata.path, 'name'] },
        ]),
      },
    ]
  }
}

interface Peers {
  peers: AllowedPeers[]
  dependsOn: string[]
  /** Only if a rule allows the internet. Otherwise each workload of a cluster without policies would be dangerous. */
  danger: string | undefined
}

interface OneVersion {
  version: Version
  ends: readonly EndClass[]
  namePods: ReturnType<typeof createPodNamer>
  evaluator: Evaluator
}

const allowedBy = memoizeByObject((egress: SideDecision) =>
  memoizeByObject((ingress: SideDecision) => {
    const ports = joinPorts(intersectionOf(portsAsWritten(egress), portsAsWritten(ingress)))
    return { ports, key: JSON.stringify(ports) }
  }),
)

function peersOf(own: EndClass['after'], side: TrafficSide, { version, ends, namePods, evaluator }: OneVersion): Peers {
  const decisions = new Set<SideDecision>()
  const allowedWith = (other: Endpoint) => {
    const [from, to] = side === 'egress' ? [own, other] : [other, own]
    const sides = { egress: evaluator.side('egress', from, to), ingress: evaluator.side('ingress', from, to) }
    decisions.add(sides[side])
    return allowedBy(sides.egress)(sides.ingress)
  }
  const policies = evaluator.policies(side, own)
  const found = [
    ...ends.map(end => ({ allowed: allowedWith(end[version]), members: end.members, groups: [] })),
    ...addressGroups(policies, side).map(group => ({
      allowed: allowedWith(group.example),
      members: [],
      groups: [group],
    })),
  ].filter(({ allowed }) => allowed.ports.length > 0)
  const peers = [...groupBy(found, ({ allowed }) => allowed.key).values()].flatMap(same => {
    const [members, groups] = [same.flatMap(one => one.members), same.flatMap(one => one.groups)]
    const names = [
      ...(members.length > 0 ? [namePods(members)] : []),
      ...(groups.length > 0 ? [addressEnd(groups)] : []),
    ]
    return names.map(({ name }) => ({ name, ports: same[0]?.allowed.ports ?? [] }))
  })
  const isOpened = policies.some(({ isolates }) => isolates) && isInternet(found.flatMap(({ groups }) => groups))
  return {
    peers,
    dependsOn: [...decisions].flatMap(one => dependencyOf(one) ?? []),
    danger: isOpened ? INTERNET[side] : undefined,
  }
}
