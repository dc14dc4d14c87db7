/**
 * Explains the checks that run after authorization and read the request body: escalation prevention, CSR approval and
 * ownerReferences.
 */
import type { RbacOutcome } from '../../../api/explanation.ts'
import type { RequestBody } from '../../../api/request.ts'
import { groupBy } from '../../../base/group-by.ts'
import { DISPLAY_LIMITS } from '../../../base/limits.ts'
import { cutList, listAnd } from '../../../base/wording.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { findBodyCheck } from '../../../request/body.ts'
import { formatResource } from '../../../request/format-request.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import { atEntry } from '../../../yaml/path.ts'
import { type ExplanationDraft, type Reason, type StepDraft, withNotes } from '../../explanation.ts'
import { formatGrantedVerbs, formatPermissionTarget } from '../../permission-words.ts'
import { joinShortList, quoteIfNeeded } from '../../quoting.ts'
import { listOwnerPermissions, listSignerPermissions } from '../evaluate/admission.ts'
import { authorize, evaluateBindings } from '../evaluate/decide.ts'
import { checkEscalation, type Escalation, escalationBypassPermission } from '../evaluate/escalation.ts'
import { roleRuleAllows } from '../evaluate/match.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { describeBindingUncertainty } from './trace/binding-step.ts'
import { buildRbacTrace } from './trace/trace.ts'
import { formatRbacDecision } from './trace/verdict.ts'

/**
 * Runs the body checks. Returns either an explanation that replaces the RBAC answer, or notes to add to that answer.
 */
export function checkRequestBody(
  request: RequestAttributes,
  body: RequestBody | undefined,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft | string[] {
  const checked = findBodyCheck(request)
  if (checked === 'approval') return body ? checkSigner(request, body, index, object) : []
  const result = checked ? checkGrants(request, body, index, object) : []
  return Array.isArray(result) && body ? [...result, ...checkOwners(request, body, index)] : result
}

/** Runs escalation prevention for a written role or binding. The result is as for `checkRequestBody`. */
function checkGrants(
  request: RequestAttributes,
  body: RequestBody | undefined,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft | string[] {
  const user = quoteIfNeeded(request.user ?? '')
  const result = body ? checkEscalation(request, body, index) : 'unknown'
  if (typeof result !== 'string') return explainEscalation(result, index, object)
  if (result === 'passes' && body?.isAuthorized) {
    const reason = () => ({ text: `${user} can grant the permissions in the error` })
    return { kind: 'rbac', object, reason, outcome: { allowed: true, dependsOn: [] }, trace: () => [] }
  }
  const isOpen = result === 'unknown' && !authorize(escalationBypassPermission(request), index).allowed
  return isOpen ? [`${user} also needs the permissions that the role grants`] : []
}

function explainEscalation(
  { missing, dependsOn, bypass, absentRole }: Escalation,
  index: RbacIndex,
  object: KubernetesObject,
): ExplanationDraft {
  const user = quoteIfNeeded(bypass.user ?? '')
  const byTarget = [...groupBy(missing, formatTarget).values()]
  const { shown, more } = cutList(byTarget, { most: DISPLAY_LIMITS.names })
  const lacks = [...shown.map(formatNeededRequests), ...(more === undefined ? [] : [`and ${more}`])].join('; ')
  const limit = `${user} can only grant permissions that they have`
  const instead = bypass.verb === 'bind' && bypass.name === '' ? 'bind on the role' : formatNeededRequests([bypass])
  const create = bypass.verb === 'bind' ? `Create it first, or grant ${instead}` : 'Create it first'
  const [first] = missing
  const why = (asked: RequestAttributes) =>
    `For ${formatNeededRequests([asked])}: ${formatRbacDecision(authorize(asked, index), asked).text}`
  const denial = absentRole
    ? { text: `${absentRole} does not exist`, notes: [create] }
    : { text: limit, notes: [`${user} lacks ${lacks}`, `Grant these, or ${instead}`] }
  return answerOf(object, dependsOn, index, {
    limit,
    denial: () => withNotes(denial, ...(first ? [why(first)] : [])),
    check: 'escalation prevention',
    needed: shown,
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
  const either = listSignerPermissions(request, signerName)
  if (either.some(asked => authorize(asked, index).allowed)) return []
  const [asked] = either
  const bindings = either
    .flatMap(permission => evaluateBindings(permission, index))
    .filter(({ scope }) => scope !== false)
  const signers = (signerName ? [] : bindings)
    .flatMap(({ given }) => given.rules)
    .flatMap(({ rule }) => (roleRuleAllows({ ...rule, resourceNames: [] }, asked) === true ? rule.resourceNames : []))
  const dependsOn = [
    ...(signers.length > 0 ? [`whether the signerName is ${joinShortList([...new Set(signers)], 'or')}`] : []),
    ...new Set(bindings.filter(({ answer }) => answer !== false).map(describeBindingUncertainty)),
  ]
  const needs = `${quoteIfNeeded(request.user ?? '')} also needs ${formatNeededRequests([asked])}`
  const limit = signerName ? needs : `${needs} for the signerName of the request`
  return answerOf(object, dependsOn, index, {
    limit,
    denial: () => ({ text: limit }),
    check: 'the signer check',
    needed: [[asked]],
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
function answerOf(
  object: KubernetesObject,
  dependsOn: string[],
  index: RbacIndex,
  { limit, denial, check, needed }: Wording,
): ExplanationDraft {
  const isOpen = dependsOn.length > 0
  const stepOf = (permissions: readonly RequestAttributes[]): StepDraft => ({
    label: check,
    result: isOpen ? 'depends' : 'no-match',
    reason: `needs ${formatNeededRequests(permissions)}`,
    at: atEntry(object.path),
    object,
    steps: permissions.slice(0, 1).flatMap(asked => buildRbacTrace(authorize(asked, index), asked, object)),
  })
  return {
    kind: 'rbac',
    object,
    reason: () => (isOpen ? { text: `The answer depends on ${listAnd(dependsOn)}`, notes: [limit] } : denial()),
    outcome: { allowed: isOpen && 'depends', dependsOn, check },
    trace: () => needed.map(stepOf),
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
