import type { FixPlan } from '../../../yaml/change.ts'
import { atKey, type Path } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { coversSelector } from '../analysis/covers.ts'
import { selectPoliciesOfOtherKinds } from '../analysis/pod-policies.ts'
import { isOtherPolicy, type PolicyContext } from '../analysis/policy-context.ts'
import { selectedPods } from '../analysis/selected-pods.ts'
import { namespaceOfPolicy } from '../model/defaults.ts'
import { hasDirectionSection, policySpecPath, sectionPath } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/implied-ingress-isolation',
  severity: 'warning',
  docs: {
    finds: 'An egress policy that also blocks all ingress traffic, because it does not set policyTypes.',
    why: 'Without policyTypes, a policy always isolates its pods for ingress, even if it has only egress rules. A policy that is meant only for egress then also blocks all ingress traffic to the same pods.',
    exceptions: [
      'The policy has the key "ingress", even with an empty list.',
      'Another policy in the checked files already isolates the same pods for ingress.',
    ],
    fixes:
      'One quick fix adds policyTypes with only Egress. The other quick fix lists both Ingress and Egress, which keeps ingress blocked.',
    bad: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: worker
egress:
  - {}`,
      'worker-egress',
    ),
    good: networkPolicyExample(
      `podSelector:
  matchLabels:
    app: worker
policyTypes: [Egress]
egress:
  - {}`,
      'worker-egress',
    ),
  },
  messages: {
    implied:
      'Without policyTypes this policy also blocks all ingress to the selected pods. If that is not intended, set policyTypes: [Egress].',
  },
  check(context, { report }) {
    const { policy } = context
    if (policy.incomplete || policy.policyTypes.length > 0 || policy.egress.length === 0) return
    if (hasDirectionSection(context, 'Ingress') || isIsolatedAnyway(context)) return
    const spec = policySpecPath(policy)
    report(
      'implied',
      atKey(sectionPath(policy, 'Egress')),
      {},
      { fixes: [withTypes(spec, ['Egress']), withTypes(spec, ['Ingress', 'Egress'])] },
    )
  },
})

/**
 * Checks whether other policies already isolate all of this policy's pods for ingress: admin or Cilium policies, or a
 * NetworkPolicy that lists Ingress explicitly.
 */
const isIsolatedAnyway = (context: PolicyContext): boolean =>
  selectedPods(context).every(pod =>
    selectPoliciesOfOtherKinds(pod, 'Ingress', context).some(({ isolates }) => isolates),
  ) ||
  context.lookup
    .policies(namespaceOfPolicy(context.policy), context.policy.podSelector.matchLabels)
    .some(
      otherPolicy =>
        isOtherPolicy(context, otherPolicy) &&
        otherPolicy.policy.policyTypes.includes('Ingress') &&
        coversSelector(otherPolicy.policy.podSelector, context.policy.podSelector),
    )

const withTypes = (path: Path, value: string[]): FixPlan => ({
  title: `Add policyTypes: [${value.join(', ')}]`,
  changes: [{ op: 'insert', path, key: 'policyTypes', value, before: 'egress' }],
})
