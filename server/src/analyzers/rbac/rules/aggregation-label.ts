import { findNearestWord } from '../../../kubernetes/nearest.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey, atValue } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import type { DeployedObjects } from '../../contract/deployed-objects.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { indexDeployedRbac } from '../evaluate/deployed-index.ts'
import { findAggregationTarget } from '../model/default-roles.ts'
import { isRoleModel } from '../model/model.ts'

const role = (label: string) =>
  roleExample([roleRuleExample('[shop.example.com]', '[orders]', '[get]')]).replace(
    'rules:',
    `  labels:\n    ${label}\nrules:`,
  )

export default defineRule<RbacContext>()({
  id: 'rbac/aggregation-label',
  severity: 'warning',
  docs: {
    finds: 'An aggregation label that fails to extend the admin, edit or view role.',
    why: [
      'A label such as rbac.authorization.k8s.io/aggregate-to-view: "true" adds a ClusterRole\'s rules to the default role view. The label has no effect if its key is misspelled, if its value is not exactly "true", or if it is on a Role.',
      'Whichrule also reports a ClusterRole that adds nonResourceURLs to a default role, because RoleBindings do not grant URLs. The severity is then information, because a ClusterRoleBinding does grant them.',
    ].join('\n\n'),
    exceptions: [
      'The label is correct, and its value is "false".',
      'An aggregationRule in your files selects the label.',
      'The label has another domain, as in example.com/aggregate-to-view.',
    ],
    fixes: 'The quick fix corrects the label\'s key, or sets its value to "true".',
    bad: role('rbac.authorization.k8s.io/aggregate-to-veiw: "true"'),
    good: role('rbac.authorization.k8s.io/aggregate-to-view: "true"'),
  },
  messages: {
    role: 'This label has no effect on a Role: only ClusterRoles are aggregated.',
    value: 'This role is not aggregated: the value must be "true", not {value}.',
    urls: 'This adds URLs to the default role "{target}". RoleBindings do not grant them, and kube-apiserver rejects Roles that copy its rules.',
    key: 'This label has no effect: no role aggregates it. Did you mean {suggestion}?',
  },
  check({ model, object, context }, { report }) {
    if (!isRoleModel(model)) return
    const aggregationTarget = findAggregationTarget(model)
    const urls = aggregationTarget && model.rules.find(({ nonResourceURLs }) => nonResourceURLs.length > 0)
    if (urls)
      report(
        'urls',
        atKey([...urls.path, 'nonResourceURLs']),
        { target: aggregationTarget },
        { severity: 'information' },
      )
    for (const [key, value] of model.metadata.labels) {
      if (!key.includes(MARK) || hasPlaceholder(key) || hasPlaceholder(value)) continue
      if (context.deployed?.().memo(aggregatedLabels).has(key)) continue
      const path = [...model.metadata.path, 'labels', key]
      const suggestion = suggestLabel(key)
      if (suggestion === undefined) continue
      if (object.kind === 'Role') report('role', atKey(path))
      else if (suggestion !== key) {
        const fixes: FixPlan[] = [
          { title: `Rename to "${suggestion}"`, preferred: true, changes: [{ op: 'rename', path, to: suggestion }] },
        ]
        report('key', atKey(path), { suggestion }, { fixes })
      } else if (value !== 'true' && value !== 'false') {
        const fixes: FixPlan[] = [
          { title: 'Change to "true"', preferred: true, changes: [{ op: 'set', path, value: 'true' }] },
        ]
        report('value', atValue(path), { value: JSON.stringify(value) }, { fixes })
      }
    }
  },
})

const MARK = '/aggregate-to-'
const LABELS: readonly string[] = ['admin', 'edit', 'view', 'cluster-reader'].map(
  name => `rbac.authorization.k8s.io${MARK}${name}`,
)

/** The label itself, or the one intended if its domain or the name of the role has a typo. */
function suggestLabel(key: string): string | undefined {
  if (LABELS.includes(key)) return key
  const [domain = ''] = key.split('/', 1)
  const end = key.slice(domain.length)
  if (domain !== 'rbac.authorization.k8s.io' && /^rbac\.auth/.test(domain)) {
    return LABELS.find(label => label.endsWith(end)) ?? findNearestWord(`rbac.authorization.k8s.io${end}`, LABELS)
  }
  return findNearestWord(key, LABELS)
}

/** The labels that aggregationRules in the files select; for `deployed.memo`. */
function aggregatedLabels(deployed: DeployedObjects): ReadonlySet<string> {
  const labels = new Set<string>()
  for (const { model } of deployed.memo(indexDeployedRbac).roles) {
    const selectors = model.kind === 'ClusterRole' ? (model.aggregationRule?.clusterRoleSelectors ?? []) : []
    for (const { matchLabels, matchExpressions } of selectors) {
      for (const key of matchLabels.keys()) labels.add(key)
      for (const { key } of matchExpressions) labels.add(key)
    }
  }
  return labels
}
