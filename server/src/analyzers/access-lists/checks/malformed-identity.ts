import { atValue } from '../../../yaml/path.ts'
import { defineListCheck } from '../access-lists.ts'
import { findIdentityMistake } from '../identities.ts'

export const malformedIdentityCheck = defineListCheck({
  messages: {
    'group-in-users': 'This {matches} nothing: "{name}" is a group, not a user. Move it to userGroups.',
    'user-in-groups': 'This {matches} nothing: "{name}" is a user, not a group. Move it to "users".',
    misspelt: 'There is no user or group "{name}", so this {matches} nothing. Did you mean the {sort} {suggestion}?',
    'no-name': 'There is no user "{name}", so this {matches} nothing. Use {form}, or the group {suggestion}.',
    impossible: '"{name}" is not a valid service account name. Use system:serviceaccount:NAMESPACE:NAME, in lowercase.',
    'impossible-group':
      'There is no group "{name}", so this {matches} nothing. The groups of service accounts are system:serviceaccounts and system:serviceaccounts:NAMESPACE.',
  },
  check({ identities }, { report }) {
    for (const { path, list, name, changeTo } of identities) {
      const mistake = findIdentityMistake(list, name)
      if (!mistake) continue
      const suggestion = 'suggestion' in mistake ? mistake.suggestion : undefined
      const form = 'form' in mistake ? mistake.form : ''
      const data = {
        name,
        form,
        suggestion: suggestion?.name ?? '',
        sort: suggestion?.list === 'users' ? 'user' : 'group',
      }
      const fixes = suggestion ? changeTo(suggestion, mistake.why !== 'no-name') : []
      report(mistake.why, atValue(path), data, { fixes })
    }
  },
})
