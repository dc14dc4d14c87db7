import {
  type ApiResource,
  findResourceInGroup,
  isBuiltInGroup,
  isServedAt,
  resourcesInGroup,
  suggestResources,
} from '../../kubernetes/resources.ts'
import { type Minor, NEWEST } from '../../kubernetes/version.ts'
import { findVirtualResource, virtualResources } from '../../kubernetes/well-known.ts'

/** The resource that a word of a request line names, as in a URL. */
export interface ResolvedResource {
  apiGroup: string
  resource: string
  /** Unknown resources are assumed to be namespaced. */
  namespaced: boolean
  /** Its entry in the resource table, if any. */
  known: ApiResource | undefined
  /** No resource with this name is known, and the word has no group, or looks like a short name. */
  isUnknown?: boolean
}

/** Finds a custom resource of the files by plural, singular, kind or short name; `group` is undefined if it is not written. */
export interface FindResource {
  (word: string, group?: string): Omit<ResolvedResource, 'known'> | undefined
  /**
   * The version of a live cluster. A built-in resource that this version does not serve does not shadow a custom
   * resource.
   */
  version?: Minor | undefined
}

/**
 * Resolves a resource name such as "pods", "Pod", "po", "deployments.apps" or "deployments.v1.apps". As in kubectl,
 * built-in resources take precedence. Next come CRDs in the files, then CRDs of well-known projects.
 */
export function resolveResourceName(word: string, findInFiles?: FindResource): ResolvedResource {
  const dotIndex = word.indexOf('.')
  const name = dotIndex < 0 ? word : word.slice(0, dotIndex)
  const group = dotIndex < 0 ? '' : readGroup(name, word.slice(dotIndex + 1), findInFiles)
  const knownResource = dotIndex < 0 ? preferred(word) : inGroup(group, name)
  const isBuiltIn =
    knownResource?.origin === 'kube-apiserver' &&
    (findInFiles?.version === undefined || isServedAt(knownResource, findInFiles.version))
  const resourceInFiles = isBuiltIn ? undefined : findInFiles?.(name, dotIndex < 0 ? undefined : group)
  if (resourceInFiles)
    return { ...resourceInFiles, known: findResourceInGroup(resourceInFiles.apiGroup, resourceInFiles.resource) }
  // A virtual resource is only used in authorization checks, and is not served by the API.
  const virtualGroup = dotIndex < 0 && !knownResource ? groupOfVirtualResource(name) : group
  return isVirtualResource(virtualGroup, name) && (!knownResource || knownResource.origin === 'crd')
    ? { apiGroup: virtualGroup, resource: name, namespaced: false, known: undefined }
    : {
        ...namedTarget(knownResource, group, name),
        ...(!knownResource && name !== '*' && (dotIndex < 0 || isCustomShortName(name, group)) && { isUnknown: true }),
      }
}

/**
 * Reads the API group in "RESOURCE.VERSION.GROUP" or "RESOURCE.GROUP". A group can start like a version, so kubectl
 * tries both, in this order.
 */
function readGroup(resource: string, suffix: string, find: FindResource | undefined): string {
  const withoutVersion = suffix.replace(VERSION, '')
  if (withoutVersion === suffix) return suffix
  const hasResource = (group: string) => (inGroup(group, resource) ?? find?.(resource, group)) !== undefined
  return [withoutVersion, suffix].find(hasResource) ?? withoutVersion
}

/** Says how to name a resource that is not known. Only the cluster knows the short names of its custom resources. */
export const describeUnknownResource = (word: string): string =>
  word.endsWith('s')
    ? `The API group of "${word}" is unknown. Add it, for example ${word}.example.com.`
    : `The resource "${word}" is unknown. Write its plural name with its API group, for example widgets.example.com.`

/** Whether a word that is no known resource of its group looks like a short name, such as "hr". */
const isCustomShortName = (word: string, group: string): boolean => !isBuiltInGroup(group) && /^[a-z]{1,3}$/.test(word)

/** Cluster-scoped resources that only roles name, such as users, signers and userextras/KEY. */
export const isVirtualResource = (group: string, name: string): boolean =>
  name !== 'serviceaccounts' &&
  (findVirtualResource(group, name) ?? findVirtualResource(group, `${name}/`)) !== undefined

/** The API group of a virtual resource such as signers; "" if there is none. */
const groupOfVirtualResource = (name: string): string =>
  virtualResources.find(({ resource }) => resource.split('/')[0] === name)?.group ?? ''

/** The resource of a kind; for unknown groups, the most likely plural. */
export const resourceOfKind = (group: string, kind: string): ResolvedResource =>
  namedTarget(inGroup(group, kind), group, guessResourcePlural(kind.toLowerCase()))

export function guessResourcePlural(singular: string): string {
  if (/(?:s|x|z|ch|sh)$/.test(singular)) return `${singular}es`
  return /[^aeiou]y$/.test(singular) ? `${singular.slice(0, -1)}ies` : `${singular}s`
}

const VERSION = /^v\d{1,3}(?:(?:alpha|beta)\d{1,3})?(?:\.|$)/

const namedTarget = (known: ApiResource | undefined, group: string, word: string): ResolvedResource =>
  known
    ? { apiGroup: known.group, resource: known.resource, namespaced: known.namespaced, known }
    : { apiGroup: group, resource: word, namespaced: true, known }

/**
 * Picks the resource for a name without a group. Prefers built-in resources of the newest version, as kubectl does,
 * then third-party resources, then the most recently removed resource.
 */
function preferred(word: string): ApiResource | undefined {
  const candidates = suggestResources(word).map(({ resource }) => resource)
  const served = candidates.filter(resource => isServedAt(resource, NEWEST))
  const last = Math.max(...candidates.map(({ removed }) => removed ?? 0))
  return (
    served.find(({ origin }) => origin !== 'metrics-server') ??
    served[0] ??
    candidates.find(({ removed }) => removed === last)
  )
}

/** "deployments.apps" for "apps/deployments" and "apps/v1/deployments". */
export function correctGroupFirstResource(group: string, path: string): string | undefined {
  const word = resourceWordIn(path)
  const known = word && resourcesInGroup(group).length > 0 ? inGroup(group, word) : undefined
  return known && `${known.resource}.${known.group}`
}

/** Returns "deployments" for "deployments" and "v1/deployments"; undefined for any other form. */
function resourceWordIn(path: string): string | undefined {
  const words = path.split('/', 3)
  if (words.length === 2 && VERSION.test(words[0] ?? '')) return words[1]
  return words.length === 1 ? words[0] : undefined
}

function inGroup(group: string, word: string): ApiResource | undefined {
  const lower = word.toLowerCase()
  return (
    findResourceInGroup(group, word) ??
    resourcesInGroup(group).find(
      ({ resource, kind, singular, shortNames }) =>
        resource === lower || kind.toLowerCase() === lower || singular === lower || shortNames.includes(lower),
    )
  )
}
