/**
 * Explains the checks that run after authorization and read the request body: escalation prevention, CSR approval and
 * ownerReferences.
 */
import type { RbacOutcome } from '../../../api/explanation.ts'
import type { RequestBody } from '../../../api/request.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { cutList, listAnd } from '../../../base/wording.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { findBodyCheck } from '../../../request/kubectl/body.ts'
import { formatResource } from '../../../request/line/format-request.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { atEntry } from '../../../yaml/path.ts'
import { type ExplanationDraft, type Reason, type StepDraft, withNotes } from '../../contract/explanation.ts'
import { formatGrantedVerbs, formatPermissionTarget } from '../../shared/permission-words.ts'
import { joinShortList, quoteIfNeeded } from '../../shared/quoting.ts'
import { listOwnerPermissions, listSignerPermissions } from '../evaluate/admission.ts'
import { authorize, evaluateBindings } from '../evaluate/decide.ts'
import { checkEscalation, type Escalation, escalationBypassPermission } from '../evaluate/escalation.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import { describeBindingUncertainty } from '../evaluate/results.ts'
import { buildRbacTrace } from './trace/trace.ts'
import { formatRbacDecision } from './trace/verdict.ts'

/**
 * Runs the checks that kube-apiserver applies to the written object: escalation prevention, the signer of a CSR, and
 * ownerReferences. Returns either an explanation that replaces the RBAC answer, or notes to add to that answer.
 */
export function checkRequestBody(
  request: RequestAttributes,
  body: RequestBody | undefined,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft | string[] {
  const checkType = findBodyCheck(request)
  if (checkType === 'approval') return body ? checkSigner(request, body, index, object) : []
  const answerOrNotes = checkType ? checkGrants(request, body, index, object) : []
  return Array.isArray(answerOrNotes) && body ? [...answerOrNotes, ...checkOwners(request, body, index)] : answerOrNotes
}

/**
 * Runs escalation prevention for a written role or binding. Returns either an explanation that replaces the RBAC
 * answer, or notes to add to that answer.
 */
function checkGrants(
  request: RequestAttributes,
  body: RequestBody | undefined,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft | string[] {
  const user = quoteIfNeeded(request.user ?? '')
  const result = body ? checkEscalation(request, body, index) : 'unknown'
  if (typeof result !== 'string') return explainEscalation(result, index, object)
  // The request comes from a pasted escalation error, which proves that RBAC authorized it.
  if (result === 'passes' && body?.isAuthorized) {
    const reason = () => ({ text: `${user} can grant the permissions in the error` })
    return { kind: 'rbac', object, reason, outcome: { allowed: true, dependsOn: [] }, trace: () => [] }
  }
  const mayBeRejected = result === 'unknown' && !authorize(escalationBypassPermission(request), index).allowed
  return mayBeRejected ? [`${user} also needs the permissions that the role grants`] : []
}

/** Explains a failed escalation check. `bypass` is the escalate or bind permission that would skip the check. */
function explainEscalation(
  { missing, dependsOn, bypass, absentRole }: Escalation,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft {
  const user = quoteIfNeeded(bypass.user ?? '')
  const missingByResource = [...Map.groupBy(missing, formatTarget).values()]
  const { shown: listedPermissions, more: omittedText } = cutList(missingByResource, { most: DISPLAY_LIMITS.names })
  const missingText = [
    ...listedPermissions.map(formatNeededRequests),
    ...(omittedText === undefined ? [] : [`and ${omittedText}`]),
  ].join('; ')
  const restrictionText = `${user} can only grant permissions that they have`
  const bypassText = bypass.verb === 'bind' && bypass.name === '' ? 'bind on the role' : formatNeededRequests([bypass])
  const createAdvice = bypass.verb === 'bind' ? `Create it first, or grant ${bypassText}` : 'Create it first'
  const [firstMissing] = missing
  const explainMissing = (permission: RequestAttributes) =>
    `For ${formatNeededRequests([permission])}: ${formatRbacDecision(authorize(permission, index), permission).text}`
  const denial = absentRole
    ? { text: `${absentRole} does not exist`, notes: [createAdvice] }
    : { text: restrictionText, notes: [`${user} lacks ${missingText}`, `Grant these, or ${bypassText}`] }
  return explainFailedCheck(object, dependsOn, index, {
    limit: restrictionText,
    denial: () => withNotes(denial, ...(firstMissing ? [explainMissing(firstMissing)] : [])),
    check: 'escalation prevention',
    needed: listedPermissions,
  })
}

/**
 * Explains a CSR approval for which the user lacks, or may lack, approve on the signer. Returns [] if the check passes.
 */
function checkSigner(
  request: RequestAttributes,
  { signerName }: RequestBody,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft | [] {
  const sufficientPermissions = listSignerPermissions(request, signerName)
  if (sufficientPermissions.some(approvePermission => authorize(approvePermission, index).allowed)) return []
  const [approvePermission] = sufficientPermissions
  const bindings = sufficientPermissions
    .flatMap(permission => evaluateBindings(permission, index))
    .filter(({ scope }) => scope !== false)
  const approvableSigners = (signerName ? [] : bindings)
    .flatMap(({ given: grantedRole }) => grantedRole.rules)
    .flatMap(({ rule }) =>
      roleRuleAllows({ ...rule, resourceNames: [] }, approvePermission) === true ? rule.resourceNames : [],
    )
  const dependsOn = [
    ...(approvableSigners.length > 0
      ? [`whether the signerName is ${joinShortList([...new Set(approvableSigners)], 'or')}`]
      : []),
    ...new Set(bindings.filter(({ answer }) => answer !== false).map(describeBindingUncertainty)),
  ]
  const requirementText = `${quoteIfNeeded(request.user ?? '')} also needs ${formatNeededRequests([approvePermission])}`
  const restrictionText = signerName ? requirementText : `${requirementText} for the signerName of the request`
  return explainFailedCheck(object, dependsOn, index, {
    limit: restrictionText,
    denial: () => ({ text: restrictionText }),
    check: 'the signer check',
    needed: [[approvePermission]],
  })
}

/**
 * Returns a note if OwnerReferencesPermissionEnforcement would reject the request. The outcome is unchanged, because
 * the plugin is disabled by default and no file shows whether it is enabled.
 */
function checkOwners(request: RequestAttributes, body: RequestBody, index: RbacIndex): string[] {
  const missing = listOwnerPermissions(request, body).filter(asked => !authorize(asked, index).allowed)
  if (missing.length === 0) return []
  const change = request.verb === 'create' ? '' : ' and the ownerReferences change'
  const needs = listAnd([...new Set(missing.map(asked => formatNeededRequests([asked])))])
  const user = quoteIfNeeded(request.user ?? '')
  return [`If the admission plugin OwnerReferencesPermissionEnforcement is on${change}, ${user} also needs ${needs}`]
}

interface Wording {
  limit: string
  denial(): Reason
  check: NonNullable<RbacOutcome['check']>
  /** The missing permissions, grouped by resource or URL. */
  needed: readonly (readonly RequestAttributes[])[]
}

/** Builds the explanation for a failed body check: "depends" if `dependsOn` has entries, otherwise "denied". */
function explainFailedCheck(
  object: KubernetesObject,
  dependsOn: string[],
  index: RbacIndex,
  { limit: restrictionText, denial, check, needed: neededPermissions }: Wording,
): ExplanationDraft {
  const isUncertain = dependsOn.length > 0
  const stepOf = (permissions: readonly RequestAttributes[]): StepDraft => ({
    label: check,
    result: isUncertain ? 'depends' : 'no-match',
    reason: `needs ${formatNeededRequests(permissions)}`,
    at: atEntry(object.path),
    object,
    steps: permissions
      .slice(0, 1)
      .flatMap(permission => buildRbacTrace(authorize(permission, index), permission, object)),
  })
  return {
    kind: 'rbac',
    object,
    reason: () =>
      isUncertain ? { text: `The answer depends on ${listAnd(dependsOn)}`, notes: [restrictionText] } : denial(),
    outcome: { allowed: isUncertain && 'depends', dependsOn, check },
    trace: () => neededPermissions.map(stepOf),
  }
}

/**
 * Formats a resource or URL in request syntax, so that the user can paste it into the next query. A wildcard is not a
 * valid request, so it is formatted as a permission.
 */
function formatTarget(request: RequestAttributes): string {
  const { resourceRequest, apiGroup, resource, subresource, name, path } = request
  if (resourceRequest ? apiGroup === '*' || resource === '*' : path.endsWith('*')) {
    return formatPermissionTarget({
      apiGroups: [apiGroup],
      resources: [joinSubresource(resource, subresource)],
      resourceNames: name === '' ? [] : [name],
      nonResourceURLs: resourceRequest ? [] : [path],
    })
  }
  return (resourceRequest ? [formatResource(request), name] : [path]).filter(Boolean).map(quoteIfNeeded).join(' ')
}

/** "create and update on leases.coordination.k8s.io" */
function formatNeededRequests(permissions: readonly RequestAttributes[]): string {
  const verbs = [...new Set(permissions.map(({ verb }) => verb))]
  return `${formatGrantedVerbs(verbs)} on ${permissions.slice(0, 1).map(formatTarget).join()}`
}
