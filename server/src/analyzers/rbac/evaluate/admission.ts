/** The permissions that admission plugins require. Mirrors k8s.io/kubernetes 1.34, plugin/pkg/admission. */
import type { RequestBody } from '../../../api/request.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { resourceOfKind } from '../../../request/model/resource-words.ts'

/**
 * Returns the permissions of which CertificateApproval (enabled by default) requires at least one: approve for the
 * signer, or for its whole domain.
 */
export function listSignerPermissions(
  request: RequestAttributes,
  signerName = '',
): [RequestAttributes, ...RequestAttributes[]] {
  const asked = { ...request, verb: 'approve', resource: 'signers', subresource: '', name: signerName }
  return signerName === '' ? [asked] : [asked, { ...asked, name: `${signerName.split('/')[0]}/*` }]
}

/**
 * Returns the permissions that OwnerReferencesPermissionEnforcement requires to set ownerReferences. A create request
 * does not need "delete".
 */
export function listOwnerPermissions(
  request: RequestAttributes,
  { name = request.name, ownerReferences = [] }: RequestBody,
): RequestAttributes[] {
  const finalizers = ownerReferences
    .filter(({ blockOwnerDeletion }) => blockOwnerDeletion)
    .map(owner => {
      const { apiGroup, resource, namespaced } = resourceOfKind(owner.apiGroup, owner.kind)
      const namespace = namespaced ? request.namespace : ''
      return { ...request, verb: 'update', apiGroup, resource, subresource: 'finalizers', name: owner.name, namespace }
    })
  const needsDelete = ownerReferences.length > 0 && request.verb !== 'create'
  return [...(needsDelete ? [{ ...request, verb: 'delete', name }] : []), ...finalizers]
}
