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
    why: "kube-apiserver compares resourceNames with the object name in the request's URL. The URL of a create request has no name, because the name is in the body. The URLs of deletecollection, list and watch requests have no name either, because these requests cover many objects.\n\nA list or watch request does have a name if it uses the field selector metadata.name=NAME. Kubelets use this selector to watch individual Secrets and ConfigMaps.\n\nThe problem is a warning if the audit rule has no verbs other than create and deletecollection. Otherwise the audit rule can still match some requests, so the severity is information or hint.",
    exceptions: [
      'The resourceNames list contains the empty string "", which matches requests without a name.',
      "The entry lists a subresource, such as pods/exec. A create request for a subresource has the object's name in its URL.",
      'The audit rule has no "verbs" list, so it applies to all verbs.',
    ],
    fixes:
      'One quick fix removes resourceNames, and another adds "" to that list. Both make the audit rule match more requests, so "whichrule check --fix" applies neither.',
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
