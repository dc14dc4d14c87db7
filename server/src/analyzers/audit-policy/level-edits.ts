/** Plans edits that make a policy log a given request at a given level. */

import type { AuditLevel } from '../../api/explanation.ts'
import type { ApiRequest } from '../../api/request.ts'
import { uncapitalize } from '../../base/wording.ts'
import type { Minor } from '../../kubernetes/version.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { formatRequest, formatVerbAndTarget } from '../../request/format-request.ts'
import { normalizeRequest } from '../../request/normalize.ts'
import { isDefaultUser } from '../../request/user.ts'
import type { FixPlan } from '../../yaml/change.ts'
import { listAuditOperations, type TypicalRequest } from './coverage/operations.ts'
import { evaluateAuditRule } from './evaluate/answer.ts'
import { buildAuditOutcome, outcomeOfAuditRule } from './evaluate/evaluate.ts'
import { buildExactAuditRule } from './exact-rule.ts'
import { findLeakedCredential } from './lint/credentials/credential-leaks.ts'
import { auditRuleToJson } from './lint/rule-value.ts'
import { loadAuditPolicyDocument } from './loading/load.ts'
import { validateAuditPolicyFile } from './loading/validate-file.ts'

/**
 * Returns the candidate edits, shortest first, or a string that says why there are none. Returns undefined if the
 * request already has this level.
 */
export function planLevelEdits(
  object: KubernetesObject,
  request: ApiRequest,
  level: AuditLevel,
  version: Minor,
): FixPlan[] | string | undefined {
  if (!object.document.template && !loadAuditPolicyDocument(object.document, object, version).ok)
    return 'kube-apiserver rejects the policy'
  const { policy } = validateAuditPolicyFile(object, version)
  const attributes = normalizeRequest(request)
  const first = policy.rules.find(rule => evaluateAuditRule(rule, attributes, version) !== false)
  const old = first && evaluateAuditRule(first, attributes, version) === true ? first : undefined
  const outcomeOf = (rule: typeof old) => buildAuditOutcome(outcomeOfAuditRule(policy, rule), attributes)
  const isAtLevel = (rule: typeof old) =>
    (rule?.level ?? 'None') === level && (level === 'None' || outcomeOf(rule).events?.length !== 0)
  if (first === old && isAtLevel(old)) return undefined
  // The new rule inherits the old rule's omit settings, unless they would suppress all of the request's events.
  const covered = widenNoisyRequest(request, level)
  const exact = buildExactAuditRule(covered, level)
  const isKept = old && level !== 'None' && isAtLevel({ ...old, level })
  const rule = isKept ? { ...exact, omitStages: old.omitStages, omitManagedFields: old.omitManagedFields } : exact
  if (!isAtLevel(rule)) return 'omitStages of the policy has all stages of this request'
  const what = isDefaultUser(request)
    ? `${formatVerbAndTarget(normalizeRequest(covered))} by anyone`
    : formatRequest(covered)
  const action = level === 'None' ? `Do not log ${what}` : `Log ${what} at level ${level}`
  const leak = findLeakedCredential(attributes, outcomeOf(rule))
  const warnings = [
    ...(leak ? [`Dangerous: writes ${leak.what} to the audit log`] : []),
    ...(level === 'None' ? blindSpotsOf(covered).map(spot => `Blind spot: ${spot}`) : []),
  ]
  const titled = (how: string) => [`${action} (${how})`, ...warnings].join('. ')
  const value = auditRuleToJson(rule) ?? auditRuleToJson(exact) ?? {}
  const added: FixPlan = {
    title: titled(first ? `new rule before rule ${first.index + 1}` : 'new last rule'),
    changes: [{ op: 'append', path: [...policy.path, 'rules'], value, ...(first && { index: first.index }) }],
  }
  // In a template, a diff cannot prove that changing the existing rule affects no other requests.
  if (!old || object.document.template) return [added]
  const path = [...old.path, 'level']
  return [{ title: titled(`change rule ${old.index + 1}`), changes: [{ op: 'set', path, value: level }] }, added]
}

/**
 * Widens a request from a pasted audit event to all names and namespaces when silencing it, because noisy events repeat
 * for many objects. A typed request is used as is.
 */
const widenNoisyRequest = (request: ApiRequest, level: AuditLevel): ApiRequest =>
  level === 'None' && request.wasAllowed ? { ...request, name: '', namespace: '' } : request

/** A sentence for each security-relevant operation that has this verb and resource. */
function blindSpotsOf(request: ApiRequest): string[] {
  const { verb, apiGroup, resource, subresource } = normalizeRequest(request)
  const isAlike = ({ request: typical }: TypicalRequest) =>
    typical.verb === verb &&
    typical.apiGroup === apiGroup &&
    typical.resource === resource &&
    typical.subresource === subresource
  const hidden = listAuditOperations().filter(({ isBlindSpot, requests }) => isBlindSpot && requests.some(isAlike))
  return resource === ''
    ? []
    : hidden.map(({ title }) => `requests of this user to ${uncapitalize(title)} leave no trace`)
}
