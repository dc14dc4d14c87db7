import { once } from '../../../../base/memoize.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { mayReachDns } from '../../analysis/dns.ts'
import { isDecidedElsewhere } from '../../analysis/pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../../analysis/policy-context.ts'
import { createEndpointCache } from '../../analysis/selected-pods.ts'
import { CLUSTER_WIDE, type IndexedPolicy } from '../../evaluate/policies.ts'
import type { NetworkPolicyRule } from '../../model/model.ts'
import { listMissingDnsRules } from './unlearned-names.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    allow:
      'Pods such as "{pod}" cannot resolve DNS names: no egress rule allows the cluster DNS (port 53, UDP and TCP).',
    deny: 'Pods such as "{pod}" cannot resolve DNS names: a deny rule also denies all egress that no rule allows. Set enableDefaultDeny.egress to false.',
  },
  check(context, { report }) {
    if (!isFinalObject(context.object)) return
    for (const checkedPolicy of context.index.adminAndCiliumPolicies.filter(
      indexed => !isOtherPolicy(context, indexed),
    )) {
      const rule =
        checkedPolicy.policy.egress.find(needsNames) ??
        checkedPolicy.policy.egress.find(
          egressRule => egressRule.action && !egressRule.noMatch && egressRule.when === true,
        )
      const pod =
        rule &&
        checkedPolicy.policy.extension?.isolates.includes('Egress') &&
        findWorkloadWithoutDns(checkedPolicy, context)
      if (pod) report(rule.action ? 'deny' : 'allow', atKey(rule.path.slice(0, -1)), { pod: pod.name })
    }
  },
})

/**
 * Checks whether a rule allows pods or DNS names, which implies that clients need DNS. Addresses and entities can be
 * reached without it.
 */
const needsNames = ({ action, peers }: NetworkPolicyRule): boolean =>
  !action && peers.some(({ podSelector, target }) => podSelector || target?.type === 'domain')

/**
 * Finds a workload that the policy selects and that cannot reach the cluster DNS, unless another check reports the
 * problem.
 */
function findWorkloadWithoutDns(checkedPolicy: IndexedPolicy, context: PolicyContext) {
  const { cluster, evaluator } = context
  const workloads =
    checkedPolicy.namespace === CLUSTER_WIDE ? cluster.workloads : cluster.workloadsIn(checkedPolicy.namespace)
  const policiesWithoutDnsRule = once(() => new Set(listMissingDnsRules(context).map(({ names }) => names.indexed)))
  return workloads.find(workload => {
    if (workload.hostNetwork || workload.incomplete) return false
    const pod = cluster.memo(createEndpointCache)(workload)
    const policies = evaluator.policies('egress', pod)
    // The problem is reported on the NetworkPolicy with egress rules instead, where it has a fix.
    if (policies.some(({ indexed: { policy } }) => !policy.extension && policy.egress.length > 0)) return false
    const isSelected = policies.some(selected => selected.indexed === checkedPolicy && selected.selects === true)
    if (!isSelected || mayReachDns(pod, 'UDP', context) || isDecidedElsewhere(pod, 'Egress', context)) return false
    // The missing dns rule is reported instead, and its fix also allows DNS.
    return !policies.some(({ indexed }) => policiesWithoutDnsRule().has(indexed))
  })
}
