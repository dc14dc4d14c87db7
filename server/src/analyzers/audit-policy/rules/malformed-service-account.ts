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
    why: 'Names are compared literally. A service account is the user system:serviceaccount:NAMESPACE:NAME. The group system:serviceaccounts:NAMESPACE contains all service accounts of a namespace, system:serviceaccounts those of the cluster. A group in "users", a user in userGroups, or an account without its name matches no request, and there is no warning. A request has to match both lists, so a bare account name next to the group system:serviceaccounts also matches nothing.',
    exceptions: [
      "Names that do not start like a system name, because the cluster's authenticators may assign them, unless userGroups has only groups of service accounts.",
    ],
    fixes:
      'Corrects the name, or moves the entry to the right list. A request has to match both lists, so an entry that shares its list with others gets its own rule.',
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
