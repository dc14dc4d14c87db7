import { meets, type SelectorRequirement } from '../../../objects/selectors.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineRule } from '../../rule.ts'
import { optOutsOf } from '../coverage.ts'
import { isolates, namespaceOf } from '../defaults.ts'
import { networkPolicyExample } from '../example.ts'
import { MOST_COMPARED } from '../lookup.ts'
import { rulesForDirection } from '../model.ts'
import { DIRECTIONS } from '../parts.ts'
import { isFinal, isolatingPolicies, policiesOfWorkload } from '../pod-policies.ts'
import type { PolicyContext } from '../policy-context.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/opt-out-label',
  severity: 'warning',
  docs: {
    finds: 'A policy for all pods except those with a label, which no other policy isolates.',
    why: 'Anyone who can create pods also chooses their labels, so the isolation is voluntary. Select all pods, and allow what some of them need in a second policy.',
    ignores:
      'Labels whose pods another policy isolates. The severity is information if the label names an application, or if the policy has rules and no workload in the checked files uses the label.',
    fixes: 'Selects all pods. Not applied automatically.',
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
  check(review, { report }) {
    const { policy, object, cluster } = review
    if (policy.partial || !isFinal(object)) return
    const namespace = namespaceOf(policy)
    const directions = DIRECTIONS.filter(one => isolates(policy, one))
    const condition = optOutsOf(policy)
      .slice(0, ENOUGH)
      .find(({ key, values: [value = 'true'] }) =>
        directions.some(
          one => isolatingPolicies({ namespace, labels: new Map([[key, value]]) }, one, review)?.length === 0,
        ),
      )
    if (!condition) return
    const users = cluster
      .workloadsIn(namespace)
      .slice(0, MOST_COMPARED)
      .filter(({ labels }) => !meets(labels, condition))
    const user = users.find(pod => directions.some(one => policiesOfWorkload(pod, one, review)?.length === 0))
    const isDefaultDeny = directions.every(one => rulesForDirection(policy, one).length === 0)
    const data = { key: condition.key, ...(user && { kind: user.kind, name: user.name }) }
    report(user ? 'used' : 'open', atValue([...condition.path, 'key']), data, {
      severity: isSwitch(condition) && (user || isDefaultDeny) ? 'warning' : 'information',
      fixes: [{ title: 'Select all pods', changes: [{ op: 'set', path: policy.podSelector.path, value: {} }] }],
    })
  },
})

/** At most this many conditions are checked. */
const ENOUGH = 5

const SWITCHES =
  /isolat|polic|netpol|firewall|exempt|skip|bypass|opt-?out|unrestricted|disable|ignore|exclude|debug|trusted/i

/** Other labels name an application or an operator's pods, which may bring a policy of their own. */
const isSwitch = ({ key, values }: SelectorRequirement): boolean => [key, ...values].some(word => SWITCHES.test(word))
