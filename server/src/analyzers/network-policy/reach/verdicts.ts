import type { ReachVerdict } from '../../../api/reach.ts'
import { joinPortRanges } from '../../shared/port-ranges.ts'
import { combineSides, uncertainPorts } from '../evaluate/decision.ts'
import { intersectPorts, subtractPorts } from '../evaluate/port-set.ts'
import { classifyPortCoverage, type NumberedSide, toReachPorts } from './sides.ts'

/** Numbers of verdicts by their two sides. Equal verdicts have the same number. */
export interface VerdictNumbers {
  verdicts: ReachVerdict[]
  numberOf(egress: NumberedSide, ingress: NumberedSide): number
}

/**
 * Creates a table that interns verdicts. With `isBrief`, denials omit their policies: if each of a thousand workloads
 * has its own policy, the denied pairs then share a few verdicts instead of a million.
 */
export function createVerdictTable(isBrief: boolean): VerdictNumbers {
  const verdicts: ReachVerdict[] = []
  const numbersByEgress: Map<NumberedSide, number>[] = []
  function intern(egress: NumberedSide, ingress: NumberedSide): number {
    const numbersByIngress = numbersByEgress[egress.number] ?? new Map<NumberedSide, number>()
    const verdictNumber = numbersByIngress.get(ingress)
    if (verdictNumber !== undefined) return verdictNumber
    numbersByEgress[egress.number] = numbersByIngress.set(ingress, verdicts.length)
    return verdicts.push(verdictOf(egress, ingress)) - 1
  }
  return {
    verdicts,
    numberOf: (egress, ingress) =>
      isBrief && (isCertainDenial(egress) || isCertainDenial(ingress))
        ? intern(egress.unnamed ?? egress, ingress.unnamed ?? ingress)
        : intern(egress, ingress),
  }
}

export const isCertainDenial = ({ result }: NumberedSide): boolean =>
  result.allowed === 'none' && result.dependsOn === undefined

/**
 * Combines two sides into a verdict. Both must allow a port, so a certain denial on one side overrides any uncertainty
 * on the other.
 */
function verdictOf(egress: NumberedSide, ingress: NumberedSide): ReachVerdict {
  const ports = intersectPorts(egress.ports, ingress.ports)
  const mayDepend = [egress, ingress].some(({ result }) => result.allowed === 'depends' || result.dependsOn)
  const isUncertain =
    mayDepend &&
    !isCertainDenial(egress) &&
    !isCertainDenial(ingress) &&
    uncertainPorts(combineSides(egress.decision, ingress.decision)).length > 0
  const combinedDecision = isUncertain ? combineSides(egress.decision, ingress.decision) : undefined
  const certainlyAllowedPorts = combinedDecision
    ? joinPortRanges(subtractPorts(combinedDecision.mayAllow, combinedDecision.mayDeny))
    : []
  return {
    allowed: isUncertain ? 'depends' : classifyPortCoverage(ports),
    ports: toReachPorts(ports, rules => [...rules]),
    ...(certainlyAllowedPorts.length > 0 && { certain: certainlyAllowedPorts }),
    ...(combinedDecision && { possible: joinPortRanges(combinedDecision.mayAllow) }),
    egress: egress.result,
    ingress: ingress.result,
  }
}
