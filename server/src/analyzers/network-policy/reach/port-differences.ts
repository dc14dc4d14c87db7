/** Compares the verdicts that two installations have for one connection. */

import type { ReachVerdict } from '../../../api/reach.ts'
import { memoizeByObject } from '../../../base/memoize.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { type PortSet, subtractPorts, toPortSet, unionOfPorts } from '../evaluate/port-set.ts'

export interface PortDifference {
  /** With the numbers of the rules that allow them. */
  ports: PortSet<number>
  isUncertain: boolean
  /** For extra ports that are uncertain, the unknowns that decide them. */
  dependsOn?: string[]
  /** Equal for the same ports and certainty. */
  key: string
}

/** The ports that `verdict` allows or may allow, and `otherVerdict` does not. Without `otherVerdict`, that is all of them. */
export const findExtraPorts = (
  verdict: ReachVerdict,
  otherVerdict: ReachVerdict | undefined,
): readonly PortDifference[] =>
  verdict.allowed === 'none' || otherVerdict?.allowed === 'all' ? [] : extraPortsOf(verdict)(otherVerdict ?? NO_VERDICT)

/** The ports that `verdict` allows, and `otherVerdict` denies or may deny. */
export const findDeniedPorts = (
  verdict: ReachVerdict,
  otherVerdict: ReachVerdict | undefined,
): readonly PortDifference[] =>
  verdict.allowed === 'none' || !otherVerdict || otherVerdict.allowed === 'all'
    ? []
    : deniedPortsOf(verdict)(otherVerdict)

/** Whether a difference has all ports of a verdict. */
export const hasAllPortsOf = (verdict: ReachVerdict, { ports }: PortDifference): boolean =>
  subtractPorts(writtenPorts(verdict), ports).length === 0

type Ports = Pick<ReachVerdict, 'allowed' | 'ports' | 'certain' | 'possible'>

const NO_VERDICT: Ports = { allowed: 'none', ports: [] }

const extraPortsOf = memoizeByObject((verdict: ReachVerdict) =>
  memoizeByObject((otherVerdict: Ports): PortDifference[] => {
    const extra = subtractPorts(writtenPorts(verdict), writtenPorts(otherVerdict))
    const doubted = subtractPorts(
      unionOfPorts([...extra, ...subtractPorts(possiblePorts(verdict), possiblePorts(otherVerdict))]),
      certainPorts(verdict),
    )
    const dependsOn = [...new Set([verdict.egress, verdict.ingress].flatMap(side => side.dependsOn ?? []))]
    return [
      ...toDifferences(subtractPorts(extra, doubted), false),
      ...toDifferences(doubted, true).map(difference => ({
        ...difference,
        dependsOn,
        key: `${difference.key} ${dependsOn}`,
      })),
    ]
  }),
)

const deniedPortsOf = memoizeByObject((verdict: ReachVerdict) =>
  memoizeByObject((otherVerdict: ReachVerdict): PortDifference[] => {
    const missing = subtractPorts(writtenPorts(verdict), writtenPorts(otherVerdict))
    const denied = subtractPorts(missing, possiblePorts(otherVerdict))
    const doubted = unionOfPorts([...missing, ...subtractPorts(certainPorts(verdict), certainPorts(otherVerdict))])
    return [...toDifferences(denied, false), ...toDifferences(subtractPorts(doubted, denied), true)]
  }),
)

const toDifferences = (ports: PortSet<number>, isUncertain: boolean): PortDifference[] =>
  ports.length > 0 ? [{ ports, isUncertain, key: JSON.stringify([joinPortRanges(ports), isUncertain]) }] : []

const writtenPorts = ({ ports, certain = [] }: Ports): PortSet<number> =>
  unionOfPorts([...ports.map(({ rules, ...range }) => ({ ...range, reasons: rules })), ...toPortSet(certain)])

const certainPorts = (verdict: Ports): PortSet<number> =>
  verdict.allowed === 'depends' ? toPortSet(verdict.certain ?? []) : writtenPorts(verdict)

const possiblePorts = (verdict: Ports): PortSet<number> =>
  verdict.possible ? toPortSet(verdict.possible) : writtenPorts(verdict)
