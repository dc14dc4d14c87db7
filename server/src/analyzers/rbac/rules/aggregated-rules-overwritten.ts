import { atKey } from '../../../yaml/path.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'

const SELECTOR = `aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        rbac.example.com/aggregate-to-monitoring: "true"
`

export default defineRule<RbacContext>()({
  id: 'rbac/aggregated-rules-overwritten',
  severity: 'warning',
  docs: {
    finds: 'A ClusterRole with both "rules" and an aggregationRule.',
    why: 'If a ClusterRole has an aggregationRule, Kubernetes replaces its "rules" with the rules of the ClusterRoles that the aggregationRule selects. The rules that you wrote are lost as soon as a selected ClusterRole has any rules.',
    exceptions: [
      'The ClusterRole has metadata.uid, which shows that it was exported from a cluster. Kubernetes itself wrote the rules of such a role.',
    ],
    bad: `${roleExample([roleRuleExample('[""]', '[pods]', '[get]')])}${SELECTOR}`,
    good: `${roleExample([]).replace('rules:\n', 'rules: []\n')}${SELECTOR}`,
  },
  messages: {
    found:
      'Kubernetes overwrites these rules as soon as aggregationRule selects a ClusterRole with rules. Move them to a ClusterRole with the selected label.',
  },
  check({ model, object }, { report }) {
    if (model.kind !== 'ClusterRole' || !model.aggregationRule || model.rules.length === 0) return
    if (model.metadata.uid !== '' || model.incomplete) return
    report('found', atKey([...object.path, 'rules']))
  },
})
