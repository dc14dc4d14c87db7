import type { ApiRequest } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { isRequestBody } from '../../../request/body.ts'
import { toAuthorizationAttributes } from '../../../request/normalize.ts'
import { evaluateBindings } from '../evaluate/decide.ts'
import { createWrittenObjectTest } from '../evaluate/escalation.ts'
import type { LocatedObject } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'

/**
 * Returns the user's bindings and aggregated roles that grant nothing yet, because this request creates them or the
 * bound role. It only applies to certain creates: an error message does not say whether its request was a create, and
 * kubectl apply also writes existing objects.
 */
export function findObjectsNotYetInEffect(request: ApiRequest, index: RbacIndex): ReadonlySet<KubernetesObject> {
  const { verb, body, onlyIf } = request
  if (verb !== 'create' || onlyIf || !isRequestBody(body) || body.isAuthorized) return new Set()
  const attributes = toAuthorizationAttributes(request)
  const isWritten = createWrittenObjectTest(attributes, body)
  const isNew = (located: LocatedObject | undefined): located is LocatedObject =>
    located !== undefined && !located.object.isStored && isWritten(located)
  const newObjects = evaluateBindings(attributes, index).flatMap(({ binding, given }): LocatedObject[] =>
    isNew(binding) || isNew(given.role) ? [binding] : given.rules.flatMap(({ from }) => (isNew(from) ? [from] : [])),
  )
  return new Set(newObjects.map(({ object }) => object))
}
