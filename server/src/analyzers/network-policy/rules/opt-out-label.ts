import { isFinalObject } from '../../../objects/object.ts'
import { meetsRequirement } from '../../../objects/selectors.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import { listOptOutConditions } from '../analysis/coverage.ts'
import {
  findIsolatingPolicies,
  isRestrictedByOtherKind,
  isWorkloadUnprotected,
  toPodEndpoint,
} from '../analysis/pod-policies.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { isolatesDirection, namespaceOfPolicy } from '../model/defaults.ts'
import { DIRECTIONS } from '../model/parts.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/opt-out-label',
  preset: 'security',
  severity: 'warning',
  docs: {
    finds: 'A policy that pods can escape by setting a label.',
    why: 'A podSelector that uses only NotIn or DoesNotExist selects all pods except the pods with a certain label. Anyone who can create pods can set that label and escape the policy. Select all pods instead, and add a second policy that allows the extra traffic that some pods need.',
    exceptions: ['Another policy isolates the pods that have the label.'],
    fixes: 'The quick fix changes the podSelector so that it selects all pods. The fix is not applied automatically.',
    bad: networkPolicyExample(
      `podSelector:
  matchExpressions:
    - key: isolation-off
      operator: DoesNotExist
policyTypes: [Ingress]`,
      'default-deny',
    ),
    good: networkPolicyExample('podSelector: {}\npolicyTypes: [Ingress]', 'default-deny'),
  },
  messages: {
    open: 'Anyone who can create pods here can avoid this policy with the label "{key}". Select all pods.',
    used: 'Anyone who can create pods here can avoid this policy with the label "{key}", as {kind} "{name}" does. Select all pods.',
  },
  check(context, { report }) {
    const { policy, object, cluster } = context
    if (policy.incomplete || !isFinalObject(object)) return
    const namespace = namespaceOfPolicy(policy)
    const directions = DIRECTIONS.filter(direction => isolatesDirection(policy, direction))
    const condition = listOptOutConditions(policy).find(({ key, values: [value = 'true'] }) => {
      const pod = toPodEndpoint({ namespace, labels: new Map([[key, value]]) }, cluster)
      return directions.some(
        direction =>
          findIsolatingPolicies(pod, direction, context)?.length === 0 &&
          !isRestrictedByOtherKind(pod, direction, context),
      )
    })
    if (!condition) return
    const users = cluster.workloadsIn(namespace).filter(({ labels }) => !meetsRequirement(labels, condition))
    const user = users.find(pod => directions.some(direction => isWorkloadUnprotected(pod, direction, context)))
    const data = { key: condition.key, ...(user && { kind: user.kind, name: user.name }) }
    report(user ? 'used' : 'open', atValue([...condition.path, 'key']), data, {
      fixes: [{ title: 'Select all pods', changes: [{ op: 'set', path: policy.podSelector.path, value: {} }] }],
    })
  },
})
