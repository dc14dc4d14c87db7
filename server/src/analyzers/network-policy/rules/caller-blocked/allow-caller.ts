import { listAnd } from '../../../../base/wording.ts'
import { isDns1123Label, NAMESPACE_NAME_LABEL } from '../../../../kubernetes/names.ts'
import type { FixPlan } from '../../../../yaml/change.ts'
import { atKey, type Place } from '../../../../yaml/path.ts'
import { prometheusNamespaces } from '../../analysis/admits-caller.ts'
import type { BlockedRoute } from '../../analysis/blocked-routes.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { appendNetworkRules, directionPlace, hasDirectionSection, sectionPath } from '../../model/parts.ts'

/** Where a missing ingress rule is reported. */
export const missingIngressPlace = (context: PolicyContext): Place =>
  hasDirectionSection(context, 'Ingress')
    ? atKey(sectionPath(context.policy, 'Ingress'))
    : directionPlace(context.policy, 'Ingress')

export const formatBlockedPorts = ({ ports }: BlockedRoute): string =>
  listAnd(ports.map(({ protocol, number }) => `${protocol} ${number}`))

/**
 * Returns a fix that opens the blocked ports: to the namespace of Prometheus if that is the caller and is known, and
 * otherwise to every source. The fix is not preferred, because the author decides what a policy allows.
 */
export function allowCallerFixes(
  { route: { caller }, ports: blockedPorts, pod }: BlockedRoute,
  context: PolicyContext,
): FixPlan[] {
  const ports = blockedPorts.map(({ protocol, number }) => ({ protocol, port: number }))
  const onPorts = `on port ${listAnd(ports.map(({ port }) => `${port}`))}`
  const [namespace] = caller === 'prometheus' ? context.cluster.memo(prometheusNamespaces) : []
  if (namespace === undefined || !isDns1123Label(namespace)) {
    const selectsSeveralWorkloads = context.lookup.workloads(pod.namespace, context.policy.podSelector).length > 1
    const title = `Allow every source ${onPorts}${selectsSeveralWorkloads ? ' (for all pods of this policy)' : ''}`
    return [{ title, changes: appendNetworkRules(context, 'Ingress', [{ ports }]) }]
  }
  const from = [{ namespaceSelector: { matchLabels: { [NAMESPACE_NAME_LABEL]: namespace } } }]
  const title = `Allow namespace ${namespace} ${onPorts}`
  return [{ title, changes: appendNetworkRules(context, 'Ingress', [{ from, ports }]) }]
}
