import { roleExample, roleRuleExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import type { RbacContext } from '../analysis/rbac-context.ts'
import { createUnsupportedVerbsCheck } from '../analysis/unsupported-verbs.ts'

export default defineRule<RbacContext>()({
  id: 'rbac/verb-without-meaning',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'A verb and a resource that do not go together, such as "list" on pods/log.',
    why: 'Some resources and most subresources support few verbs: pods/log only get, pods/eviction and serviceaccounts/token only create, pods/exec get and create, a status get, update and patch. No request has the other verbs, so the rule grants less than it seems to.',
    exceptions: [
      'Lists of verbs for several resources, if each verb is supported by one of them; custom resources; rules with create in metrics.k8s.io, which proxies check; "*"; roles that can create roles or bindings, which may need the verb to grant it to others. For a rule that grants nothing at all, see rbac/unknown-verb.',
    ],
    fixes: 'Removes the verbs. Not applied automatically, because anyone who creates a role with them needs them.',
    bad: roleExample([roleRuleExample('[""]', '[pods/log]', '[get, list]')]),
    good: roleExample([roleRuleExample('[""]', '[pods/log]', '[get]')]),
  },
  checks: [createUnsupportedVerbsCheck({ isMistake: false })],
})
