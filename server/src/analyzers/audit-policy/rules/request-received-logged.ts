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
    why: 'The RequestReceived event has neither a response code nor a body, and it doubles the number of events. At level Metadata, the later event repeats everything in it.',
    exceptions: [
      'Policies that omit the stage at the top or in every rule that logs. Policies with a rule that logs the bodies of patches and keeps the stage: before Kubernetes 1.37, kube-apiserver drops the later event of a patch in YAML, so this one is its only trace. Policies of a kube-apiserver in mode blocking-strict, which rejects a request if this event cannot be logged, and has no effect without it.',
    ],
    fixes: 'Adds omitStages: [RequestReceived] at the top of the policy.',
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
