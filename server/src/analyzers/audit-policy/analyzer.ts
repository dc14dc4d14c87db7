/**
 * Audit policies. `loading/` has everything that kube-apiserver rejects, and `evaluate/` is the only code that decides
 * which rule matches a request; `trace/` puts that into words. `compare/` finds the requests that reach a rule, and
 * `coverage/` asks about a fixed list of operations. A policy is not applied to a cluster, so each answers on its own.
 */
import { flatMapTask, taskOf } from '../../base/task.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { defineAnalyzer } from '../analyzer.ts'
import { auditChanges } from './compare/diff.ts'
import { editing } from './editor/editing.ts'
import { explainPolicy } from './explain.ts'
import { findingsOf } from './loading/findings.ts'
import { rejectionOf } from './loading/load.ts'
import { rejectedBefore } from './loading/rejections.ts'
import { validateFile } from './loading/validate-file.ts'
import type { AuditPolicy } from './model.ts'
import { plainBranchesOf } from './plain-branches.ts'
import { policyRisks } from './risks.ts'
import { rules } from './rules/index.ts'
import { withUnknownNamespace } from './unknown-namespace.ts'

/** The file that --audit-policy-file names: which requests are logged, and in how much detail. */
export default defineAnalyzer<AuditPolicy>({
  id: 'audit-policy',
  title: 'Audit',
  group: 'audit.k8s.io',
  kinds: ['Policy'],
  detection: {
    words: ['level'],
    looksLike,
  },
  rules,
  editing,
  read(object, { version, isVersionAssumed = false }) {
    const analysis = validateFile(object, version)
    const findings = findingsOf(object, analysis)
    const policy = object.isStrictlyAudited ? { ...analysis.policy, isStrict: true } : analysis.policy
    const model = policy.incomplete ? { ...policy, plainBranches: plainBranchesOf(object, policy) } : policy
    return { model, findings: isVersionAssumed ? [...findings, ...rejectedBefore(policy, version)] : findings }
  },
  risks: (before, after, { version }) => policyRisks(before, after, version),
  questions: {
    diff: compared => taskOf(auditChanges(compared)),
    explain(objects, { version }) {
      const policies = objects.map(object => {
        const analysis = validateFile(object, version)
        return { object, policy: analysis.policy, rejection: rejectionOf(object, analysis) }
      })
      return function* (request) {
        if (!('verb' in request)) return []
        return yield* flatMapTask(policies, ({ object, policy, rejection }) => [
          withUnknownNamespace(policy, request, placedRequest =>
            explainPolicy(policy, object, placedRequest, version, rejection),
          ),
        ])
      }
    },
  },
})

/** `rules[].level`, which no other kind of Kubernetes has. */
function looksLike(root: MappingNode): boolean {
  const rules = deref(fieldsOf(root).get('rules')?.value)
  if (rules?.type !== 'sequence') return false
  return rules.items.some(item => {
    const rule = deref(item.value)
    return rule?.type === 'mapping' && fieldsOf(rule).get('level') !== undefined
  })
}
