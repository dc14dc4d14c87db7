import type { ApiRequest } from '../../../api/request.ts'
import { isGateEnabled } from '../../../kubernetes/feature-gates.ts'
import { findFurtherVerb } from '../../../kubernetes/further-verbs.ts'
import { impersonatedGroups, parseServiceAccountUser } from '../../../kubernetes/identities.ts'
import { joinSubresource } from '../../../kubernetes/resources.ts'
import { formatMinor } from '../../../kubernetes/version.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { isDefaultUser } from '../../../request/user.ts'
import type { CheckContext } from '../../context.ts'
import { quoteIfNeeded } from '../../quoting.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { authorize, MASTERS } from './decide.ts'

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
  const implied = impersonatedGroups(name, undefined, isConstrained)
  const groups = (actingAs.groups ?? []).filter(group => !implied.includes(group))
  const sent = normalizeRequest(request)
  const account = parseServiceAccountUser(name)
  const identity: Identity = account ? { resource: 'serviceaccounts', ...account } : { resource: 'users', name }
  const legacy = [identity, ...groups.map(groupNamed)].map(identity =>
    requireIdentity(sent, 'impersonate', '', identity),
  )
  if (!isConstrained) return legacy
  const modes = [legacy, ...constrainedModes(sent, identity, groups)]
  const isHeld = ({ asked }: RequiredPermission) => authorize(asked, index).allowed
  return modes.find(mode => mode.every(isHeld)) ?? modes.find(mode => mode.some(isHeld)) ?? legacy
}

interface Identity {
  resource: string
  name: string
  namespace?: string
}

const groupNamed = (name: string): Identity => ({ resource: 'groups', name })

function requireIdentity(
  sent: RequestAttributes,
  verb: string,
  apiGroup: string,
  identity: Identity,
): RequiredPermission {
  const empty = { resourceRequest: true, apiVersion: '', path: '', subresource: '', namespace: '' }
  return {
    asked: { ...sent, ...empty, verb, apiGroup, ...identity },
    label: 'impersonation',
    reason: `${quoteIfNeeded(sent.user ?? '')} needs ${verb} on ${identity.resource} ${quoteIfNeeded(identity.name)}`,
  }
}

const NODE = 'system:node:'

/**
 * Returns the required permissions for each applicable ConstrainedImpersonation mode. Each mode needs a permission for
 * the identity and another for the request. Groups can only be impersonated together with a plain user.
 */
function constrainedModes(
  sent: RequestAttributes,
  identity: Identity,
  groups: readonly string[],
): RequiredPermission[][] {
  const mode = (name: string, identities: readonly Identity[], dependsOn?: string): RequiredPermission[] => {
    const verb = `impersonate-on:${name}:${sent.verb}`
    const reason = `${quoteIfNeeded(sent.user ?? '')} needs ${verb} for this request`
    return [
      ...identities.map(identity => requireIdentity(sent, `impersonate:${name}`, 'authentication.k8s.io', identity)),
      { asked: { ...sent, verb }, label: 'impersonation', reason, ...(dependsOn && { dependsOn }) },
    ]
  }
  const node = identity.resource === 'users' && identity.name.startsWith(NODE) ? identity.name.slice(NODE.length) : ''
  if (identity.resource === 'users' && node === '') {
    if (groups.includes(MASTERS) || groups.includes('')) return []
    const lists = [groups, ...(groups.length >= 4 ? [['*']] : [])]
    return lists.map(list => mode('user-info', [identity, ...list.map(groupNamed)]))
  }
  if (groups.length > 0) return []
  if (node === '') return [mode('serviceaccount', [identity])]
  const ownNode = `whether the token is that of a pod on node ${quoteIfNeeded(node)}`
  return [
    mode('arbitrary-node', [{ resource: 'nodes', name: node }]),
    ...(parseServiceAccountUser(sent.user ?? '')
      ? [mode('associated-node', [{ resource: 'nodes', name: '*' }], ownNode)]
      : []),
  ]
}

/** The permission for the verb that some requests require in addition to their own. */
export function findAdditionalPermission(
  request: RequestAttributes,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): RequiredPermission | undefined {
  const { verb, apiGroup, resource, subresource } = request
  const what = joinSubresource(resource, subresource)
  const further = findFurtherVerb(verb, apiGroup, what, version, gates)
  if (!further) return undefined
  const reason = `Kubernetes ${formatMinor(further.since)} and later also requires ${further.verb} on ${what}`
  return { asked: { ...request, verb: further.verb }, label: further.verb, reason }
}
