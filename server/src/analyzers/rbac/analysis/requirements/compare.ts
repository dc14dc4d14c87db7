/** Checks whether a workload's service account has a permission that the workload needs. */

import type { ApiRequest, GrantedRule } from '../../../../api/request.ts'
import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import { mayBeInGap } from '../../../../cluster/gap.ts'
import { readPodTexts } from '../../../../cluster/read-containers.ts'
import type { Workload } from '../../../../cluster/workload.ts'
import { impliedGroups, userOfAccount } from '../../../../kubernetes/identities.ts'
import { isDns1123Label } from '../../../../kubernetes/names.ts'
import { isFinalObject } from '../../../../objects/object.ts'
import { normalizeRequest } from '../../../../request/model/normalize.ts'
import { authorize } from '../../evaluate/decide.ts'
import type { GrantedRole, Grantee, RbacIndex } from '../../evaluate/rbac-index.ts'
import type { IndexedBinding, IndexedRole, LocatedObject, ServiceAccount } from '../../model/model.ts'
import { RBAC_KINDS } from '../../model/names.ts'
import { joinGrantedRules } from '../join-rules.ts'
import { toSingleRule } from '../single-permissions.ts'
import type { Requirement } from './requirement.ts'

/** The objects that decide what is granted. */
export interface Grants {
  index: RbacIndex
  cluster: ManifestIndex
}

/** One verb on one resource that a requirement asks for. */
export interface ComparedPermission {
  requirement: Requirement
  request: ApiRequest
  /** 'unknown' if the files do not grant the permission, but an object outside them may. */
  status: 'granted' | 'missing' | 'unknown'
}

export const userOfWorkload = (workload: Workload): string =>
  userOfAccount(workload.namespace, readPodTexts(workload).serviceAccountName)

export function compareRequirement(requirement: Requirement, workload: Workload, grants: Grants): ComparedPermission[] {
  const user = userOfWorkload(workload)
  const namespace = requirement.scope === 'cluster' ? '' : requirement.scope.namespace
  const grantee = { user, groups: impliedGroups(user), namespace, index: grants.index }
  return listRequests(requirement.rule, grantee).map(request => {
    if (isGranted(request, requirement, grantee)) return { requirement, request, status: 'granted' }
    const isMissing = isFinalObject(workload.object) && isCertainlyDenied(request, grantee, grants.cluster)
    return { requirement, request, status: isMissing ? 'missing' : 'unknown' }
  })
}

/** Joins permissions into as few requirements as possible, each with only their verbs and resources. */
export function joinIntoRequirements(permissions: readonly ComparedPermission[]): Requirement[] {
  return [...new Set(permissions.map(({ requirement }) => requirement))].flatMap(requirement => {
    const rules = permissions
      .filter(permission => permission.requirement === requirement)
      .map(({ request }) => toSingleRule(normalizeRequest(request), false))
    return joinGrantedRules(rules).map(rule => ({ ...requirement, rule }))
  })
}

function listRequests({ apiGroups = [], resources = [], verbs = [] }: GrantedRule, grantee: Grantee): ApiRequest[] {
  const { user, namespace } = grantee
  const requestTargets = apiGroups.flatMap(apiGroup =>
    resources.map(item => {
      const [resource = '', subresource] = item.split('/')
      return { apiGroup, resource, ...(subresource && { subresource }), ...(namespace && { namespace }) }
    }),
  )
  return requestTargets.flatMap(requestTarget => verbs.map(verb => ({ user, verb, ...requestTarget })))
}

/**
 * Checks whether the grantee can send the request. With `acceptsAnyName`, a rule with resourceNames counts, even for
 * "create"; rbac/resource-names-nameless reports that mistake.
 */
function isGranted(request: ApiRequest, { acceptsAnyName }: Requirement, grantee: Grantee): boolean {
  const { groups, index } = grantee
  const attributes = normalizeRequest({ ...request, groups: [...groups] })
  const rules = acceptsAnyName ? listBindings(grantee).flatMap(index.grantedRules) : []
  const names = rules.flatMap(({ rule }) => (listsResource(rule, request) ? rule.resourceNames : []))
  return ['', ...new Set(names)].some(name => authorize({ ...attributes, name }, index).allowed)
}

/** Whether the files show everything that could grant a request which they deny. */
function isCertainlyDenied(request: ApiRequest, grantee: Grantee, cluster: ManifestIndex): boolean {
  const { user, namespace, index } = grantee
  if ((namespace !== '' && !isDns1123Label(namespace)) || !areRolesKnown(grantee)) return false
  const account = index.serviceAccounts.find(
    candidate => userOfAccount(candidate.namespace, candidate.model.metadata.name) === user,
  )
  if (!account || mayBeGrantedWhenApplied(request, account, index)) return false
  return ![account.namespace, namespace || account.namespace].some(name => mayBeInGap(cluster, RBAC_KINDS, name))
}

/** Lists the bindings of the user and of its groups. */
const listBindings = ({ user, groups, index }: Grantee): IndexedBinding[] =>
  [...index.boundUser(user), ...groups.flatMap(index.boundGroup)].map(({ binding }) => binding)

/** Whether the account has a binding, and the files show all that its bindings grant. */
function areRolesKnown(grantee: Grantee): boolean {
  const { user, groups, index } = grantee
  const isDefinedOnce = (role: IndexedRole) => index.roles.filter(({ title }) => title === role.title).length === 1
  const isKnown = (binding: IndexedBinding): boolean => {
    const { role, complete } = index.roleOf(binding)
    return complete && isFinalObject(binding.object) && (!role || (isFinalObject(role.object) && isDefinedOnce(role)))
  }
  const isBound = index.boundUser(user).length > 0
  return isBound && index.possiblyBound(user, groups).length === 0 && listBindings(grantee).every(isKnown)
}

/** Whether a further binding may grant the request, once kubectl has set the namespaces that the files omit. */
function mayBeGrantedWhenApplied(
  request: ApiRequest,
  { model: account, namespace }: LocatedObject<ServiceAccount>,
  index: RbacIndex,
): boolean {
  // A namespace of '' is omitted in the file, so "kubectl apply -n" could move the account or the binding to match.
  const mayBindAccount = (binding: IndexedBinding): boolean =>
    binding.model.subjects.some(subject => {
      if (subject.kind !== 'ServiceAccount' || subject.name !== account.metadata.name) return false
      if (account.metadata.namespace === '') return (subject.namespace || binding.namespace) !== namespace
      return binding.model.kind === 'RoleBinding' && binding.model.metadata.namespace === '' && namespace !== 'default'
    })
  const mayGrant = ({ complete, rules }: GrantedRole): boolean =>
    !complete || rules.some(({ rule }) => listsResource(rule, request))
  return index.bindings.filter(mayBindAccount).map(index.roleOf).some(mayGrant)
}

const listsResource = ({ resources }: { resources: readonly string[] }, { resource }: ApiRequest): boolean =>
  resources.some(item => [resource, '*'].includes(item.split('/')[0]))
