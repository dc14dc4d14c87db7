import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { ObjectError } from '../../../request/model/request-files.ts'
import { atValue } from '../../../yaml/path.ts'
import type { Finding } from '../../contract/finding.ts'
import { describeAuditRejection } from '../evaluate/load.ts'
import { auditPolicyFindings } from '../validate/findings.ts'
import { validateAuditPolicyFile } from '../validate/validate-file.ts'

/** Finds the first reason for the error "loading audit policy file" in a policy; [] if kube-apiserver accepts it. */
export function findLoadingErrorCauses(
  object: KubernetesObject,
  error: ObjectError,
  version: Minor,
): Pick<Finding, 'at' | 'message'>[] {
  if (error.type !== 'audit-policy' || error.isUnreadable) return []
  const analysis = validateAuditPolicyFile(object, version)
  const rejection = describeAuditRejection(object, analysis)
  if (rejection === undefined) return []
  const message = `kube-apiserver rejects the policy: ${rejection}.`
  const at = atValue(object.path)
  const [syntaxError] = object.document.problems
  if (syntaxError) return [{ at: { ...at, span: { start: syntaxError.start, end: syntaxError.end } }, message }]
  const finding = auditPolicyFindings(object, analysis).find(({ severity }) => severity === 'error')
  return [finding ?? { at, message }]
}
