/** Normalizes diff entries, so that they can be compared regardless of their grouping. */

import { selectPortRanges } from '../../../server/src/analyzers/shared/port-ranges.ts'
import type { ConnectionChange, ConnectionEnd, DiffPort, PermissionChange } from '../../../server/src/api/diff.ts'
import { memoize } from '../../../server/src/base/memoize.ts'
import { formatIp, parseIp } from '../../../server/src/kubernetes/ip.ts'

export type Permission = Pick<PermissionChange, 'change' | 'subject' | 'namespace' | 'rule'>
export type Connection = Pick<ConnectionChange, 'from' | 'to' | 'before' | 'after'>

/** "gained User alice in shop: get apps/deployments web" */
export const singlePermissions = (entries: readonly Permission[]): string[] =>
  entries
    .flatMap(({ change, subject, namespace, rule }) => {
      const { verbs = [], apiGroups = [], resources = [], resourceNames = [''], nonResourceURLs = [] } = rule
      const named = apiGroups.flatMap(group =>
        resources.flatMap(item => resourceNames.map(name => `${group}/${item} ${name}`)),
      )
      const who = `${subject.kind} ${subject.namespace ?? ''}/${subject.name}`
      return [...named, ...nonResourceURLs].flatMap(requestTarget =>
        verbs.map(verb => `${change} ${who} in ${namespace}: ${verb} ${requestTarget}`),
      )
    })
    .sort()

const boundsOf = memoize((range: string) => range.split('-').flatMap(text => parseIp(text) ?? []))

/** `end` is a workload, an address or a name. */
export function isIn({ workloads = [], ranges = [], names = [] }: ConnectionEnd, end: string): boolean {
  const [ip] = end.includes('/') ? [] : boundsOf(end)
  if (!ip) return workloads.includes(end) || names.includes(end)
  return ranges
    .map(boundsOf)
    .some(([first, last]) => first?.family === ip.family && last && first.value <= ip.value && ip.value <= last.value)
}

export const hasPort = (ports: readonly DiffPort[], protocol: string, port: number): boolean =>
  selectPortRanges(ports).some(one => one.protocol === protocol && one.first <= port && port <= one.last)

export const PROTOCOLS = ['TCP', 'UDP', 'SCTP'] as const

/** The workloads, and the addresses and ports on both sides of each edge of a range. */
export function edgesOf(entries: readonly Connection[]): { ends: string[]; ports: number[] } {
  const ends = entries.flatMap(({ from, to }) => [from, to])
  const addresses = ends
    .flatMap(({ ranges = [] }) => ranges.flatMap(boundsOf))
    .flatMap(({ family, value }) =>
      [value - 1n, value, value + 1n].flatMap(one =>
        one >= 0n && one < 1n << (family === 4 ? 32n : 128n) ? formatIp({ family, value: one }) : [],
      ),
    )
  const ports = entries
    .flatMap(({ before, after }) => selectPortRanges([...before, ...after]))
    .flatMap(({ first, last }) => [first - 1, first, last, last + 1])
  return {
    ends: [...new Set([...ends.flatMap(({ workloads = [] }) => workloads), ...addresses])],
    ports: [...new Set(ports)].filter(port => port > 0 && port < 65536),
  }
}

/** "+ shop/web shop/db TCP 80", for these ends and ports. Two pods of one workload are left out. */
export function singleConnections(
  entries: readonly Connection[],
  { ends, ports }: ReturnType<typeof edgesOf>,
): string[] {
  const all = entries.flatMap(({ from, to, before, after }) => {
    const changed = PROTOCOLS.flatMap(protocol =>
      ports.flatMap(port => {
        const [was, is] = [before, after].map(ranges => hasPort(ranges, protocol, port))
        return was === is ? [] : { sign: is ? '+' : '-', port: `${protocol} ${port}` }
      }),
    )
    const [sources = [], requestTargets = []] = [from, to].map(end => ends.filter(one => isIn(end, one)))
    return sources.flatMap(a =>
      requestTargets.flatMap(b => (a === b ? [] : changed.map(({ sign, port }) => `${sign} ${a} ${b} ${port}`))),
    )
  })
  return all.sort()
}
