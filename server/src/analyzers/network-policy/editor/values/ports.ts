import type { Path } from '../../../../yaml/path.ts'
import type { ValueSuggestion } from '../../../contract/editing.ts'
import { formatShortList, unquoted } from '../../../shared/quoting.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { destinationsOfRule } from '../../analysis/selected-pods.ts'
import { protocolOfPort } from '../../model/defaults.ts'
import type { NetworkPolicyRule } from '../../model/model.ts'
import { allPolicyRules } from '../../model/parts.ts'
import { workloadTitle } from '../found.ts'

/** Common ports, suggested if the files have none. */
const USUAL: Readonly<Record<string, readonly [number: number, detail: string][]>> = {
  TCP: [
    [443, 'HTTPS'],
    [80, 'HTTP'],
    [53, 'DNS'],
    [6443, 'kube-apiserver'],
    [5432, 'PostgreSQL'],
    [3306, 'MySQL'],
    [6379, 'Redis'],
  ],
  UDP: [[53, 'DNS']],
}

/** Ports of the pods that the rule applies to, by number and by name. */
export function suggestPolicyPorts(context: PolicyContext, path: Path): ValueSuggestion[] {
  const rule = allPolicyRules(context.policy).find(candidateRule => isBelowPath(candidateRule.path, path))
  const port = rule?.ports.find(policyPort => isBelowPath(policyPort.path, path))
  if (!rule || !port) return []
  const protocol = protocolOfPort(port)
  const suggestions = containerPorts(rule, context, protocol)
  if (suggestions.length > 0) return suggestions
  return (USUAL[protocol] ?? []).map(([number, detail]) => ({ value: String(number), isNumber: true, detail }))
}

const isBelowPath = (outer: Path, path: Path): boolean => outer.every((step, i) => path[i] === step)

interface PortUse {
  isNumber: boolean
  names: Set<string>
  holders: Set<string>
}

/** Suggests the container ports of the rule's destinations: numbers before names, and the most common first. */
function containerPorts(rule: NetworkPolicyRule, context: PolicyContext, protocol: string): ValueSuggestion[] {
  const usesByPort = new Map<string, PortUse>()
  for (const workload of destinationsOfRule(rule, context)) {
    for (const port of workload.ports.filter(containerPort => containerPort.protocol === protocol)) {
      recordPortUse(usesByPort, String(port.port), true, port.name, workloadTitle(workload))
      if (port.name !== '') recordPortUse(usesByPort, port.name, false, String(port.port), workloadTitle(workload))
    }
  }
  return [...usesByPort]
    .sort(([, a], [, b]) => Number(b.isNumber) - Number(a.isNumber) || b.holders.size - a.holders.size)
    .map(([value, { isNumber, names, holders }]) => ({
      value,
      ...(isNumber && { isNumber }),
      detail: [formatShortList([...names], unquoted), formatShortList([...holders], unquoted)]
        .filter(Boolean)
        .join(' · '),
    }))
}

/** Records that a workload has the port `value`. `alias` is the name of a port number ("" if none), or vice versa. */
function recordPortUse(
  usesByPort: Map<string, PortUse>,
  value: string,
  isNumber: boolean,
  alias: string,
  workloadName: string,
): void {
  const portUse = usesByPort.get(value) ?? { isNumber, names: new Set(), holders: new Set() }
  if (alias !== '') portUse.names.add(alias)
  portUse.holders.add(workloadName)
  usesByPort.set(value, portUse)
}
