/** Plans edits that make a policy log a given request at a given level. */

import type { AuditLevel } from '../../../api/explanation.ts'
import type { ApiRequest } from '../../../api/request.ts'
import { uncapitalize } from '../../../base/wording.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { formatRequest, formatVerbAndTarget } from '../../../request/line/format-request.ts'
import { normalizeRequest } from '../../../request/model/normalize.ts'
import { isDefaultUser } from '../../../request/model/user.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { listAuditOperations, type TypicalRequest } from '../analysis/coverage/operations.ts'
import { findLeakedCredential } from '../analysis/credentials/credential-leaks.ts'
import { evaluateAuditRule } from '../evaluate/answer.ts'
import { buildAuditOutcome, outcomeOfAuditRule } from '../evaluate/evaluate.ts'
import { loadAuditPolicyDocument } from '../evaluate/load.ts'
import { auditRuleToJson } from '../model/rule-value.ts'
import { validateAuditPolicyFile } from '../validate/validate-file.ts'
import { buildExactAuditRule } from './exact-rule.ts'

/**
 * Plans alternative edits that make an audit policy log `request` at `level`: changing the deciding rule, or inserting
 * a rule before it. Returns a string that says why if no edit is possible, and undefined if the request already has
 * this level.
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
  const firstPossibleMatch = policy.rules.find(rule => evaluateAuditRule(rule, attributes, version) !== false)
  const decidingRule =
    firstPossibleMatch && evaluateAuditRule(firstPossibleMatch, attributes, version) === true
      ? firstPossibleMatch
      : undefined
  const outcomeOf = (rule: typeof decidingRule) => buildAuditOutcome(outcomeOfAuditRule(policy, rule), attributes)
  const isAtLevel = (rule: typeof decidingRule) =>
    (rule?.level ?? 'None') === level && (level === 'None' || outcomeOf(rule).events?.length !== 0)
  if (firstPossibleMatch === decidingRule && isAtLevel(decidingRule)) return undefined
  // The new rule inherits the old rule's omit settings, unless they would suppress all of the request's events.
  const requestToMatch = widenNoisyRequest(request, level)
  const exactRule = buildExactAuditRule(requestToMatch, level)
  const keepsOmitSettings = decidingRule && level !== 'None' && isAtLevel({ ...decidingRule, level })
  const rule = keepsOmitSettings
    ? { ...exactRule, omitStages: decidingRule.omitStages, omitManagedFields: decidingRule.omitManagedFields }
    : exactRule
  if (!isAtLevel(rule)) return 'omitStages of the policy has all stages of this request'
  const requestText = isDefaultUser(request)
    ? `${formatVerbAndTarget(normalizeRequest(requestToMatch))} by anyone`
    : formatRequest(requestToMatch)
  const action = level === 'None' ? `Do not log ${requestText}` : `Log ${requestText} at level ${level}`
  const leak = findLeakedCredential(attributes, outcomeOf(rule))
  const warnings = [
    ...(leak ? [`Dangerous: writes ${leak.what} to the audit log`] : []),
    ...(level === 'None' ? blindSpotsOf(requestToMatch).map(spot => `Blind spot: ${spot}`) : []),
  ]
  const formatTitle = (how: string) => [`${action} (${how})`, ...warnings].join('. ')
  const value = auditRuleToJson(rule) ?? auditRuleToJson(exactRule) ?? {}
  const insertionFix: FixPlan = {
    title: formatTitle(firstPossibleMatch ? `new rule before rule ${firstPossibleMatch.index + 1}` : 'new last rule'),
    changes: [
      {
        op: 'append',
        path: [...policy.path, 'rules'],
        value,
        ...(firstPossibleMatch && { index: firstPossibleMatch.index }),
      },
    ],
  }
  // In a template, a diff cannot prove that changing the existing rule affects no other requests.
  if (!decidingRule || object.document.template) return [insertionFix]
  const path = [...decidingRule.path, 'level']
  return [
    { title: formatTitle(`change rule ${decidingRule.index + 1}`), changes: [{ op: 'set', path, value: level }] },
    insertionFix,
  ]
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
  const hasSameAction = ({ request: typical }: TypicalRequest) =>
    typical.verb === verb &&
    typical.apiGroup === apiGroup &&
    typical.resource === resource &&
    typical.subresource === subresource
  const hiddenOperations = listAuditOperations().filter(
    ({ isBlindSpot, requests }) => isBlindSpot && requests.some(hasSameAction),
  )
  return resource === ''
    ? []
    : hiddenOperations.map(({ title }) => `requests of this user to ${uncapitalize(title)} leave no trace`)
}
