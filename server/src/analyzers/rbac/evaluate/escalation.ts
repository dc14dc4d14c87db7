/**
 * Escalation prevention: a user can only write a role or binding that grants what the user has, unless the user has the verb
 * escalate or bind (k8s.io/kubernetes 1.34, pkg/registry/rbac/escalation_check.go and the policybased storage of each kind).
 */

import type { GrantedRule, RequestBody } from '../../../api/request.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { findBodyCheck } from '../../../request/kubectl/body.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { FILLED_IN } from '../../contract/truth.ts'
import { countPermissions } from '../../shared/granted-rule.ts'
import type { LocatedObject } from '../model/model.ts'
import { evaluateBindings, listDefaultGrants, MASTERS } from './decide.ts'
import { type RoleRef, resolveGrantedRules } from './granted.ts'
import type { RbacIndex } from './rbac-index.ts'
import { type BindingResult, describeBindingUncertainty } from './results.ts'

/** The result for a write that escalation prevention rejects, or may reject. */
export interface Escalation {
  /** The permissions that the object grants and that the user lacks, or may lack. */
  missing: RequestAttributes[]
  /** Empty if the write is rejected for certain. */
  dependsOn: string[]
  /** The permission that allows the write without them. */
  bypass: RequestAttributes
  /** The title of the binding's role, if it is known not to exist. */
  absentRole?: string | undefined
}

/** Whether the user has a permission, or what that depends on. */
type Held = boolean | string[]

/**
 * Returns the permission that bypasses the check: escalate for a role, bind for a binding. Without a roleRef, it is
 * bind on all ClusterRoles.
 */
export function escalationBypassPermission(request: RequestAttributes, roleRef?: RoleRef): RequestAttributes {
  if (findBodyCheck(request) === 'role') return { ...request, verb: 'escalate' }
  const resource = roleRef?.kind === 'Role' ? 'roles' : 'clusterroles'
  return { ...request, verb: 'bind', resource, name: roleRef?.name ?? '' }
}

export const createWrittenObjectTest =
  (request: RequestAttributes, { name }: RequestBody) =>
  ({ model, namespace }: LocatedObject): boolean =>
    `${model.kind.toLowerCase()}s` === request.resource &&
    model.metadata.name === name &&
    namespace === request.namespace

/**
 * Simulates escalation prevention: a user who writes a role or binding needs every permission that it grants, or the
 * verb escalate or bind (`bypass`). Returns the missing permissions, and the unknown facts ("doubts") that could change
 * the result. Returns 'unknown' if neither the request nor the files show the object's rules.
 */
export function checkEscalation(
  request: RequestAttributes,
  body: RequestBody,
  index: RbacIndex,
): Escalation | 'passes' | 'unknown' {
  const roleRef = body.roleRef ?? index.bindings.find(createWrittenObjectTest(request, body))?.model.roleRef
  const userHolds = createPermissionTest(request, body, index)
  const bypass = escalationBypassPermission(request, roleRef)
  const holdsBypass = request.groups.includes(MASTERS) || isAllowedByCloud(bypass, index) || userHolds(bypass)
  if (holdsBypass === true) return 'passes'
  const bypassDoubts = reasonsOf(holdsBypass)

  const grantedRules = resolveGrantedRules(request, body, roleRef, index)
  if (!grantedRules) return 'unknown'
  // `gaps` are reasons why there may be more rules. With `upperBoundReason`, `rules` is only the worst case.
  const { rules, gaps, absentRole, upperBoundReason } = grantedRules
  const exemptions = body.change === 'unknown' && !upperBoundReason ? [ONLY_GC_FIELDS] : []
  if (absentRole) return { missing: [], bypass, absentRole, dependsOn: [...exemptions, ...bypassDoubts] }
  if (hasTooManyPermissions(rules)) return { missing: [], bypass, dependsOn: [TOO_MANY] }

  const unprovenChecks = findUnprovenPermissions(rules, request, userHolds)
  if (unprovenChecks.length === 0 && gaps.length === 0) return 'passes'
  if (upperBoundReason) return { missing: [], bypass, dependsOn: [upperBoundReason, ...bypassDoubts] }

  // If the user certainly lacks a permission, doubts about the remaining permissions do not matter.
  const failedChecks = unprovenChecks.filter(({ held }) => held === false)
  const doubts =
    failedChecks.length > 0 ? exemptions : [...gaps, ...unprovenChecks.flatMap(({ held }) => reasonsOf(held))]
  const mayBindUnnamedRole = bypass.verb === 'bind' && !roleRef && bindsSomeRole(bypass, index)
  return {
    missing: (failedChecks.length > 0 ? failedChecks : unprovenChecks).map(({ permission }) => permission),
    dependsOn: [...new Set([...doubts, ...bypassDoubts, ...(mayBindUnnamedRole ? [UNNAMED] : [])])],
    bypass,
  }
}

/** Unlike the permissions of the role, "escalate" and "bind" are asked of all authorizers. */
const isAllowedByCloud = (bypass: RequestAttributes, index: RbacIndex): boolean =>
  evaluateBindings(bypass, index).some(
    ({ binding, scope, answer }) => binding.cloudGrant && scope === true && answer === true,
  )

type PermissionTest = (permission: RequestAttributes) => Held

/** Returns a function that checks whether the user has a permission at the time of the write. */
function createPermissionTest(request: RequestAttributes, body: RequestBody, index: RbacIndex): PermissionTest {
  // The namespace of a Role or RoleBinding is unknown only if the request was parsed from an error message.
  const isNamespaceUnknown = request.namespace === '' && !request.resource.startsWith('cluster')
  const isWritten = createWrittenObjectTest(request, body)
  // The written object is known to exist only if the request modifies it, or if it was read from a live cluster.
  const mayBeNew = (located: LocatedObject) => !body.change && !located.object.isFromLiveCluster && isWritten(located)
  return permission => holdsPermission(permission, index, mayBeNew, isNamespaceUnknown)
}

const hasTooManyPermissions = (rules: readonly GrantedRule[]): boolean =>
  rules.reduce((sum, rule) => sum + countPermissions(rule), 0) > INPUT_LIMITS.listedPermissions

/**
 * Finds the permissions of the rules that the user lacks (`held` is false) or may lack (`held` lists the conditions).
 */
function findUnprovenPermissions(
  rules: readonly GrantedRule[],
  request: RequestAttributes,
  holds: PermissionTest,
): { permission: RequestAttributes; held: Held }[] {
  return rules
    .flatMap(rule => breakDownRule(rule, request))
    .map(permission => ({ permission, held: holds({ ...permission, name: permission.name || EVERY_NAME }) }))
    .map(check => (check.held === false && isTemplated(check.permission) ? { ...check, held: [FILLED_IN.on] } : check))
    .filter(({ held }) => held !== true)
}

/** An update that only changes these fields is not checked (IsOnlyMutatingGCFields). */
const ONLY_GC_FIELDS = 'whether only ownerReferences or finalizers change'
const TOO_MANY = `permissions that are not compared, because the role grants more than ${INPUT_LIMITS.listedPermissions}`
const UNNAMED = 'the role of the binding, which the error does not name'

/**
 * A sentinel that matches no resourceNames entry. "" does not work: a rule for the name "" allows requests without a
 * name, but does not cover a rule for all names.
 */
export const EVERY_NAME = '\0'

const reasonsOf = (held: Held): string[] => (Array.isArray(held) ? held : [])

const isTemplated = ({ verb, apiGroup, resource, subresource, name, path }: RequestAttributes): boolean =>
  [verb, apiGroup, resource, subresource, name, path].some(hasPlaceholder)

const bindsSomeRole = (bypass: RequestAttributes, index: RbacIndex): boolean =>
  evaluateBindings(bypass, index).some(({ given }) => given.rules.some(({ rule }) => rule.verbs.includes('bind')))

/**
 * Splits a rule into single permissions, like BreakdownRule in k8s.io/component-helpers auth/rbac/validation. Wildcards
 * are not expanded, so only a wildcard covers them.
 */
export function breakDownRule(rule: GrantedRule, request: RequestAttributes): RequestAttributes[] {
  const { verbs = [], apiGroups = [], resources = [], resourceNames = [], nonResourceURLs = [] } = rule
  if (verbs.length === 0) return []
  const blankRequest = { ...request, apiGroup: '', apiVersion: '', resource: '', subresource: '', name: '', path: '' }
  const requestTargets = apiGroups.flatMap(apiGroup =>
    resources.flatMap(text => {
      const [resource = '', ...rest] = text.split('/')
      const names = resourceNames.length > 0 ? resourceNames : ['']
      return names.map(name => ({ ...blankRequest, apiGroup, resource, subresource: rest.join('/'), name }))
    }),
  )
  const urls = nonResourceURLs.map(path => ({ ...blankRequest, resourceRequest: false, path }))
  return [...requestTargets, ...urls].flatMap(requestTarget => verbs.map(verb => ({ ...requestTarget, verb })))
}

/**
 * Checks whether the user has a permission, or returns the conditions on which that depends. A grant through the
 * written object itself only counts if that object already exists in the cluster.
 */
function holdsPermission(
  permission: RequestAttributes,
  index: RbacIndex,
  mayBeNew: (object: LocatedObject) => boolean,
  isNamespaceUnknown: boolean,
): Held {
  const doubtOf = (result: BindingResult): string | undefined => {
    const { binding, given: grantedRole, scope, answer } = result
    if (scope === false) return `whether the object is in the namespace of ${binding.title}`
    if (answer !== true) return describeBindingUncertainty(result)
    const newObject = [binding, grantedRole.role].find(located => located && mayBeNew(located))
    return newObject && `whether ${newObject.title} is already applied`
  }
  const doubts = evaluateBindings(permission, index)
    // RBAC's escalation check does not see an access policy of EKS.
    .filter(({ binding }) => binding.cloudGrant !== 'policy')
    .filter(({ scope, answer }) => answer !== false && (scope !== false || isNamespaceUnknown))
    .map(doubtOf)
  // An undefined doubt means that a binding certainly grants the permission.
  if (doubts.includes(undefined) || listDefaultGrants(index, { who: permission, request: permission }).length > 0)
    return true
  return doubts.length > 0 && doubts.filter(doubt => doubt !== undefined)
}
