import { parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import { atKey, atValue } from '../../../yaml/path.ts'
import { malformedIdentityCheck } from '../../access-lists/checks/malformed-identity.ts'
import { bindingExample } from '../../access-lists/examples.ts'
import { defineCheck, defineRule, type ReportExtra } from '../../contract/rule.ts'
import { accessListsOfRole } from '../analysis/lists.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { type KnownAccount, suggestAccount } from '../analysis/subjects/known-accounts.ts'
import { changeSubjectFix, isCertainSubject, suggestOtherSubjectKind } from '../analysis/subjects/set-subject.ts'
import { getDeployedRbacIndex } from '../evaluate/deployed-index.ts'
import { isBindingModel, type Subject } from '../model/model.ts'

const wrongKind = defineCheck<RbacContext>()({
  messages: {
    group: 'This grants nothing: "{name}" is a group, not a user. Use kind: Group.',
    user: 'This grants nothing: "{name}" is a user, not a group. Use kind: User.',
    account: 'This grants nothing: "{name}" is a service account, not a group. Use kind: ServiceAccount.',
    long: 'This is the user name of service account {account}. Use kind: ServiceAccount, which is easier to find.',
    both: '"{name}" is a {other} elsewhere in {source}. A user and a group with the same name are unrelated.',
    named: 'This is not the service account "{name}" in {source}. To bind it, use kind: ServiceAccount.',
  },
  check(context, { report }) {
    const { model } = context
    for (const subject of isBindingModel(model) ? model.subjects.filter(isCertainSubject) : []) {
      const { kind, name, path } = subject
      const at = atValue([...path, 'kind'])
      const suggestion = suggestOtherSubjectKind(subject)
      const account = kind === 'User' ? parseServiceAccountUser(name) : undefined
      if (suggestion) {
        const message = ({ Group: 'group', User: 'user', ServiceAccount: 'account' } as const)[suggestion.kind]
        report(message, at, { name }, { fixes: [changeSubjectFix(subject, suggestion)] })
      } else if (account) {
        const fixes = [{ ...changeSubjectFix(subject, { kind: 'ServiceAccount', ...account }), preferred: false }]
        report('long', at, { account: `${account.namespace}/${account.name}` }, { severity: 'hint', fixes })
      } else if (isBindingModel(model) && (kind === 'User' || kind === 'Group')) {
        const known = suggestAccount(context, model, subject)
        const isBound =
          known &&
          model.subjects.some(
            otherSubject =>
              otherSubject.kind === 'ServiceAccount' &&
              otherSubject.name === name &&
              otherSubject.namespace === known.namespace,
          )
        if (isBound) continue
        if (known) report('named', at, { name }, aboutAccount(subject, known))
        else if (isRarer(context, subject))
          report('both', at, { name, other: kind === 'User' ? 'group' : 'user' }, { severity: 'hint' })
      }
    }
  },
})

const aboutAccount = (subject: Subject, { name, namespace, title, object }: KnownAccount): ReportExtra => ({
  // A user has no namespace, so a subject with one is meant as a service account.
  severity: subject.namespace === '' ? 'information' : 'warning',
  related: [{ at: atKey([...object.path, 'metadata', 'name']), message: title, object }],
  fixes: [
    { ...changeSubjectFix(subject, { kind: 'ServiceAccount', name, namespace }), preferred: subject.namespace !== '' },
  ],
})

/** Whether other bindings use the name more often for the other kind; if equally often, the group is the mistake. */
function isRarer({ object, context }: RbacContext, { kind, name }: Subject): boolean {
  if (!context.deployed) return false
  const index = getDeployedRbacIndex(object, context)
  const users = index.boundUser(name).length
  const groups = index.boundGroup(name).length
  return kind === 'Group' ? users >= groups && users > 0 : groups > users
}

export default defineRule<RbacContext>()({
  id: 'rbac/wrong-subject-kind',
  severity: 'warning',
  docs: {
    finds: 'A subject whose name does not fit its kind, such as a group listed as a user.',
    why: [
      'A subject of kind User matches only user names, and a subject of kind Group matches only group names. Names are compared literally, without wildcards. A service account has the user name system:serviceaccount:NAMESPACE:NAME. It belongs to the groups system:serviceaccounts and system:serviceaccounts:NAMESPACE. A subject that mixes up these forms matches no one.',
      'Whichrule also reports a User or Group that has the name of a ServiceAccount in your files. The severity is then information, or warning if the subject has a namespace.',
      'Two cases work but are confusing, so their severity is hint. In the first, a service account is bound as a User with its full user name. In the second, the same name is a User in one binding and a Group in another.',
    ].join('\n\n'),
    exceptions: [
      'The name is not one that Kubernetes assigns, and your files do not use it for another kind of subject. For example, "developers" can be a user or a group.',
    ],
    fixes: 'The quick fix changes the subject to the intended user, group or service account.',
    bad: bindingExample(
      '{kind: User, name: "system:serviceaccounts:shop"}\n  - {kind: User, name: "system:serviceaccount:dev:*"}',
    ),
    good: bindingExample(
      '{kind: Group, name: "system:serviceaccounts:shop"}\n  - {kind: Group, name: "system:serviceaccounts:dev"}',
    ),
  },
  checks: [malformedIdentityCheck('rbac', accessListsOfRole), wrongKind],
})
