import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { namespaceOf } from '../../defaults.ts'
import type { PolicyContext } from '../../policy-context.ts'
import { findUnmatchedSelector } from '../../unmatched-selector.ts'

export default defineCheck<PolicyContext>()({
  messages: {
    near: 'In these files, this policy selects no pods in namespace "{namespace}". Did you mean "{meant}"?',
  },
  check(review, { report }) {
    const { policy } = review
    const { podSelector } = policy
    const namespace = namespaceOf(policy)
    const miss = findUnmatchedSelector(podSelector, [namespace], review)
    if (!miss?.near || policy.metadata.partial) return
    const { at, meant, change } = miss.near
    const fix = { title: `Select ${meant}`, preferred: true, changes: [change] }
    report('near', atKey(at), { namespace, meant }, { fixes: [fix] })
  },
})
