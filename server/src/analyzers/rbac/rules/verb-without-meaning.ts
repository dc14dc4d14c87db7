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
    why: 'Some resources and most subresources support only a few verbs. For example, pods/log supports only get, and pods/eviction supports only create. A status subresource supports get, update and patch. Other verbs match no request for these resources, so the rule grants less than it seems to.',
    exceptions: [
      'The rule lists several resources, each verb works on at least one of them, and each resource supports at least one of the verbs.',
      'The resource is a custom resource, or the verb is "*".',
      'The rule has "create" in the API group metrics.k8s.io. Proxies in front of Prometheus check that permission.',
      'The role allows writing roles or bindings, so it may need the verb. Kubernetes only lets users grant permissions that they have themselves, even permissions that match no request.',
      "None of the rule's verbs works on any of its resources. Such a rule is usually reported as rbac/unknown-verb instead.",
    ],
    fixes:
      'The quick fix removes the unsupported verbs. It is not applied automatically, because a user still needs these verbs in order to create another role that lists them.',
    bad: roleExample([roleRuleExample('[""]', '[pods/log]', '[get, list]')]),
    good: roleExample([roleRuleExample('[""]', '[pods/log]', '[get]')]),
  },
  checks: [createUnsupportedVerbsCheck({ isMistake: false })],
})
