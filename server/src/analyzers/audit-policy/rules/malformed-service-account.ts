import { hasFixedGroups, impliedGroups } from '../../../kubernetes/identities.ts'
import { atKey } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { malformedIdentityCheck } from '../../access-lists/checks/malformed-identity.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { findIdentityMistake, type IdentityList } from '../../access-lists/identities.ts'
import { defineCheck, defineRule } from '../../contract/rule.ts'
import { accessListsOfAuditPolicy } from '../analysis/lists.ts'
import type { AuditPolicy } from '../model/model.ts'

const disjointLists = defineCheck<AuditPolicy>()({
  messages: {
    bare: 'This rule matches nothing: userGroups has only service accounts, and "users" has none. Use system:serviceaccount:NAMESPACE:NAME.',
    disjoint:
      'This rule matches nothing: a request must match both lists, and none of these users is in one of the userGroups. Use two rules.',
  },
  check({ rules }, { report }) {
    for (const { users, userGroups, path, incomplete } of rules) {
      if (incomplete || !hasOnlyValidNames('users', users) || !hasOnlyValidNames('userGroups', userGroups)) continue
      if (users.some(user => userGroups.some(group => canBeMember(user, group)))) continue
      report(users.some(user => user.includes(':')) ? 'disjoint' : 'bare', atKey([...path, 'users']))
    }
  },
})

/** Checks whether a list has names, and none of them is templated or reported by another check. */
const hasOnlyValidNames = (list: IdentityList, names: readonly string[]): boolean =>
  names.length > 0 &&
  names.every(name => !hasPlaceholder(name) && !name.includes('*') && !findIdentityMistake(list, name))

/** Service accounts have only their own groups, which have no other members. Authenticators assign all other groups. */
function canBeMember(user: string, group: string): boolean {
  const isDecidedByName = hasFixedGroups(user) || /^system:serviceaccounts(:|$)/.test(group)
  return !isDecidedByName || impliedGroups(user).includes(group)
}

export default defineRule<AuditPolicy>()({
  id: 'audit/malformed-service-account',
  severity: 'warning',
  docs: {
    finds: 'A user or group that can never match as written, such as a misspelled service account.',
    why: 'kube-apiserver compares user and group names literally, and does not warn about a name that can never match. Typical mistakes are a group in "users", a user in userGroups, and an incomplete service account name.\n\nA service account has the user name system:serviceaccount:NAMESPACE:NAME. The group system:serviceaccounts:NAMESPACE contains all service accounts of a namespace. The group system:serviceaccounts contains all service accounts of the cluster.\n\nIf a rule has both "users" and userGroups, a request has to match both lists. For example, a rule with the user "web" and the group system:serviceaccounts matches nothing, because no service account has the user name "web".',
    exceptions: [
      'The name is an ordinary name such as "alice", which your cluster\'s authenticator may assign. Such a user is still reported if the rule\'s userGroups lists only groups of service accounts.',
    ],
    fixes:
      'The quick fix corrects the name, or moves it from "users" to userGroups or the other way around. If other names remain in the original list, the moved name gets a new rule. In a single rule, a request would have to match both lists.',
    bad: auditPolicyExample(
      'level: None\nusers: ["system:serviceaccounts:kube-system:replicaset-controller"]',
      'level: None\nusers: ["system:nodes"]\nverbs: ["get"]',
      'level: Metadata',
    ),
    good: auditPolicyExample(
      'level: None\nusers: ["system:serviceaccount:kube-system:replicaset-controller"]',
      'level: None\nuserGroups: ["system:nodes"]\nverbs: ["get"]',
      'level: Metadata',
    ),
  },
  checks: [malformedIdentityCheck('audit', accessListsOfAuditPolicy), disjointLists],
})
