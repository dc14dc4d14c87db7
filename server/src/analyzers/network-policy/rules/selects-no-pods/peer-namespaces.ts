import type { Namespace } from '../../../../cluster/workload.ts'
import { type LabelSelector, selectsAll, selectsLabels } from '../../../../objects/selectors.ts'
import { atKey } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../rule.ts'
import { findLabelTypo } from '../../lint/unmatched-selector.ts'
import { allPolicyRules } from '../../parts.ts'
import type { PolicyContext } from '../../policy-context.ts'

export default defineCheck<PolicyContext>()({
  severity: 'warning',
  messages: {
    near: 'This selects no namespace in {source}. Did you mean "{suggestion}"?',
  },
  check({ policy, cluster }, { report }) {
    const namespaces = [...cluster.namespaces.values()]
    if (namespaces.length === 0 || namespaces.some(({ incomplete }) => incomplete)) return
    const used = new Set(cluster.workloads.map(({ namespace }) => namespace))
    for (const { namespaceSelector } of allPolicyRules(policy).flatMap(({ peers }) => peers)) {
      if (!namespaceSelector || !isAsked(namespaceSelector)) continue
      if (selectsSome(namespaceSelector, namespaces)) continue
      if ([...used].some(name => selectsLabels(namespaceSelector, cluster.namespaceLabels(name)))) continue
      const near = findLabelTypo(
        namespaceSelector,
        namespaces.map(({ labels }) => labels),
      )
      if (!near) continue
      const fix = { title: `Select ${near.suggestion}`, preferred: true, changes: [near.change] }
      report('near', atKey(near.at), { suggestion: near.suggestion }, { fixes: [fix] })
    }
  },
})

const isAsked = (selector: LabelSelector): boolean =>
  !selector.incomplete && !selectsAll(selector) && !selector.matchLabels.has('name')

const selectsSome = (selector: LabelSelector, namespaces: readonly Namespace[]): boolean =>
  namespaces.some(({ labels }) => selectsLabels(selector, labels))
