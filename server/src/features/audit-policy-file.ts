import { loadAuditPolicyDocument } from '../analyzers/audit-policy/evaluate/load.ts'
import type { AuditPolicyFile } from '../api/audit-policy-file.ts'
import type { CheckOptions, Problem } from '../api/problem.ts'
import { resolveVersionRange } from '../kubernetes/version.ts'
import { documentAsObject } from '../objects/whole-object.ts'
import { parseFirstDocument } from '../yaml/parse/open-file.ts'
import { checkDocument } from './check/diagnostics.ts'

/**
 * Reads a text as kube-apiserver reads --audit-policy-file: only the first document, without rendering templates, whatever
 * its kind. Use it to evaluate many requests, such as those of an audit log; `explain` also says why a rule matches.
 *
 * Never throws. If kube-apiserver would not start, `ok` is false, `errors` says why, and `evaluate` is missing. Otherwise
 * `evaluate` returns the level, the events and the 0-based index of the deciding rule, or -1 if no rule matches.
 *
 * @example
 * const policy = loadAuditPolicy('apiVersion: audit.k8s.io/v1\nkind: Policy\nrules: [{ level: Metadata }]')
 * policy.evaluate?.({ user: 'alice', verb: 'get', resource: 'pods' }) // { level: 'Metadata', ruleIndex: 0, … }
 */
export function loadAuditPolicy(text: string, options: CheckOptions = {}): AuditPolicyFile {
  const uri = 'file:///audit-policy.yaml'
  const document = parseFirstDocument(text)
  const loaded = loadAuditPolicyDocument(
    document.document,
    documentAsObject(uri, document),
    resolveVersionRange(options.kubernetesVersion).to,
  )
  let problems: Problem[] | undefined
  return {
    ...loaded,
    // Problems are computed lazily, because evaluating requests does not need them.
    get problems() {
      problems ??= checkDocument(uri, document, { ...options, as: 'audit-policy' })
      return problems
    },
  }
}
