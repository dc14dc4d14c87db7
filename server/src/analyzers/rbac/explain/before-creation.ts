import type { ApiRequest } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isRequestBody } from '../../../request/kubectl/body.ts'
import { toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import { evaluateBindings } from '../evaluate/decide.ts'
import { createWrittenObjectTest } from '../evaluate/escalation.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import type { LocatedObject } from '../model/model.ts'

/**
 * Returns the user's bindings and aggregated roles that grant nothing yet, because this request creates them or the
 * bound role. The set is empty if the object may already exist: with kubectl apply (`onlyIf`), or if the request was
 * parsed from an error message (`isAuthorized`).
 */
export function findObjectsNotYetInEffect(request: ApiRequest, index: RbacIndex): ReadonlySet<KubernetesObject> {
  const { verb, body, onlyIf } = request
  if (verb !== 'create' || onlyIf || !isRequestBody(body) || body.isAuthorized) return new Set()
  const attributes = toAuthorizationAttributes(request)
  const isWritten = createWrittenObjectTest(attributes, body)
  const isNew = (located: LocatedObject | undefined): located is LocatedObject =>
    located !== undefined && !located.object.isFromLiveCluster && isWritten(located)
  const newObjects = evaluateBindings(attributes, index).flatMap(({ binding, given: grantedRole }): LocatedObject[] =>
    isNew(binding) || isNew(grantedRole.role)
      ? [binding]
      : grantedRole.rules.flatMap(({ from: sourceRole }) => (isNew(sourceRole) ? [sourceRole] : [])),
  )
  return new Set(newObjects.map(({ object }) => object))
}
