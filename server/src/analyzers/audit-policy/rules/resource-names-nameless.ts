import { quotedOr } from '../../../base/wording.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey } from '../../../yaml/path.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { hasOnlyPlainResources, NEVER_NAMED, RARELY_NAMED } from '../../access-lists/nameless-verbs.ts'
import { defineRule } from '../../contract/rule.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/resource-names-nameless',
  severity: 'warning',
  docs: {
    finds: 'A rule that combines resourceNames with a verb whose requests have no object name, such as "create".',
    why: 'Names are compared with the name in the request URL. A create request has the name in its body, and deletecollection, list and watch are for many objects, so no name matches. The exception is a list or watch with the field selector metadata.name=NAME, which kubelets use to watch single Secrets and ConfigMaps.',
    exceptions: [
      'Entries that contain "", which matches requests without a name; subresources, whose create requests have a name; rules without verbs. If the rule has other verbs too, the severity is information for create and deletecollection, and hint for list and watch.',
    ],
    fixes:
      'Removes resourceNames, or adds "" to it. Both make the rule match more, so neither is applied automatically.',
    bad: auditPolicyExample(
      `level: Request
verbs: ["create"]
resources:
  - group: apps
    resources: ["deployments"]
    resourceNames: ["web"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: Request
verbs: ["update", "patch"]
resources:
  - group: apps
    resources: ["deployments"]
    resourceNames: ["web"]`,
      'level: Metadata',
    ),
  },
  messages: {
    never: 'A {verbs} request has no object name, so this entry matches nothing.',
    neverOne: 'A {verbs} request has no object name, so resourceNames does not match it.',
    rarely:
      'A {verbs} request has an object name only with the field selector metadata.name=NAME, so resourceNames rarely matches.',
  },
  check(policy, { report }) {
    for (const { verbs, resources } of policy.rules.filter(isCertain)) {
      const never = verbs.filter(verb => NEVER_NAMED.includes(verb))
      const rarely = verbs.filter(verb => RARELY_NAMED.includes(verb))
      const problem = finding(verbs.length, never, rarely)
      if (!problem) continue
      const { message, severity } = problem
      for (const entry of resources.filter(isNamedOnly)) {
        const data = { verbs: quotedOr(never.length > 0 ? never : rarely) }
        report(message, atKey([...entry.path, 'resourceNames']), data, { severity, fixes: fixes(entry) })
      }
    }
  },
})

const isCertain = ({ incomplete, verbs }: AuditRule): boolean => !incomplete && !verbs.some(hasPlaceholder)

function finding(verbs: number, never: string[], rarely: string[]) {
  const nameless = never.length + rarely.length
  if (nameless === 0) return undefined
  if (never.length === verbs) return { message: 'never', severity: 'warning' } as const
  if (never.length > 0) return { message: 'neverOne', severity: 'information' } as const
  return { message: 'rarely', severity: nameless === verbs ? 'information' : 'hint' } as const
}

/** Entries with only literal names and without subresources. */
function isNamedOnly({ resources, resourceNames }: GroupResources): boolean {
  const names =
    resourceNames.length > 0 && !resourceNames.some(name => name === '' || name.includes('*') || hasPlaceholder(name))
  return resources.length > 0 && hasOnlyPlainResources(resources) && names
}

function fixes({ path }: GroupResources): FixPlan[] {
  const names = [...path, 'resourceNames']
  return [
    { title: 'Remove resourceNames (the entry then matches every name)', changes: [{ op: 'remove', path: names }] },
    { title: 'Add "" to resourceNames (requests without a name)', changes: [{ op: 'append', path: names, value: '' }] },
  ]
}
