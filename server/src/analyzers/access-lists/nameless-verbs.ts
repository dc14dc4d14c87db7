import { hasPlaceholder } from '../../yaml/placeholder.ts'

/** A create request has the object's name in its body, and deletecollection has none, so resourceNames never matches. */
export const NEVER_NAMED: readonly string[] = ['create', 'deletecollection']

/** These have a name only if the client selects one object with fieldSelector=metadata.name=NAME (RequestInfo). */
export const RARELY_NAMED: readonly string[] = ['list', 'watch']

/** Checks that no entry can be a subresource, whose create requests do have the object's name in their URL. */
export const hasOnlyPlainResources = (resources: readonly string[]): boolean =>
  !resources.some(item => /[/*]/.test(item) || hasPlaceholder(item))
