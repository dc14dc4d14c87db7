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
    why: 'Rules take effect only if policyTypes lists their direction. Otherwise the policy does not restrict that direction. The same is true of "egress: []" without policyTypes: it looks like a default deny, but an empty list adds no type.',
    exceptions: ['Policies partly written by a template, and policies whose policyTypes are rejected anyway.'],
    fixes: 'Adds the direction to policyTypes, so that the rules take effect and other traffic is blocked.',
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
