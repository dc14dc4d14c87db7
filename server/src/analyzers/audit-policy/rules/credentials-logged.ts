import { listAnd } from '../../../base/wording.ts'
import { formatRequest } from '../../../request/line/format-request.ts'
import { atKey, atValue, type Place } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import type { RelatedPath } from '../../contract/finding.ts'
import { defineRule } from '../../contract/rule.ts'
import { credentialLeakFixes, isCertainLeak } from '../analysis/credentials/credential-fixes.ts'
import { findCredentialLeaks, type Leak } from '../analysis/credentials/credential-leaks.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/credentials-logged',
  severity: 'warning',
  docs: {
    finds: 'A rule that logs the bodies of Secrets, service account tokens or token reviews.',
    why: 'At level Request, the audit log contains the request body. At level RequestResponse, it also contains the response body. Anyone who can read the log can then read Secret data, new service account tokens and the tokens in token reviews. Level Metadata logs no bodies, but still shows who accessed which object.\n\nLogging the bodies of ConfigMaps is also reported, because some ConfigMaps contain passwords. The severity is then only information.\n\nWhichrule assumes that every audit policy is for kube-apiserver. If your policy is for another server, such as metrics-server, disable audit/credentials-logged in that file with a comment.',
    exceptions: [
      'An earlier audit rule already matches these requests at level Metadata or None, so their bodies are not logged.',
      'The logged bodies contain no credentials. For example, "get secrets" at level Request is safe, because only the response contains the Secret.',
      'The audit rule logs the bodies of ConfigMaps and lists "configmaps" explicitly. Whichrule assumes that this is intended.',
      'The policy is in a template that Whichrule has not rendered, and the audit rule comes after an expression such as "toYaml .Values.extraRules". That expression may insert rules that match the requests first.',
    ],
    fixes:
      'If the audit rule lists only resources with credentials, the quick fix lowers its level to Metadata. Otherwise the quick fix makes a rule at level Metadata match these resources first, by extending, moving or inserting such a rule. A separate quick fix also keeps the bodies of ConfigMaps out of the log.',
    bad: auditPolicyExample(
      `level: RequestResponse
verbs: ["create", "update", "patch"]
resources:
  - group: ""
    resources: ["secrets"]`,
      'level: Metadata',
    ),
    good: auditPolicyExample(
      `level: Metadata
resources:
  - group: ""
    resources: ["secrets", "configmaps", "serviceaccounts/token"]
  - group: authentication.k8s.io
    resources: ["tokenreviews"]`,
      `level: Request
verbs: ["create", "update", "patch", "delete"]`,
      'level: Metadata',
    ),
  },
  messages: {
    body: 'This rule logs "{request}" with its request body, so {what} ends up in the audit log{others}.',
    answer: 'This rule logs "{request}" with its response body, so {what} ends up in the audit log{others}.',
    unchecked: 'This policy distinguishes too many requests to find every rule that logs credentials.',
  },
  check(policy, { report, version }) {
    const policies = policy.incomplete ? (policy.plainBranches ?? []) : [policy]
    const searches = policies.map(branch => ({ branch, ...findCredentialLeaks(branch, version) }))
    if (searches.some(({ isComplete }) => !isComplete))
      report('unchecked', atKey([...policy.path, 'rules']), {}, { severity: 'information' })
    const reported = new Set<AuditRule>()
    for (const { branch, leaks } of searches) {
      const main = leaks.find(ofRule => ofRule.some(isCertainLeak)) ?? leaks[0] ?? []
      const [lead, ...more] = [...main.filter(isCertainLeak), ...main.filter(leak => !isCertainLeak(leak))]
      if (!lead || reported.has(lead.rule)) continue
      reported.add(lead.rule)
      const others = more.length === 0 ? '' : `, as do the bodies of ${namesOf(more)}`
      const data = { request: formatRequest(lead.request), what: lead.credential.what, others }
      report(lead.part, levelOf(lead), data, {
        severity: isCertainLeak(lead) ? 'warning' : 'information',
        related: leaks.flatMap(ofRule => (ofRule === main ? [] : alsoLogged(ofRule))),
        fixes: credentialLeakFixes(policy.incomplete ? withoutLaterRules(branch, leaks) : branch, leaks),
      })
    }
  },
})

/** A fix must not move a later rule up in a template, because other branches could lose it. */
function withoutLaterRules(policy: AuditPolicy, leaks: readonly Leak[][]): AuditPolicy {
  const firstIndex = leaks[0]?.[0]?.rule.index ?? 0
  return { ...policy, rules: policy.rules.filter(({ index }) => index <= firstIndex) }
}

const namesOf = (leaks: readonly Leak[]): string => listAnd(leaks.map(({ credential }) => credential.name))

const levelOf = ({ rule }: Leak): Place => atValue([...rule.path, 'level'])

const alsoLogged = (leaks: readonly Leak[]): RelatedPath[] =>
  leaks
    .slice(0, 1)
    .map(leak => ({ at: levelOf(leak), message: `This rule also logs the bodies of ${namesOf(leaks)}.` }))
