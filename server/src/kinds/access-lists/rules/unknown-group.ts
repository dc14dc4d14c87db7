import { groupWithoutResources } from '../../../kubernetes/well-known.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineListRule } from '../access-lists.ts'
import { deadGroups, groupFixes } from '../dead-groups.ts'
import { entryExample, roleExample, ruleExample } from '../examples.ts'

export default defineListRule({
  name: 'unknown-group',
  severity: 'warning',
  docs: {
    audit: {
      finds:
        'An API group that does not exist, such as "core" or "rbac", or that only files use, such as audit.k8s.io.',
      why: 'A group is compared literally with the API group of the request. The core group is "", and most other groups contain a domain. A name that is not an API group matches nothing. Neither does the group of a configuration file: to log who changes the audit policy, watch the file itself.',
      ignores: 'Groups with a dot that do not resemble a Kubernetes group: custom resources can have any such group.',
      fixes: 'Changes it to the intended group.',
      bad: entryExample(['group: rbac']),
      good: entryExample(['group: rbac.authorization.k8s.io']),
    },
    rbac: {
      finds:
        'An API group that does not exist, such as "core", "rbac" or "*.example.com", or that only files use, such as kubelet.config.k8s.io.',
      why: 'A group is compared literally with the API group of the request. The core group is "", most other groups contain a domain, and "*" works only alone, as every group. Kubernetes accepts any name, but one that is not an API group grants nothing.',
      ignores:
        'Groups with a dot that do not resemble a Kubernetes group: custom resources can have any such group. If the rule also names the right group, the severity is hint.',
      fixes: 'Changes it to the intended group.',
      bad: roleExample([ruleExample('[core]', '[pods]', '[get]')]),
      good: roleExample([ruleExample('[""]', '[pods]', '[get]')]),
    },
  },
  messages: {
    meant: 'There is no API group "{group}", so this {matches} nothing. Did you mean "{meant}"?',
    core: 'There is no API group "{group}", so this {matches} nothing. Use "" for the core group.',
    unclear: 'There is no API group "{group}", so this {matches} nothing. Groups of custom resources contain a dot.',
    'without-resources': 'This {matches} nothing: there are no requests for group "{group}" ({what}).',
    pattern: '"{group}" {matches} nothing: "*" can only replace a whole group name.',
    listed: '"{group}" has no effect: there is no such API group, and "{meant}" is already listed.',
  },
  check(_, { report, shared }) {
    for (const found of shared(deadGroups)) {
      const { why, meant, list, index, group } = found
      if (why === 'versioned') continue
      const at = atValue(list.groupPath(index))
      const fixes = groupFixes(found)
      if (why === 'pattern') report('pattern', at, { group })
      else if (why === 'without-resources') report(why, at, { group, what: groupWithoutResources(group) ?? '' })
      else if (meant === undefined) report('unclear', at, { group })
      else if (found.isListed) report('listed', at, { group, meant }, { fixes, severity: 'hint' })
      else report(meant === '' ? 'core' : 'meant', at, { group, meant }, { fixes })
    }
  },
})
