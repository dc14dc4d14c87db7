import { listAnd } from '../../../base/wording.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atKey, atValue } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { isLoggingRule } from '../analysis/stages/stages.ts'
import { isUrlRule } from '../evaluate/conditions.ts'
import { outcomeOfAuditRule } from '../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/request-received-logged',
  preset: 'tidy',
  severity: 'hint',
  docs: {
    finds: 'A policy that logs each request twice, because it does not omit the RequestReceived stage.',
    why: 'By default, kube-apiserver logs one event when a request arrives (RequestReceived), and another when the request completes (ResponseComplete). The first event has neither a response code nor a body, and the second event repeats its information. Omitting RequestReceived roughly halves the number of events.',
    exceptions: [
      'RequestReceived is listed in omitStages, either at the top of the policy or in every rule that logs requests.',
      'A rule that keeps RequestReceived logs patch requests at level Request or RequestResponse. Before Kubernetes 1.37, kube-apiserver can lose the ResponseComplete event of such a request if the patch is written in YAML. The RequestReceived event is then the only record of the patch.',
      'The checked files show that kube-apiserver uses the policy in the audit mode blocking-strict. That mode needs the stage, because it rejects a request only if the RequestReceived event cannot be written.',
    ],
    fixes: 'The quick fix adds RequestReceived to omitStages at the top of the policy.',
    bad: `apiVersion: audit.k8s.io/v1
kind: Policy
rules:
  - level: Metadata
`,
    good: auditPolicyExample('level: Metadata'),
  },
  messages: {
    all: 'Each request is logged twice, when it arrives and when it completes. To log it once, add "omitStages: [RequestReceived]" at the top.',
    some: '{rules} each request twice, when it arrives and when it completes. The other rules omit RequestReceived.',
  },
  check(policy, { report }) {
    if (policy.incomplete || policy.isPart || policy.isStrict || policy.omitStages.includes('RequestReceived')) return
    const logged = policy.rules.filter(isLoggingRule)
    const twice = logged.filter(rule => isTwice(policy, rule))
    const [first] = twice
    if (!first || twice.some(logsPatchBodies)) return
    if (twice.length === logged.length) {
      return report('all', atKey([...policy.path, 'rules']), {}, { fixes: [omitEverywhere(policy)] })
    }
    const data = { rules: ruleNumbers(twice.map(rule => rule.index + 1)) }
    const related = twice
      .slice(1)
      .map(rule => ({ at: atValue([...rule.path, 'level']), message: 'Also logged twice.' }))
    report('some', atValue([...first.path, 'level']), data, {
      related,
      fixes: [omitEverywhere(policy)],
    })
  },
})

const logsPatchBodies = (rule: AuditRule): boolean =>
  rule.level !== 'Metadata' && !isUrlRule(rule) && (rule.verbs.length === 0 || rule.verbs.includes('patch'))

/** Never applied automatically, because it changes what is logged. */
function omitEverywhere(policy: AuditPolicy): FixPlan {
  const path = [...policy.path, 'omitStages']
  const title = 'Omit RequestReceived in the whole policy'
  if (policy.omitStages.length > 0) return { title, changes: [{ op: 'append', path, value: 'RequestReceived' }] }
  const value = ['RequestReceived']
  return { title, changes: [{ op: 'insert', path: policy.path, key: 'omitStages', value, before: 'rules' }] }
}

const isTwice = (policy: AuditPolicy, rule: AuditRule): boolean => {
  const { omitStages } = outcomeOfAuditRule(policy, rule)
  return !omitStages.includes('RequestReceived') && !omitStages.includes('ResponseComplete')
}

/** "Rule 2 logs", "Rules 1, 2 and 6 log", "12 rules log". */
function ruleNumbers(numbers: number[]): string {
  if (numbers.length === 1) return `Rule ${numbers[0]} logs`
  if (numbers.length > 8) return `${numbers.length} rules log`
  return `Rules ${listAnd(numbers.map(String))} log`
}
