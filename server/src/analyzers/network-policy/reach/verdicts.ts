import type { ReachVerdict } from '../../../api/reach.ts'
import { intersectionOf, isEvery } from './port-set.ts'
import type { EvaluatedSide } from './sides.ts'

/** Numbers of verdicts by their two sides. Equal verdicts have the same number. */
export interface VerdictNumbers {
  all: ReachVerdict[]
  numberOf(egress: EvaluatedSide, ingress: EvaluatedSide): number
}

/**
 * `isBrief`: denials do not name their policies. If each of a thousand workloads has its own policy, there are then a few
 * verdicts for the denied pairs instead of a million.
 */
export function createVerdicts(isBrief: boolean): VerdictNumbers {
  const all: ReachVerdict[] = []
  const known: Map<EvaluatedSide, number>[] = []
  function intern(egress: EvaluatedSide, ingress: EvaluatedSide): number {
    const numbers = known[egress.number] ?? new Map<EvaluatedSide, number>()
    const found = numbers.get(ingress)
    if (found !== undefined) return found
    known[egress.number] = numbers.set(ingress, all.length)
    return all.push(verdictOf(egress, ingress)) - 1
  }
  return {
    all,
    numberOf: (egress, ingress) =>
      isBrief && (denies(egress) || denies(ingress))
        ? intern(egress.unnamed ?? egress, ingress.unnamed ?? ingress)
        : intern(egress, ingress),
  }
}

export const denies = ({ evaluated }: EvaluatedSide): boolean =>
  evaluated.allowed === 'none' && evaluated.dependsOn === undefined

/** Both ends must allow the connection, so one that denies it for certain decides. */
function verdictOf(egress: EvaluatedSide, ingress: EvaluatedSide): ReachVerdict {
  const sides = [egress.evaluated, ingress.evaluated]
  const ports = [...intersectionOf(egress.ports, ingress.ports)]
  const isDenied = denies(egress) || denies(ingress)
  const isOpen = sides.some(({ allowed, dependsOn }) => allowed === 'depends' || dependsOn !== undefined)
  const asWritten = ports.length === 0 ? 'none' : isEvery(ports) ? 'all' : 'some'
  const allowed = isOpen && !isDenied ? 'depends' : asWritten
  return { allowed, ports, egress: egress.evaluated, ingress: ingress.evaluated }
}
