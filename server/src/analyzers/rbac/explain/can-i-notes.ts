/** Notes on access reviews whose answer is easy to misread. */

import type { ApiRequest } from '../../../api/request.ts'
import { findResourceInGroup } from '../../../kubernetes/resources.ts'
import type { RequestAttributes } from '../../../request/model/normalize.ts'
import { describeLiteralStar } from '../analysis/literal-star.ts'
import type { RbacDecision } from '../evaluate/results.ts'

/** The answer to "kubectl auth can-i --list". */
const LISTING_NOTE =
  'This request lists permissions. To list them, use "whichrule permissions" or "Show User Permissions..."'

const SCOPE_NOTE =
  'In the namespace of a RoleBinding, kubectl auth can-i can answer "yes" for this cluster-scoped resource, but the request itself is denied'

export function listCanINotes({ sentAs }: ApiRequest, attributes: RequestAttributes, decision: RbacDecision): string[] {
  const { apiGroup, resource } = attributes
  if (resource === 'selfsubjectrulesreviews') return [LISTING_NOTE]
  const isMisleading =
    sentAs?.resource === 'selfsubjectaccessreviews' &&
    findResourceInGroup(apiGroup, resource)?.namespaced === false &&
    decision.outside.some(({ rule }) => rule)
  return [describeLiteralStar(attributes) ?? [], isMisleading ? SCOPE_NOTE : []].flat()
}
