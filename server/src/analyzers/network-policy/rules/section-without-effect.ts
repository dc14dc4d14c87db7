import type { FixPlan } from '../../../yaml/change.ts'
import { atKey } from '../../../yaml/path.ts'
import { defineRule } from '../../contract/rule.ts'
import type { PolicyContext } from '../analysis/policy-context.ts'
import { isolatesDirection } from '../model/defaults.ts'
import { type Direction, type NetworkPolicy, rulesForDirection } from '../model/model.ts'
import { DIRECTIONS, hasDirectionSection, policySpecPath, SECTIONS, sectionPath } from '../model/parts.ts'
import { POLICY_TYPES } from '../model/words.ts'
import { networkPolicyExample } from './example.ts'

export default defineRule<PolicyContext>()({
  id: 'netpol/section-without-effect',
  severity: 'warning',
  docs: {
    finds: 'Ingress or egress rules whose direction is missing from policyTypes.',
    why:
      'If a policy has policyTypes, its rules only take effect for the directions that are listed there. The policy does not restrict traffic in the other direction.\n\n' +
      '"egress: []" in a policy without policyTypes looks like a default deny, but blocks no egress. Kubernetes only adds Egress to the default policyTypes if the policy has at least one egress rule.',
    exceptions: [
      'A template that Whichrule cannot render writes part of the policy.',
      'The field policyTypes contains an invalid value. kube-apiserver rejects such a policy, which is reported separately.',
    ],
    fixes:
      'The quick fix adds the missing direction to policyTypes. The rules then take effect, and other traffic in that direction is blocked.',
    bad: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}
egress:
  - to:
      - podSelector: {}`),
    good: networkPolicyExample(`podSelector:
  matchLabels:
    app: web
policyTypes: [Ingress]
ingress:
  - from:
      - podSelector: {}`),
  },
  messages: {
    rules:
      'These {section} rules have no effect: policyTypes does not list {type}, so this policy does not restrict {section} traffic.',
    denied: 'An empty "{section}" blocks nothing here: policyTypes does not list {type}.',
  },
  check(context, { report }) {
    const { policy } = context
    // kube-apiserver rejects an unknown type, which may be a misspelling of the missing one.
    if (policy.incomplete || !policy.policyTypes.every(type => POLICY_TYPES.includes(type))) return
    for (const type of DIRECTIONS) {
      if (isolatesDirection(policy, type) || !hasDirectionSection(context, type)) continue
      const hasRules = rulesForDirection(policy, type).length > 0
      const isHabit = !hasRules && policy.policyTypes.length > 0
      report(
        hasRules ? 'rules' : 'denied',
        atKey(sectionPath(policy, type)),
        { type, section: SECTIONS[type] },
        { ...(isHabit && { severity: 'information' }), fixes: [addType(policy, type)] },
      )
    }
  },
})

/**
 * Returns the fix that adds a direction to policyTypes. It is not preferred, because it isolates pods that were open in
 * this direction.
 */
function addType(policy: NetworkPolicy, type: Direction): FixPlan {
  const spec = policySpecPath(policy)
  const types = [...spec, 'policyTypes']
  if (policy.policyTypes.length > 0) {
    return { title: `Add ${type} to policyTypes`, changes: [{ op: 'append', path: types, value: type }] }
  }
  const value = ['Ingress', type]
  const before = SECTIONS[type]
  const title = `Add policyTypes: [${value.join(', ')}]`
  return { title, changes: [{ op: 'insert', path: spec, key: 'policyTypes', value, before }] }
}
