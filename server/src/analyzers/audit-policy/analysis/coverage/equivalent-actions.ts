import { findResourceInGroup } from '../../../../kubernetes/resources.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'

/** Other verbs with the same effect. Server-side apply is a patch that also creates an object. */
const SAME_EFFECT: Readonly<Record<string, readonly string[]>> = {
  create: ['patch'],
  update: ['patch'],
  patch: ['update'],
  delete: ['deletecollection'],
  deletecollection: ['delete'],
}

/**
 * Checks whether PUT can create the object (AllowCreateOnUpdate in its pkg/registry strategy). Only covers the
 * resources that `listAuditOperations` uses.
 */
const isCreatedByUpdate = ({ apiGroup, resource }: RequestAttributes): boolean =>
  apiGroup === 'rbac.authorization.k8s.io' || (apiGroup === '' && resource === 'services')

/** Lists other actions with the same effect: "patch pods example -n shop" for "create pods -n shop". */
export function listEquivalentActions(action: string, request: RequestAttributes): string[] {
  const { verb, apiGroup, resource, subresource, namespace, name } = request
  const apiResource = findResourceInGroup(apiGroup, resource)
  const supportedVerbs = (subresource === '' ? apiResource : apiResource?.subresources.get(subresource))?.verbs ?? []
  // Creating a subresource such as exec or token stores no object, so no other verb is equivalent.
  if (verb === 'create' && subresource !== '') return []
  const [, requestTarget] = action.split(' ')
  const namespaceFlag = apiResource?.namespaced ? ` -n ${namespace}` : ''
  return [...(SAME_EFFECT[verb] ?? []), ...(verb === 'create' && isCreatedByUpdate(request) ? ['update'] : [])]
    .filter(otherVerb => supportedVerbs.includes(otherVerb))
    .map(
      otherVerb =>
        `${otherVerb} ${requestTarget}${otherVerb === 'deletecollection' ? '' : ` ${name || 'example'}`}${namespaceFlag}`,
    )
}
