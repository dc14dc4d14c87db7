import { formatGroupValue } from '../../../kubernetes/api-groups.ts'
import { describeRequestlessGroup } from '../../../kubernetes/well-known.ts'
import { atValue } from '../../../yaml/path.ts'
import { defineListCheck } from '../access-lists.ts'
import { deadGroupFixes, findDeadGroups } from '../dead-groups.ts'

export const unknownGroupCheck = defineListCheck({
  messages: {
    suggestion: 'There is no API group "{group}", so this {matches} nothing. Did you mean "{suggestion}"?',
    core: 'There is no API group "{group}", so this {matches} nothing. Use "" for the core group.',
    unclear: 'There is no API group "{group}", so this {matches} nothing. Groups of custom resources contain a dot.',
    'without-resources': 'This {matches} nothing: there are no requests for group "{group}" ({what}).',
    pattern: '"{group}" {matches} nothing: "*" can only replace a whole group name.',
    listed: '"{group}" has no effect: there is no such API group, and "{suggestion}" is already listed.',
    versioned: 'There is no API group "{group}", so this {matches} nothing. Groups are named without a version{use}.',
    'versioned-listed':
      '"{group}" has no effect: groups are named without a version, and {suggestion} is already listed.',
  },
  check(_, { report, memo }) {
    for (const deadGroup of memo(findDeadGroups)) {
      const { why, suggestion, list, index, group } = deadGroup
      const at = atValue(list.groupPath(index))
      const fixes = deadGroupFixes(deadGroup)
      if (why === 'versioned') {
        const value = suggestion === undefined ? '' : formatGroupValue(suggestion)
        if (deadGroup.isListed)
          report('versioned-listed', at, { group, suggestion: value }, { fixes, severity: 'hint' })
        else report('versioned', at, { group, use: value && `: use ${value}` }, { fixes })
      } else if (why === 'pattern') report('pattern', at, { group })
      else if (why === 'without-resources') report(why, at, { group, what: describeRequestlessGroup(group) ?? '' })
      else if (suggestion === undefined) report('unclear', at, { group })
      else if (deadGroup.isListed) report('listed', at, { group, suggestion }, { fixes, severity: 'hint' })
      else report(suggestion === '' ? 'core' : 'suggestion', at, { group, suggestion }, { fixes })
    }
  },
})
