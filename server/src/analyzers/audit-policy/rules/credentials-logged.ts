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
    why: 'At level Request the log contains the request body; at RequestResponse, also the response body. Anyone who can read the log can then read Secret data, new service account tokens and the tokens in token reviews, for as long as the log is kept. At level Metadata the log still shows who requested which of them.',
    exceptions: [
      'Rules shielded by an earlier rule, and verbs whose bodies contain no credential: a problem is reported only if an example request reaches the rule and its events contain the body. ConfigMaps are reported as information, because passwords do not belong there, and not at all if the rule names them. In a template, rules after text that it fills in; each of up to 64 branches is checked on its own. A policy for another server, such as metrics-server, looks the same, so disable the rule there with a comment.',
    ],
    fixes:
      'Sets the level to Metadata if the rule covers nothing else. Otherwise adds what is missing to an earlier rule that keeps such bodies out of the log, moves a later rule up, or inserts a new one. ConfigMaps are never included automatically.',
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
