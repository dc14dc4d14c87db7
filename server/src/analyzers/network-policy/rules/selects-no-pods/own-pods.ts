import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { namespaceOfPolicy } from '../../defaults.ts'
import { findUnmatchedSelector } from '../../lint/unmatched-selector.ts'
import type { PolicyContext } from '../../policy-context.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    near: 'In {source}, this policy selects no pods in namespace "{namespace}". Did you mean "{suggestion}"?',
  },
  check(target, { report }) {
    const { policy } = target
    const { podSelector } = policy
    const namespace = namespaceOfPolicy(policy)
    const miss = findUnmatchedSelector(podSelector, [namespace], target)
    if (!miss?.near || policy.metadata.incomplete) return
    const { at, suggestion, change } = miss.near
    const fix = { title: `Select ${suggestion}`, preferred: true, changes: [change] }
    report('near', atKey(at), { namespace, suggestion }, { fixes: [fix] })
  },
})
