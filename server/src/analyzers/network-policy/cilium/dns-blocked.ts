import { isFinal } from '../../../objects/object.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineCheck } from '../../rule.ts'
import { mayReachDns } from '../dns.ts'
import { CLUSTER_WIDE, type IndexedPolicy } from '../evaluate/policies.ts'
import type { NetworkPolicyRule } from '../model.ts'
import { isElsewhereDecided } from '../pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../policy-context.ts'
import { createEndpoints } from '../selected-pods.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    allow:
      'Pods such as "{pod}" cannot resolve DNS names: no egress rule allows the cluster DNS (port 53, UDP and TCP).',
    deny: 'Pods such as "{pod}" cannot resolve DNS names: a deny rule also denies all egress that no rule allows. Set enableDefaultDeny.egress to false.',
  },
  check(target, { report }) {
    if (!isFinal(target.object)) return
    for (const own of target.index.ofOtherKinds.filter(one => !isOtherPolicy(target, one))) {
      const rule =
        own.policy.egress.find(needsNames) ??
        own.policy.egress.find(one => one.action && !one.noMatch && one.when === true)
      const pod = rule && own.policy.extension?.isolates.includes('Egress') && findBlocked(own, target)
      if (pod) report(rule.action ? 'deny' : 'allow', atKey(rule.path.slice(0, -1)), { pod: pod.name })
    }
  },
})

/** Addresses and entities can be reached without DNS. */
const needsNames = ({ action, peers }: NetworkPolicyRule): boolean =>
  !action && peers.some(({ podSelector, target }) => podSelector || target?.type === 'domain')

function findBlocked(own: IndexedPolicy, target: PolicyContext) {
  const { cluster, evaluator } = target
  const workloads = own.namespace === CLUSTER_WIDE ? cluster.workloads : cluster.workloadsIn(own.namespace)
  return workloads.find(workload => {
    if (workload.hostNetwork || workload.incomplete) return false
    const pod = cluster.memo(createEndpoints)(workload)
    const policies = evaluator.policies('egress', pod)
    // A NetworkPolicy with egress rules reports it, and has a fix.
    if (policies.some(({ indexed: { policy } }) => !policy.extension && policy.egress.length > 0)) return false
    const isSelected = policies.some(one => one.indexed === own && one.selects === true)
    return isSelected && !mayReachDns(pod, 'UDP', target) && !isElsewhereDecided(pod, 'Egress', target)
  })
}
