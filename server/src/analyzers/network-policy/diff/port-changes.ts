/** Compares the ports that are allowed between one source and one destination before and after a change. */

import type { PortRange } from '../../../api/explanation.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import {
  mapVersions,
  otherVersion,
  type Suspect,
  VERSIONS,
  type Version,
  type Versions,
} from '../../../objects/changes.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { type Reason, uncertainPorts } from '../evaluate/decision.ts'
import {
  EVERY_PORT,
  intersectPorts,
  type PortSet,
  subtractPorts,
  toPortSet,
  unionOfPorts,
} from '../evaluate/port-set.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import type { Peer } from '../model/model.ts'
import { allowedPortsAsWritten, describeSideDependency, listDenialReasons } from '../reach/sides.ts'
import {
  addPossibleNames,
  findAmbiguousPorts,
  PORT_NUMBERS,
  type StandIns,
  selectNamedPorts,
} from './stand-in-ports.ts'
import { type Difference, listChangeSuspects } from './suspects.ts'

export type Decisions = Record<TrafficSide, Versions<SideDecision>>

/** The ports that only one version allows. Equal decisions give the same object. */
export interface PortChange extends Versions<PortRange[]> {
  /** The side that causes the change; ingress if both do. */
  side: TrafficSide
  differences: Difference[]
  suspects: Suspect[]
  dependsOn: string[]
  /** Only peers that no file resolves, such as an unknown Service in toServices, open the ports. */
  isFromUnresolvedPeer: boolean
  /**
   * The sides on which an unknown policy could cancel the change, by isolating an unselected pod or by allowing a
   * denied port.
   */
  openSides: TrafficSide[]
}

const possiblePorts = ({ mayAllow }: SideDecision): PortSet<Reason> => mayAllow

/**
 * Returns the possibly allowed ports that no rule may deny. This makes a conditional deny rule count as a change,
 * although it matches nothing as written.
 */
const undeniedPorts = ({ mayAllow, mayDeny }: SideDecision): PortSet<Reason> =>
  subtractPorts(
    mayAllow,
    mayDeny.filter(({ reasons }) => reasons.some(({ rule }) => rule)),
  )

/** Finds a change that needs one side's port name to be a number that the other side allows. */
function compareNamesWithNumbers(decisions: Decisions, standIns: StandIns): PortChange | undefined {
  if (standIns.ports.length === 0) return undefined
  const names = unionOfPorts(
    SIDES.flatMap(side =>
      VERSIONS.flatMap(version => selectNamedPorts(allowedPortsAsWritten(decisions[side][version]), standIns)),
    ),
  )
  if (names.length === 0) return undefined
  const portsOf = (decision: SideDecision) => addPossibleNames(allowedPortsAsWritten(decision), names, standIns)
  const change = compare(decisions, portsOf, standIns)
  return change && { ...change, dependsOn: [...change.dependsOn, PORT_NUMBERS] }
}

const changeFor = memoizeByObject((standIns: StandIns) =>
  memoizeByObject((a: SideDecision) =>
    memoizeByObject((b: SideDecision) =>
      memoizeByObject((c: SideDecision) =>
        memoizeByObject((d: SideDecision) => {
          const decisions = { egress: { before: a, after: b }, ingress: { before: c, after: d } }
          return (
            compare(decisions, allowedPortsAsWritten, standIns) ??
            compare(decisions, possiblePorts, standIns) ??
            compare(decisions, undeniedPorts, standIns) ??
            compareNamesWithNumbers(decisions, standIns)
          )
        }),
      ),
    ),
  ),
)

/** Returns the ports that a connection gains and loses, or undefined if both versions allow the same ports. */
export const findPortChange = (
  egress: Versions<SideDecision>,
  ingress: Versions<SideDecision>,
  standIns: StandIns,
): PortChange | undefined => changeFor(standIns)(egress.before)(egress.after)(ingress.before)(ingress.after)

const SIDES = ['ingress', 'egress'] as const

/**
 * Compares one connection in two versions. Returns the closed ports (`before`), the opened ports (`after`) and the
 * responsible rules, or undefined if nothing changes. `portsOf` defines which ports count as allowed. `openSides` are
 * the directions in which an unknown policy could cancel the change.
 */
function compare(
  decisions: Decisions,
  portsOf: typeof allowedPortsAsWritten,
  standIns: StandIns,
): PortChange | undefined {
  const allowedPorts = mapVersions(version =>
    intersectPorts(portsOf(decisions.egress[version]), portsOf(decisions.ingress[version])),
  )
  if (allowedPorts.before.length + allowedPorts.after.length === 0) return undefined
  const portsOnlyIn = mapVersions(version => subtractPorts(allowedPorts[version], allowedPorts[otherVersion(version)]))
  const sideChanges = VERSIONS.toReversed().flatMap(version =>
    SIDES.flatMap(side => {
      const allowingDecision = decisions[side][version]
      const denyingDecision = decisions[side][otherVersion(version)]
      // The changed ports that this side denies in the other version. Subtracting the complement is an intersection.
      const ports = subtractPorts(
        portsOf(allowingDecision),
        subtractPorts(EVERY_PORT, subtractPorts(portsOnlyIn[version], portsOf(denyingDecision))),
      )
      return ports.length > 0 ? { version, side, ports, shut: denyingDecision } : []
    }),
  )
  const [mainChange] = sideChanges
  if (!mainChange) return undefined
  const changedPorts = unionOfPorts([...portsOnlyIn.before, ...portsOnlyIn.after])
  const uncertainDecisions = SIDES.flatMap(side => VERSIONS.map(version => decisions[side][version])).filter(
    decision => intersectPorts(uncertainPorts(decision), changedPorts).length > 0,
  )
  const differences = sideChanges.map(({ version, ports, shut: denyingDecision }) =>
    differenceIn(version, ports, denyingDecision),
  )
  const isAmbiguous = VERSIONS.some(
    version => findAmbiguousPorts(portsOnlyIn[version], allowedPorts[otherVersion(version)], standIns).length > 0,
  )
  return {
    before: joinPortRanges(portsOnlyIn.before),
    after: joinPortRanges(portsOnlyIn.after),
    side: mainChange.side,
    differences,
    suspects: differences.flatMap(listChangeSuspects),
    dependsOn: [
      ...new Set(
        uncertainDecisions.flatMap(
          decision => describeSideDependency(decision) ?? decision.unknownConditions.map(({ on }) => on),
        ),
      ),
      ...(isAmbiguous ? [PORT_NUMBERS] : []),
    ],
    isFromUnresolvedPeer: differences.every(
      ({ open, reasons }) =>
        open === 'before' || (reasons.after.length > 0 && reasons.after.every(needsUnresolvedPeer)),
    ),
    openSides: SIDES.filter(
      side =>
        (portsOnlyIn.after.length > 0 && decisions[side].after.why === 'unselected') ||
        sideChanges.some(difference => difference.version === 'before' && difference.side === side),
    ),
  }
}

const needsUnresolvedPeer = ({ rule, matches }: Reason): boolean =>
  matches !== true && rule?.peers.some(isUnresolvedPeer) === true

/** The model has a conditional entity in place of a peer that it cannot resolve. */
const isUnresolvedPeer = ({ target, when = true }: Peer): boolean =>
  target?.type === 'entity' && when !== true && (target.name === 'all' || target.serviceTitle !== undefined)

function differenceIn(open: Version, ports: PortSet<Reason>, shut: SideDecision): Difference {
  const allowing = ports.flatMap(({ reasons }) => reasons)
  const denying = listDenialReasons(shut, subtractPorts(EVERY_PORT, ports)).filter(({ rule }) => rule)
  return {
    open,
    reasons: mapVersions(version => [...new Set(version === open ? allowing : denying)]),
    isolating: shut.byPolicies.policies.filter(({ isolates }) => isolates),
  }
}

/** Removes `ports` from the opened ports of a change. Returns undefined if no change remains. */
export function withoutOpenedPorts(change: PortChange, ports: PortSet<unknown>): PortChange | undefined {
  const after = joinPortRanges(subtractPorts(toPortSet(change.after), ports))
  return after.length + change.before.length > 0 ? { ...change, after } : undefined
}
