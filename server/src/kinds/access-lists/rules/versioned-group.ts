import { valueOfGroup } from '../../../kubernetes/api-groups.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineListRule } from '../access-lists.ts'
import { deadGroups, groupFixes } from '../dead-groups.ts'
import { entryExample, roleExample, ruleExample } from '../examples.ts'

export default defineListRule({
  name: 'versioned-group',
  severity: 'warning',
  docs: {
    audit: {
      finds: 'An API group that is or contains a version: "v1", "apps.v1", "v1beta1.batch".',
      why: 'Groups are compared literally with the group of the request, which has no version, so the entry matches nothing. (kube-apiserver itself rejects "apps/v1" because of the slash.)',
      fixes: 'Removes the version, or changes the group to the one that contains the resources.',
      bad: entryExample(['group: apps.v1\nresources: ["deployments"]']),
      good: entryExample(['group: apps\nresources: ["deployments"]']),
    },
    rbac: {
      finds: 'An API group that is or contains a version: "apps/v1", "v1", "apps.v1".',
      why: 'Groups are compared literally with the group of the request, which has no version. Kubernetes silently accepts such a group, but it grants nothing.',
      ignores: 'If the rule also names the group without the version, the severity is hint.',
      fixes: 'Removes the version, or changes the group to the one that contains the resources.',
      bad: roleExample([ruleExample('[apps/v1]', '[deployments]', '[get]')]),
      good: roleExample([ruleExample('[apps]', '[deployments]', '[get]')]),
    },
  },
  messages: {
    meant:
      'There is no API group "{group}", so this {matches} nothing. Groups are named without a version: use {meant}.',
    unclear: 'There is no API group "{group}", so this {matches} nothing. Groups are named without a version.',
    listed: '"{group}" has no effect: groups are named without a version, and {meant} is already listed.',
  },
  check(_, { report, shared }) {
    for (const found of shared(deadGroups)) {
      const { why, meant, list, index, group } = found
      if (why !== 'versioned') continue
      const data = { group, meant: meant === undefined ? '' : valueOfGroup(meant) }
      const message = found.isListed ? 'listed' : meant === undefined ? 'unclear' : 'meant'
      const severity = found.isListed ? 'hint' : 'warning'
      report(message, atValue(list.groupPath(index)), data, { severity, fixes: groupFixes(found) })
    }
  },
})
