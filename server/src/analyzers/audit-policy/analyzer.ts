/**
 * The analyzer for audit policies. `analysis/search/` finds the requests that reach a rule, and `analysis/coverage/`
 * checks whether a fixed list of operations is logged. A policy is a configuration file, not a cluster object, so each
 * policy is evaluated separately.
 */

import { AUDIT_LEVELS } from '../../api/explanation.ts'
import { completedTask, flatMapTask } from '../../base/task.ts'
import { createReader } from '../../objects/struct-reader.ts'
import type { MappingNode } from '../../yaml/tree.ts'
import { defineAnalyzer } from '../contract/analyzer.ts'
import { diffAuditPolicies } from './diff/diff.ts'
import { editing } from './editor/editing.ts'
import { describeAuditRejection } from './evaluate/load.ts'
import { readPlainPolicyBranches } from './evaluate/plain-branches.ts'
import { findLoadingErrorCauses } from './explain/error-causes.ts'
import { explainAuditPolicy } from './explain/explain.ts'
import { explainAuditInUnknownNamespace } from './explain/unknown-namespace.ts'
import type { AuditPolicy } from './model/model.ts'
import { findAuditPolicyRisks } from './risks.ts'
import { rules } from './rules/index.ts'
import { auditPolicyFindings } from './validate/findings.ts'
import { wildcardGroupFindings } from './validate/rejections.ts'
import { validateAuditPolicyFile } from './validate/validate-file.ts'

/** The file that --audit-policy-file names: which requests are logged, and in how much detail. */
export default defineAnalyzer<AuditPolicy>({
  id: 'audit-policy',
  title: 'Audit',
  group: 'audit.k8s.io',
  kinds: ['Policy'],
  detection: {
    words: ['level'],
    looksLike: looksLikeAuditPolicy,
  },
  rules,
  editing,
  read(object, { version, isVersionAssumed = false }) {
    const analysis = validateAuditPolicyFile(object, version)
    const findings = auditPolicyFindings(object, analysis)
    const policy = object.isStrictlyAudited ? { ...analysis.policy, isStrict: true } : analysis.policy
    const model = policy.incomplete ? { ...policy, plainBranches: readPlainPolicyBranches(object, policy) } : policy
    return { model, findings: isVersionAssumed ? [...findings, ...wildcardGroupFindings(policy, version)] : findings }
  },
  risks: (before, after, { version }) => findAuditPolicyRisks(before, after, version),
  questions: {
    diff: compared => completedTask(diffAuditPolicies(compared)),
    findErrorCauses: findLoadingErrorCauses,
    explain(objects, { version }) {
      const policies = objects.map(object => {
        const analysis = validateAuditPolicyFile(object, version)
        return { object, policy: analysis.policy, rejection: describeAuditRejection(object, analysis) }
      })
      return function* (request) {
        if (!('verb' in request)) return []
        return yield* flatMapTask(policies, ({ object, policy, rejection }) => [
          explainAuditInUnknownNamespace(policy, request, placedRequest =>
            explainAuditPolicy(policy, object, placedRequest, version, rejection),
          ),
        ])
      }
    },
  },
})

const HEADER_FIELDS = ['apiVersion', 'kind', 'omitStages', 'omitManagedFields']

/** With `level`, these are the fields of an audit rule. */
const RULE_FIELDS = [
  'users',
  'userGroups',
  'verbs',
  'resources',
  'namespaces',
  'nonResourceURLs',
  'omitStages',
  'omitManagedFields',
]

/**
 * Recognizes an audit policy by `rules[].level`, a field that no other Kubernetes kind has. Linters have it too, so without
 * another field of a policy, a rule needs a real level, and must not have only another tool's fields next to it.
 */
function looksLikeAuditPolicy(root: MappingNode): boolean {
  const policy = createReader(root, [])
  const rules = policy.items('rules').flatMap(({ node }) => (node.type === 'mapping' ? createReader(node, []) : []))
  const hasHeader = policy.keys().some(key => HEADER_FIELDS.includes(key))
  return rules.some(rule => {
    if (hasHeader) return rule.keys().includes('level')
    const otherKeys = rule.keys().filter(key => key !== 'level')
    const level = rule.text('level')
    if (!AUDIT_LEVELS.some(known => known.toLowerCase() === level.toLowerCase())) return false
    // "none" is also a linter's level.
    return otherKeys.length === 0 ? level !== 'none' : otherKeys.some(key => RULE_FIELDS.includes(key))
  })
}
