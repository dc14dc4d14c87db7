import type { ApiRequest } from '../../../api/request.ts'
import { isBuiltInGroup, resourceIn } from '../../../kubernetes/resources.ts'

/** Whether the request is realistic: no name contains "*", and all resources of Kubernetes' own groups are known. */
export function isLikely({
  user,
  groups = [],
  apiGroup = '',
  resource,
  namespace = '',
  name = '',
}: ApiRequest): boolean {
  const names = [typeof user === 'string' ? user : '', ...groups, namespace, name]
  if (names.some(text => text.includes('*'))) return false
  return resource === undefined || !isBuiltInGroup(apiGroup) || resourceIn(apiGroup, resource) !== undefined
}
