import { load } from '../../analyzers/audit-policy/loading/load.ts'
import { wholeObject } from '../../analyzers/whole-object.ts'
import type { AuditPolicyFile } from '../../api/audit-policy-file.ts'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import { versionsOf } from '../../workspace/options.ts'
import { parseFile } from '../../yaml/open-file.ts'
import { checkDocument } from '../check/diagnostics.ts'

/** Reads the text like kube-apiserver's --audit-policy-file: only the first document, literally, whatever its kind. */
export function loadAuditPolicy(text: string, options: CheckOptions = {}): AuditPolicyFile {
  const uri = 'file:///audit-policy.yaml'
  const document = parseFile(text)
  const loaded = load(document.document, wholeObject(uri, document), versionsOf(options.kubernetesVersion).to)
  let problems: Problem[] | undefined
  return {
    ...loaded,
    // Advice is computed on demand, because evaluating requests does not need it.
    get problems() {
      problems ??= checkDocument(uri, document, { ...options, as: 'audit-policy' })
      return problems
    },
  }
}
