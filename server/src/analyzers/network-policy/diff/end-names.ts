import type { ConnectionEnd } from '../../../api/diff.ts'
import { groupBy } from '../../../base/group-by.ts'
import { formatIp } from '../../../kubernetes/ip.ts'
import { countAddresses } from '../../../kubernetes/ip-ranges.ts'
import { identity, joined } from '../../quoting.ts'
import { type AddressGroup, joinRanges } from '../reach/address-groups.ts'
import { addressesInWords } from '../reach/address-words.ts'
import { OTHER_POD } from '../reach/endpoints.ts'
import { ANY_NAME } from '../reach/named-ends.ts'
import type { Member } from './ends.ts'
import { namespaceOfPods } from './unseen-pods.ts'

/** Names some of these pods in few words: "every pod in shop but shop/db". */
export function createPodNamer(all: readonly Member[]): (members: readonly Member[]) => ConnectionEnd {
  const byNamespace = groupBy(all, ({ pod }) => pod.namespace)
  const partsOf = (members: readonly Member[], canExclude: boolean): string[] =>
    [...groupBy(members, ({ pod }) => pod.namespace)].flatMap(([namespace, own]) => {
      const isIn = new Set(own)
      const missing = (byNamespace.get(namespace) ?? []).filter(one => !isIn.has(one))
      const isWhole =
        namespace !== '' && own.some(isWithoutLabels) && missing.length <= (canExclude ? own.length - 1 : 0)
      if (!isWhole) return titlesOf(own)
      return `${canExclude ? 'every pod' : 'those'} in ${namespaceOfPods(namespace)}${but(titlesOf(missing))}`
    })
  return members => {
    const isIn = new Set(members)
    const parts = partsOf(members, true)
    const isAnywhere = members.some(({ title }) => title === OTHER_POD.title)
    const missing = partsOf(isAnywhere ? all.filter(one => !isIn.has(one)) : [], false)
    const name =
      isAnywhere && missing.length <= parts.length ? `every pod${but(missing)}` : joined(parts, 'and', identity)
    const workloads = members.flatMap(({ title, pod }) => (pod.workload ? title : []))
    return { name, ...(workloads.length > 0 && { workloads }) }
  }
}

const isWithoutLabels = ({ pod }: Member): boolean => !pod.workload && pod.labels.size === 0

const titlesOf = (members: readonly Member[]): string[] => members.map(({ title }) => title)

const but = (names: readonly string[]): string => (names.length > 0 ? ` but ${joined(names, 'and', identity)}` : '')

export function addressEnd(groups: readonly AddressGroup[]): ConnectionEnd {
  const ranges = joinRanges(groups.flatMap(one => one.ranges))
  const names = groups.flatMap(({ example }) => example.title || [])
  const bounds = ranges.map(({ family, first, last }) =>
    [first, last].map(value => formatIp({ family, value })).join('-'),
  )
  return {
    name: joined([...names, ...(ranges.length > 0 ? [addressesInWords(ranges)] : [])], 'and', identity),
    ...(ranges.length > 0 && { ranges: bounds }),
    ...(names.length > 0 && { names }),
  }
}

/** Half of IPv4, since two halves are a common way around checks for 0.0.0.0/0, or as much as the global part of IPv6. */
export function isInternet(groups: readonly AddressGroup[]): boolean {
  if (groups.some(({ example }) => example.title === ANY_NAME)) return true
  const ranges = groups.flatMap(one => one.ranges)
  return (
    countAddresses(ranges.filter(({ family }) => family === 4)) >= 1n << 31n || countAddresses(ranges) >= 1n << 125n
  )
}

/** What a pod can do if the internet is opened on a side. */
export const INTERNET = { egress: 'reach the internet', ingress: 'be reached from the internet' }
