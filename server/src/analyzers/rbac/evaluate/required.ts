import type { ApiRequest } from '../../../api/request.ts'
import { furtherVerb } from '../../../kubernetes/further-verbs.ts'
import { impliedGroups, serviceAccountOf } from '../../../kubernetes/identities.ts'
import { formatMinor } from '../../../kubernetes/version.ts'
import { normalizeRequest, type RequestAttributes } from '../../../request/normalize.ts'
import { isDefaultUser } from '../../../request/user.ts'
import type { CheckContext } from '../../context.ts'
import { quoteIfNeeded } from '../../quoting.ts'
import { combined } from './match.ts'

/** A permission that is required in addition to that for the request itself. */
export interface Required {
  asked: RequestAttributes
  label: string
  reason: string
}

/**
 * The permissions required to impersonate another user (k8s.io/apiserver, filters/impersonation.go): the verb
 * impersonate on the user or service account, and on each group that its name does not imply. [] without
 * impersonation, or if the user is unknown.
 */
export function impersonationOf(request: ApiRequest): Required[] {
  const { actingAs } = request
  if (!actingAs || isDefaultUser(request)) return []
  const { name, groups = [] } = actingAs
  const implied = impliedGroups(name)
  const attributes = normalizeRequest(request)
  const asking = (resource: string, wanted: string, namespace = ''): Required => ({
    asked: {
      ...attributes,
      ...{ verb: 'impersonate', resourceRequest: true, apiGroup: '', apiVersion: '', path: '' },
      ...{ resource, subresource: '', namespace, name: wanted },
    },
    label: 'impersonation',
    reason: `${quoteIfNeeded(attributes.user ?? '')} needs impersonate on ${resource} ${quoteIfNeeded(wanted)}`,
  })
  const account = serviceAccountOf(name)
  const who = account ? asking('serviceaccounts', account.name, account.namespace) : asking('users', name)
  return [who, ...groups.filter(group => !implied.includes(group)).map(group => asking('groups', group))]
}

/** The permission for the verb that some requests require in addition to their own. */
export function furtherOf(
  request: RequestAttributes,
  { version, gates }: Pick<CheckContext, 'version' | 'gates'>,
): Required | undefined {
  const { verb, apiGroup, resource, subresource } = request
  const what = combined(resource, subresource)
  const further = furtherVerb(verb, apiGroup, what, version, gates)
  if (!further) return undefined
  const reason = `Kubernetes ${formatMinor(further.since)} and later also requires ${further.verb} on ${what}`
  return { asked: { ...request, verb: further.verb }, label: further.verb, reason }
}
