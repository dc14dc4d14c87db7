/** Compares what the evaluators of two versions decide about one connection. */
import type { PortRange } from '../../../api/explanation.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import {
  forVersions,
  otherVersion,
  type Suspect,
  VERSIONS,
  type Version,
  type Versions,
} from '../../../objects/changes.ts'
import { joinPorts } from '../../port-ranges.ts'
import { type Reason, uncertainPorts } from '../evaluate/decision.ts'
import { differenceOf, EVERY_PORT, intersectionOf, type PortSet, type Protocol, unionOf } from '../evaluate/port-set.ts'
import type { TrafficSide } from '../evaluate/selection.ts'
import type { SideDecision } from '../evaluate/side-decision.ts'
import { denialsOf, dependencyOf, portsAsWritten } from '../reach/sides.ts'
import { type Difference, suspectsOf } from './suspects.ts'

export type Decisions = Record<TrafficSide, Versions<SideDecision>>

/** The ports that only one version allows. Equal decisions give the same object. */
export interface PortChange extends Versions<PortRange[]> {
  /** The side that causes it; ingress if both do. */
  side: TrafficSide
  differences: Difference[]
  suspects: Suspect[]
  dependsOn: string[]
  /** The sides on which a further policy could undo it: it can isolate a pod that none selects, or allow what is denied. */
  openSides: TrafficSide[]
}

const possiblePorts = ({ mayAllow }: SideDecision): PortSet<Reason> => mayAllow

/** A rule that may deny is a change too, although it matches nothing as written. */
const undeniedPorts = ({ mayAllow, mayDeny }: SideDecision): PortSet<Reason> =>
  differenceOf(
    mayAllow,
    mayDeny.filter(({ reasons }) => reasons.some(({ rule }) => rule)),
  )

const changeFor = memoizeByObject((a: SideDecision) =>
  memoizeByObject((b: SideDecision) =>
    memoizeByObject((c: SideDecision) =>
      memoizeByObject((d: SideDecision) => {
        const decisions = { egress: { before: a, after: b }, ingress: { before: c, after: d } }
        return (
          compare(decisions, portsAsWritten) ?? compare(decisions, possiblePorts) ?? compare(decisions, undeniedPorts)
        )
      }),
    ),
  ),
)

/** undefined if the same ports are allowed. */
export const portChange = (egress: Versions<SideDecision>, ingress: Versions<SideDecision>): PortChange | undefined =>
  changeFor(egress.before)(egress.after)(ingress.before)(ingress.after)

const SIDES = ['ingress', 'egress'] as const

function compare(decisions: Decisions, portsOf: typeof portsAsWritten): PortChange | undefined {
  const allowed = forVersions(version =>
    intersectionOf(portsOf(decisions.egress[version]), portsOf(decisions.ingress[version])),
  )
  if (allowed.before.length + allowed.after.length === 0) return undefined
  const only = forVersions(version => differenceOf(allowed[version], allowed[otherVersion(version)]))
  const differing = VERSIONS.toReversed().flatMap(version =>
    SIDES.flatMap(side => {
      const [open, shut] = [decisions[side][version], decisions[side][otherVersion(version)]]
      const ports = differenceOf(portsOf(open), differenceOf(EVERY_PORT, differenceOf(only[version], portsOf(shut))))
      return ports.length > 0 ? { version, side, ports, shut } : []
    }),
  )
  const [first] = differing
  if (!first) return undefined
  const changed = unionOf([...only.before, ...only.after])
  const uncertainDecisions = SIDES.flatMap(side => VERSIONS.map(version => decisions[side][version])).filter(
    decision => intersectionOf(uncertainPorts(decision), changed).length > 0,
  )
  const differences = differing.map(({ version, ports, shut }) => differenceIn(version, ports, shut))
  return {
    before: joinPorts(only.before),
    after: joinPorts(only.after),
    side: first.side,
    differences,
    suspects: differences.flatMap(suspectsOf),
    dependsOn: [
      ...new Set(uncertainDecisions.flatMap(decision => dependencyOf(decision) ?? decision.gaps.map(({ on }) => on))),
    ],
    openSides: SIDES.filter(
      side =>
        (only.after.length > 0 && decisions[side].after.why === 'unselected') ||
        differing.some(difference => difference.version === 'before' && difference.side === side),
    ),
  }
}

function differenceIn(open: Version, ports: PortSet<Reason>, shut: SideDecision): Difference {
  const allowing = ports.flatMap(({ reasons }) => reasons)
  const denying = denialsOf(shut, differenceOf(EVERY_PORT, ports)).filter(({ rule }) => rule)
  return {
    open,
    reasons: forVersions(version => [...new Set(version === open ? allowing : denying)]),
    isolating: shut.byPolicies.policies.filter(({ isolates }) => isolates),
  }
}

/** undefined if nothing else changes. */
export function withoutOpened(
  change: PortChange,
  ports: readonly { protocol: Protocol; port: number }[],
): PortChange | undefined {
  const opened = change.after.map(range => ({ ...range, reasons: [] }))
  const left = unionOf(ports.map(({ protocol, port }) => ({ protocol, first: port, last: port, reasons: [] })))
  const after = joinPorts(differenceOf(opened, left))
  return after.length + change.before.length > 0 ? { ...change, after } : undefined
}
