/**
 * Compares the named ports of pods that no file shows. Port sets only have numbers, so each name gets a stand-in: a
 * number that nothing else uses. `restorePortNames` replaces the stand-ins before a set leaves the analyzer.
 */

import type { DiffPort } from '../../../api/diff.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import type { ContainerPort } from '../../../cluster/workload.ts'
import { HIGHEST, joinPortRanges, PROTOCOLS } from '../../shared/port-ranges.ts'
import { isPortName } from '../analysis/named-ports.ts'
import type { IndexedPolicy } from '../evaluate/policies.ts'
import {
  includesPort,
  intersectPorts,
  type Port,
  type PortSet,
  type Protocol,
  subtractPorts,
  toPortSet,
  unionOfPorts,
} from '../evaluate/port-set.ts'
import { protocolOfPort } from '../model/defaults.ts'
import type { PolicyPort } from '../model/model.ts'
import { allPolicyRules } from '../model/parts.ts'

type StandIn = ContainerPort & { protocol: Protocol }

export interface StandIns {
  ports: readonly StandIn[]
  /** The numbers of `ports`. */
  set: PortSet<never>
  /** The number before the first stand-in. A set that has it contains the stand-ins as part of a range, not by name. */
  base: number
}

export const PORT_NUMBERS = "the numbers of the pods' named ports"

/** Numbers the port names in the rules of `policies`. `usedPorts` are further numbers that a stand-in must not have. */
export function createStandIns(policies: readonly IndexedPolicy[], usedPorts: readonly { port: number }[]): StandIns {
  const items = policies.flatMap(({ policy }) => allPolicyRules(policy).flatMap(({ ports }) => ports))
  const names = [
    ...Map.groupBy(
      items.filter(({ port }) => typeof port === 'string' && isPortName(port)),
      ({ port }) => String(port),
    ),
  ]
  const base = names.length > 0 ? findUnusedNumbers([...items, ...usedPorts], names.length) : undefined
  if (base === undefined) return { ports: [], set: [], base: HIGHEST }
  const ports = names.flatMap(([name, uses], i) =>
    listProtocols(uses).map(protocol => ({ path: [], name, port: base + 1 + i, protocol })),
  )
  const set = unionOfPorts(ports.map(({ protocol, port }) => ({ protocol, first: port, last: port, reasons: [] })))
  return { ports, set, base }
}

/** A named port has one protocol. If no rule states it, it can be any. */
function listProtocols(uses: readonly PolicyPort[]): readonly Protocol[] {
  const stated = PROTOCOLS.filter(protocol => uses.some(use => !use.isAnyProtocol && protocolOfPort(use) === protocol))
  return stated.length > 0 ? stated : PROTOCOLS
}

/** The diff tests for DNS and for the metadata address by their numbers, which are below this one. */
const FIRST_STAND_IN = 100

/** Returns the number before `count` consecutive numbers that no rule tells apart, in as few ranges as possible. */
function findUnusedNumbers(
  used: readonly Partial<Pick<PolicyPort, 'port' | 'endPort'>>[],
  count: number,
): number | undefined {
  const ranges = [{ port: FIRST_STAND_IN, endPort: HIGHEST }, ...used].flatMap(({ port, endPort }, i) =>
    typeof port === 'number'
      ? { protocol: 'TCP' as const, first: port, last: Math.max(port, endPort ?? 0), reasons: [i] }
      : [],
  )
  return unionOfPorts(distinctBy(ranges, ({ first, last }) => `${first} ${last}`))
    .filter(({ first, last, reasons }) => reasons[0] === 0 && last - first > count)
    .sort((a, b) => a.reasons.length - b.reasons.length)[0]?.first
}

const hasPort = (set: PortSet<unknown>, port: Port): boolean => set.some(range => includesPort(range, port))

/** Returns the stand-ins that a set has by name. */
export const selectNamedPorts = (set: PortSet<unknown>, standIns: StandIns): PortSet<unknown> =>
  intersectPorts(standIns.set, set).filter(({ protocol }) => !hasPort(set, { protocol, port: standIns.base }))

/** Returns the stand-ins that a range of the set lacks. */
const selectExcludedPorts = (set: PortSet<unknown>, standIns: StandIns): PortSet<unknown> =>
  subtractPorts(standIns.set, set).filter(({ protocol }) => hasPort(set, { protocol, port: standIns.base }))

/** Returns the ranges of a set and its names, without any stand-in. */
export function restorePortNames(set: PortSet<unknown>, standIns: StandIns): DiffPort[] {
  const named = selectNamedPorts(set, standIns)
  const excluded = selectExcludedPorts(set, standIns)
  const listStandIns = (ports: PortSet<unknown>) => standIns.ports.filter(port => hasPort(ports, port))
  return [
    ...joinPortRanges(unionOfPorts([...subtractPorts(set, named), ...excluded])).map(range => {
      const except = listStandIns(intersectPorts(excluded, toPortSet([range]))).map(({ name }) => name)
      return except.length > 0 ? { ...range, except } : range
    }),
    ...listStandIns(named).map(({ protocol, name }) => ({ protocol, name })),
  ]
}

/**
 * Returns the ports of `set` that `otherSet` may contain too, because one set has a name and the other a number. A name
 * cannot stand for a whole range, and two names are taken to be two ports.
 */
export function findAmbiguousPorts(
  set: PortSet<unknown>,
  otherSet: PortSet<unknown>,
  standIns: StandIns,
): PortSet<unknown> {
  if (standIns.ports.length === 0) return []
  const [names, otherNames] = [selectNamedPorts(set, standIns), selectNamedPorts(otherSet, standIns)]
  const numbers = subtractPorts(set, names)
  return unionOfPorts([
    ...withProtocolOf(
      subtractPorts(names, selectExcludedPorts(otherSet, standIns)),
      subtractPorts(otherSet, otherNames),
    ),
    ...(numbers.every(({ first, last }) => first === last) ? withProtocolOf(numbers, otherNames) : []),
  ])
}

const withProtocolOf = (set: PortSet<unknown>, otherSet: PortSet<unknown>): PortSet<unknown> =>
  set.filter(({ protocol }) => otherSet.some(range => range.protocol === protocol))

/** Adds each of `names` that can be one of the numbers in a set, with the reasons of that number. */
export function addPossibleNames<Reason>(
  set: PortSet<Reason>,
  names: PortSet<unknown>,
  standIns: StandIns,
): PortSet<Reason> {
  const numbers = subtractPorts(set, selectNamedPorts(set, standIns))
  const possible = subtractPorts(findAmbiguousPorts(names, set, standIns), set)
  const reasonsFor = (protocol: Protocol) =>
    numbers.flatMap(range => (range.protocol === protocol ? range.reasons : []))
  return unionOfPorts([...set, ...possible.map(range => ({ ...range, reasons: reasonsFor(range.protocol) }))])
}
