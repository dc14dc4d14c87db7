/** Compares the connections of several installations. */

import type { Reach, ReachVerdict } from '../../../api/reach.ts'
import { titleOfTarget } from '../../../api/target-names.ts'
import { listFirstNames } from '../../../base/wording.ts'
import { listAllowedElsewhere } from './allowed-elsewhere.ts'
import {
  classifyEnds,
  compareLists,
  DIRECTIONS,
  findOtherVerdict,
  listAddressParts,
  listConnectedClasses,
  type NamedReach,
} from './compared-pairs.ts'
import { markDeniedConnections } from './denied-elsewhere.ts'
import { findDeniedPorts, findExtraPorts } from './port-differences.ts'
import type { ProbedReach } from './probe.ts'

/** Adds what only other installations allow to the shown list, and marks the connections that they deny. */
export function withOtherInstallations({ name, reach: shown }: NamedReach, others: readonly NamedReach[]): Reach {
  const { probe, ...reach } = shown
  const compared = others.filter(installation => installation.reach.inScope > 0)
  if (compared.length === 0) return reach
  const differences = {
    ...markDeniedConnections(shown, compared),
    ...listAllowedElsewhere(
      shown,
      compared.filter(({ onlyDenies }) => !onlyDenies),
    ),
  }
  const isDifferent = Object.keys(differences).length > 0
  const notes = describeUncompared(reach, compared)
  if (!isDifferent && notes.length === 0) return reach
  return {
    ...reach,
    installation: name,
    ...differences,
    dependsOn: [
      ...new Set([...(isDifferent ? [`whether ${titleOfTarget(name)} is applied`] : []), ...reach.dependsOn]),
    ],
    notes: [...reach.notes, ...notes],
  }
}

export const deniesConnection = (shown: NamedReach['reach'], reach: NamedReach['reach']): boolean =>
  reach.inScope > 0 && markDeniedConnections(shown, [{ name: '', reach }]) !== undefined

/** The shown list already counts the workloads that it leaves out. */
function describeUncompared({ leftOut }: Reach, others: readonly NamedReach[]): string[] {
  const names = others.filter(({ reach }) => reach.leftOut > leftOut).map(({ name }) => titleOfTarget(name))
  return names.length > 0
    ? [`Some workloads of ${listFirstNames(names)} were not compared, because there are too many`]
    : []
}

/** Whether neither list has a connection or a port that the other lacks, among the ends that both installations have. */
export const hasSameConnections = (a: ProbedReach, b: ProbedReach): boolean =>
  a.inScope === 0 || b.inScope === 0 || (allowsNothingMore(a, b) && allowsNothingMore(b, a))

function allowsNothingMore(list: ProbedReach, otherList: ProbedReach): boolean {
  const comparison = compareLists(list, otherList)
  const classes = classifyEnds(list, [comparison])
  for (const { ends, verdict } of listConnectedClasses(list, classes))
    if (allowsMore(verdict, findOtherVerdict(comparison, ends))) return false
  return !classes.some(
    ([end]) =>
      end < list.inScope &&
      DIRECTIONS.some(direction =>
        listAddressParts(comparison, end, direction).some(part => allowsMore(part.verdict, part.otherVerdict)),
      ),
  )
}

const allowsMore = (verdict: ReachVerdict, otherVerdict: ReachVerdict | undefined): boolean =>
  otherVerdict !== undefined &&
  (findExtraPorts(verdict, otherVerdict).length > 0 || findDeniedPorts(verdict, otherVerdict).length > 0)
