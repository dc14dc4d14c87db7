import type { RequestAttributes } from '../../../request/model/normalize.ts'

/**
 * Explains that a "*" in a resource or subresource is matched literally. The sentence has no final period.
 * No client sends such a request, so a rule that lists the same text would grant nothing.
 */
export function describeLiteralStar({ verb, apiGroup, resource, subresource }: RequestAttributes): string | undefined {
  if (subresource.includes('*'))
    return `RBAC has no wildcard for subresources, so "${subresource}" is compared literally`
  if (resource === '*' || !resource.includes('*')) return undefined
  if (apiGroup !== '' || !resource.startsWith('*.')) return `"${resource}" is not a wildcard, and is compared literally`
  return `For kubectl, "${resource}" is a resource name in the core group. To ask about the API group, write "${verb} ${resource}" without kubectl`
}
