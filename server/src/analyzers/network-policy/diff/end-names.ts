import type { AllowedPeers, ConnectionEnd } from '../../../api/diff.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import { joinShortList, unquoted } from '../../shared/quoting.ts'
import { type AddressGroup, joinIpRanges } from '../analysis/address-groups.ts'
import { formatAddresses, hasAddressExceptions } from '../reach/address-words.ts'
import type { Member } from './ends.ts'
import { formatPodNamespace } from './unseen-pods.ts'

export type PeerName = Pick<AllowedPeers, 'name' | 'hasException'>

export interface PodNamer {
  /** Summarizes the pods as a few names: "every pod in shop but shop/db", "ops/backup". */
  namesOf(members: readonly Member[]): PeerName[]
  endOf(members: readonly Member[]): ConnectionEnd
}

/**
 * Creates a formatter for subsets of `everyMember`. It writes "every pod but …" where that is shorter than listing the
 * pods.
 */
export function createPodNamer(everyMember: readonly Member[]): PodNamer {
  // A pod with hostNetwork counts as its node, so it is not an exception to "every pod".
  const podNetworkMembers = everyMember.filter(({ pod }) => !pod.hostNetwork)
  const byNamespace = Map.groupBy(podNetworkMembers, ({ pod }) => pod.namespace)
  const nameByNamespace = (members: readonly Member[], allowsExceptions: boolean): PeerName[] =>
    [...Map.groupBy(members, ({ pod }) => pod.namespace)].flatMap(([namespace, includedPods]) => {
      const exclusions = without(byNamespace.get(namespace) ?? [], includedPods)
      // The placeholder without labels represents the namespace's unknown pods. The namespace "" is any other
      // namespace.
      const canNameWholeNamespace =
        namespace !== '' &&
        includedPods.some(isWithoutLabels) &&
        exclusions.length <= (allowsExceptions ? includedPods.length - 1 : 0)
      if (!canNameWholeNamespace) return titlesOf(includedPods).map(name => ({ name }))
      return withExceptions(
        `${allowsExceptions ? 'every pod' : 'those'} in ${formatPodNamespace(namespace)}`,
        titlesOf(exclusions),
      )
    })
  const namesOf: PodNamer['namesOf'] = members => {
    const parts = nameByNamespace(members, true)
    if (!members.some(({ pod }) => pod.representsOthers)) return parts
    const exclusions = nameByNamespace(without(podNetworkMembers, members), false)
    return exclusions.length <= parts.length
      ? [
          withExceptions(
            'every pod',
            exclusions.map(({ name }) => name),
          ),
        ]
      : parts
  }
  return {
    namesOf,
    endOf(members) {
      const workloads = members.flatMap(({ title, pod }) => (pod.workload ? title : []))
      const names = namesOf(members).map(({ name }) => name)
      return { name: joinShortList(names, 'and', unquoted), ...(workloads.length > 0 && { workloads }) }
    },
  }
}

function without(members: readonly Member[], excluded: readonly Member[]): Member[] {
  const excludedSet = new Set(excluded)
  return members.filter(member => !excludedSet.has(member))
}

/** Checks whether the member is the placeholder for all pods of a namespace that no selector distinguishes. */
export const isWithoutLabels = ({ pod }: Member): boolean => !pod.workload && pod.labels.size === 0

/**
 * Returns the members' titles without redundant ones: "pods with app=web" already includes "pods with app=web and
 * tier=front".
 */
function titlesOf(members: readonly Member[]): string[] {
  const selectors = members.filter(({ selects }) => selects)
  const isIncluded = ({ pod, selects }: Member) =>
    selects !== undefined && selectors.some(wider => wider.selects?.(pod) && !selects(wider.pod))
  return members.filter(member => !isIncluded(member)).map(({ title }) => title)
}

const withExceptions = (name: string, exceptions: readonly string[]): PeerName =>
  exceptions.length > 0
    ? { name: `${name} but ${joinShortList(exceptions, 'and', unquoted)}`, hasException: true }
    : { name }

export function nameAddressGroups(groups: readonly AddressGroup[]): PeerName {
  const hasException = hasAddressExceptions(joinIpRanges(groups.flatMap(group => group.ranges)))
  return { name: endOfAddressGroups(groups).name, ...(hasException && { hasException }) }
}

/**
 * Describes address groups as the source or destination of a diff entry, with their merged IP ranges and their names,
 * such as DNS names.
 */
export function endOfAddressGroups(groups: readonly AddressGroup[]): ConnectionEnd {
  const ranges = joinIpRanges(groups.flatMap(group => group.ranges))
  const names = groups.flatMap(({ example }) => example.title || [])
  const bounds = ranges.map(({ family, first, last }) =>
    [first, last].map(value => formatIp({ family, value })).join('-'),
  )
  return {
    name: joinShortList([...names, ...(ranges.length > 0 ? [formatAddresses(ranges)] : [])], 'and', unquoted),
    ...(ranges.length > 0 && { ranges: bounds }),
    ...(names.length > 0 && { names }),
  }
}
