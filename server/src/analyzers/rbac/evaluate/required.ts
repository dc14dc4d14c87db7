import type { ApiRequest } from '../../../api/request.ts'
import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import { findFurtherVerb } from '../../../kubernetes/further-verbs.ts'
import { impersonatedGroups, parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import { formatMinor } from '../../../kubernetes/version.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/model/normalize.ts'
import { isDefaultUser } from '../../../request/model/user.ts'
import type { CheckContext } from '../../contract/context.ts'
import { quoteIfNeeded } from '../../shared/quoting.ts'
import { authorize, MASTERS } from './decide.ts'
import type { RbacIndex } from './rbac-index.ts'

/** A permission that is required in addition to that for the request itself. */
export interface RequiredPermission {
  asked: RequestAttributes
  label: string
  reason: string
  /** A condition that must also hold, even if the user has the permission. */
  dependsOn?: string
}

/**
 * Returns the permissions required to impersonate another user; [] without impersonation, or if the user is unknown.
 * One impersonation mode has to allow the request (k8s.io/apiserver 1.36, filters/impersonation/mode.go). If none does,
 * it falls back to a mode whose permissions the user partly has, then to the legacy verb impersonate.
 */
export function listImpersonationPermissions(
  request: ApiRequest,
  index: RbacIndex,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): RequiredPermission[] {
  const { actingAs } = request
  if (!actingAs || isDefaultUser(request)) return []
  const { name } = actingAs
  const isConstrained = isGateEnabled('ConstrainedImpersonation', version, gates)
  const impliedGroups = impersonatedGroups(name, undefined, isConstrained)
  const groups = (actingAs.groups ?? []).filter(group => !impliedGroups.includes(group))
  const callerRequest = normalizeRequest(request)
  const account = parseServiceAccountUser(name)
  const identity: Identity = account ? { resource: 'serviceaccounts', ...account } : { resource: 'users', name }
  const legacyPermissions = [identity, ...groups.map(groupNamed)].map(identity =>
    requireIdentity(callerRequest, 'impersonate', '', identity),
  )
  if (!isConstrained) return legacyPermissions
  const modes = [legacyPermissions, ...constrainedModes(callerRequest, identity, groups)]
  const isHeld = ({ asked: permission }: RequiredPermission) => authorize(permission, index).allowed
  return modes.find(mode => mode.every(isHeld)) ?? modes.find(mode => mode.some(isHeld)) ?? legacyPermissions
}

interface Identity {
  resource: string
  name: string
  namespace?: string
}

const groupNamed = (name: string): Identity => ({ resource: 'groups', name })

/** Builds the permission that the caller needs to impersonate one user, group, service account or node. */
function requireIdentity(
  callerRequest: RequestAttributes,
  verb: string,
  apiGroup: string,
  identity: Identity,
): RequiredPermission {
  const defaultAttributes = { resourceRequest: true, apiVersion: '', path: '', subresource: '', namespace: '' }
  return {
    asked: { ...callerRequest, ...defaultAttributes, verb, apiGroup, ...identity },
    label: 'impersonation',
    reason: `${quoteIfNeeded(callerRequest.user ?? '')} needs ${verb} on ${identity.resource} ${quoteIfNeeded(identity.name)}`,
  }
}

const NODE = 'system:node:'

/**
 * Returns the required permissions for each applicable ConstrainedImpersonation mode. Each mode needs a permission for
 * the identity and another for the request. Groups can only be impersonated together with a plain user.
 */
function constrainedModes(
  callerRequest: RequestAttributes,
  identity: Identity,
  groups: readonly string[],
): RequiredPermission[][] {
  const permissionsForMode = (
    name: string,
    identities: readonly Identity[],
    dependsOn?: string,
  ): RequiredPermission[] => {
    const verb = `impersonate-on:${name}:${callerRequest.verb}`
    const reason = `${quoteIfNeeded(callerRequest.user ?? '')} needs ${verb} for this request`
    return [
      ...identities.map(identity =>
        requireIdentity(callerRequest, `impersonate:${name}`, 'authentication.k8s.io', identity),
      ),
      { asked: { ...callerRequest, verb }, label: 'impersonation', reason, ...(dependsOn && { dependsOn }) },
    ]
  }
  const nodeName =
    identity.resource === 'users' && identity.name.startsWith(NODE) ? identity.name.slice(NODE.length) : ''
  if (identity.resource === 'users' && nodeName === '') {
    if (groups.includes(MASTERS) || groups.includes('')) return []
    // With four or more groups, a permission for the group "*" is tried as an alternative.
    const groupLists = [groups, ...(groups.length >= 4 ? [['*']] : [])]
    return groupLists.map(list => permissionsForMode('user-info', [identity, ...list.map(groupNamed)]))
  }
  if (groups.length > 0) return []
  if (nodeName === '') return [permissionsForMode('serviceaccount', [identity])]
  const ownNodeCondition = `whether the token is that of a pod on node ${quoteIfNeeded(nodeName)}`
  return [
    permissionsForMode('arbitrary-node', [{ resource: 'nodes', name: nodeName }]),
    ...(parseServiceAccountUser(callerRequest.user ?? '')
      ? [permissionsForMode('associated-node', [{ resource: 'nodes', name: '*' }], ownNodeCondition)]
      : []),
  ]
}

/** Returns the second permission that some requests need, such as create in addition to get on pods/exec. */
export function findAdditionalPermission(
  request: RequestAttributes,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): RequiredPermission | undefined {
  const { verb, apiGroup, resource, subresource } = request
  const resourceName = joinSubresource(resource, subresource)
  const additionalVerb = findFurtherVerb(verb, apiGroup, resourceName, version, gates)
  if (!additionalVerb) return undefined
  const reason = `Kubernetes ${formatMinor(additionalVerb.since)} and later also requires ${additionalVerb.verb} on ${resourceName}`
  return { asked: { ...request, verb: additionalVerb.verb }, label: additionalVerb.verb, reason }
}
