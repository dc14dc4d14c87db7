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
    why: 'A controller replaces the rules of such a role with those of the selected ClusterRoles, so its own rules only apply until a ClusterRole with rules is selected.',
    exceptions: ['Objects that were read from a cluster (with a uid), which show the rules that the controller wrote.'],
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
