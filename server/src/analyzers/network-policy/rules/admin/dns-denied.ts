import { atEntry } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { findDnsDenial } from '../../analysis/dns.ts'
import { isDecidedElsewhere } from '../../analysis/pod-policies.ts'
import type { PolicyContext } from '../../analysis/policy-context.ts'
import { samplePods } from '../../analysis/selected-pods.ts'
import { findCheckedPolicy, policySelectorAsPeer } from './subject.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    denied:
      'This rule also denies the cluster DNS, so {pods} cannot resolve names. Allow port 53 (UDP and TCP) in an earlier rule.',
  },
  check(context, { report }) {
    const checkedPolicy = findCheckedPolicy(context)
    if (!checkedPolicy?.policy.egress.some(({ action }) => action === 'Deny')) return
    // NetworkPolicies override the Baseline tier, so a Baseline policy is only checked against known workloads.
    const pods = samplePods(policySelectorAsPeer(checkedPolicy.policy), context).filter(
      ({ workload }) => workload || checkedPolicy.tier === 'Admin',
    )
    for (const pod of pods) {
      const { indexed, rule } = findDnsDenial(pod, context) ?? {}
      if (indexed !== checkedPolicy || !rule || isDecidedElsewhere(pod, 'Egress', context)) continue
      const which = pod.workload ? `pods such as "${pod.workload.name}"` : 'the selected pods'
      return report('denied', atEntry(rule.path), { pods: which })
    }
  },
})
