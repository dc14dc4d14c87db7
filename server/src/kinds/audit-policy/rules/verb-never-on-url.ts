import { atValue } from '../../../yaml/path.ts'
import { policyExample } from '../../access-lists/examples.ts'
import { replaceItem } from '../../lists.ts'
import { defineRule } from '../../rule.ts'
import { quotedAnd, quotedOr } from '../../wording.ts'
import { unsentVerbs } from '../advice/verbs.ts'
import type { AuditPolicy } from '../model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/verb-never-on-url',
  severity: 'warning',
  docs: {
    finds: 'A verb for resources (list, watch, create, update, deletecollection) in a rule for nonResourceURLs.',
    why: 'The verb of a non-resource request, such as /healthz, is its lowercase HTTP method: get, head, post, put, patch or delete. It is never list, watch, create or update, so a rule with only such verbs matches no request.',
    ignores:
      'Rules with "resources" or "namespaces", whose requests have these verbs. If the rule also lists an HTTP method, it still works, and the severity is information.',
    fixes: 'Replaces the verb with the equivalent HTTP method.',
    bad: policyExample(
      `level: None
verbs: ["list", "watch"]
nonResourceURLs: ["/healthz*", "/version"]`,
      'level: Metadata',
    ),
    good: policyExample(
      `level: None
verbs: ["get"]
nonResourceURLs: ["/healthz*", "/version"]`,
      'level: Metadata',
    ),
  },
  messages: {
    never: 'The verb of a non-resource request is its lowercase HTTP method, never "{verb}", so {effect}. Use {meant}.',
  },
  check(policy, { report }) {
    for (const rule of policy.rules) {
      for (const { index, verb, why, verbs, instead, repeats, dead } of unsentVerbs(rule)) {
        if (why !== 'object-verb') continue
        const list = { path: [...rule.path, 'verbs'], items: rule.verbs }
        const effect = dead ? 'this rule matches nothing' : 'this entry matches nothing'
        const title =
          instead.length > 0 ? `Change to ${quotedAnd(instead)}` : `Remove "${verb}" (no non-resource request has it)`
        report(
          'never',
          atValue([...list.path, index]),
          { verb, effect, meant: quotedOr(verbs) },
          {
            severity: dead ? 'warning' : 'information',
            fixes: [{ title, preferred: !repeats, changes: replaceItem(list, index, instead) }],
          },
        )
      }
    }
  },
})
