/**
 * The API resources of Kubernetes 1.24 to 1.37, and those of well-known third-party groups. data/resources.json was
 * generated from the API types' lifecycle and client markers at the release tags and agrees with the discovery
 * documents of 1.37; data/extra-resources.json from the projects' CustomResourceDefinitions.
 */
import extraRows from './data/extra-resources.json' with { type: 'json' }
import builtInRows from './data/resources.json' with { type: 'json' }
import {
  type ApiResource,
  createResourceTable,
  type NamedResource,
  type ResourceTable,
  type Served,
  type Subresource,
} from './resource-table.ts'
import type { Minor } from './version.ts'

export type { ApiResource, NamedResource, Subresource } from './resource-table.ts'

const builtIn: ResourceTable = createResourceTable(builtInRows, 'kube-apiserver')
const extra: ResourceTable = createResourceTable(extraRows, 'crd')

export const builtInResources: readonly ApiResource[] = builtIn.resources
export const extraResources: readonly ApiResource[] = extra.resources

/** By group and plural, exactly. */
export const findResourceInGroup = (group: string, resource: string): ApiResource | undefined =>
  builtIn.byGroup.get(group)?.get(resource) ?? extra.byGroup.get(group)?.get(resource)

/** All resources of a group, including removed ones. */
export const resourcesInGroup = (group: string): readonly ApiResource[] => [
  ...((builtIn.byGroup.get(group) ?? extra.byGroup.get(group))?.values() ?? []),
]

/**
 * Lists the group's resources that the version serves. They are sorted by kind, so "roles" comes before "rolebindings".
 */
export const resourcesServedAt = (version: Minor, group: string): readonly ApiResource[] =>
  resourcesInGroup(group)
    .filter(resource => isServedAt(resource, version))
    .sort((a, b) => (a.kind < b.kind ? -1 : 1))

/** The resources of this plural in all groups, built-in ones first, including removed ones. */
export const resourcesNamed = (plural: string): readonly ApiResource[] =>
  joined(builtIn.byPlural, extra.byPlural, plural)

/** The resources with this plural, singular, kind or short name, ignoring case; built-in ones first. */
export const suggestResources = (word: string): readonly NamedResource[] =>
  joined(builtIn.byWord, extra.byWord, word.toLowerCase())

function joined<T>(
  first: ReadonlyMap<string, readonly T[]>,
  second: ReadonlyMap<string, readonly T[]>,
  key: string,
): readonly T[] {
  const more = second.get(key)
  const firstItems = first.get(key)
  if (firstItems && more) return [...firstItems, ...more]
  return firstItems ?? more ?? []
}

/** A known resource or subresource: "pods", "pods/log". */
export function lookUpResource(
  group: string,
  name: string,
): { resource: ApiResource; subresource: Subresource | undefined } | undefined {
  const slash = name.indexOf('/')
  const resource = findResourceInGroup(group, slash < 0 ? name : name.slice(0, slash))
  const subresource = slash < 0 ? undefined : resource?.subresources.get(name.slice(slash + 1))
  return resource && (slash < 0 || subresource) ? { resource, subresource } : undefined
}

/** Whether a resource, version or subresource exists in this minor version, including alpha and beta ones. */
export const isServedAt = ({ introduced, removed }: Served, minor: Minor): boolean =>
  introduced <= minor && (removed === undefined || minor < removed)

/** The resources with this plural in all groups that this minor version serves. */
export const servedResourcesNamed = (plural: string, minor: Minor): readonly ApiResource[] =>
  resourcesNamed(plural).filter(resource => isServedAt(resource, minor))

/** The built-in groups with resources in this minor version. */
export const groupsServedAt = (minor: Minor): readonly string[] =>
  [...builtIn.byGroup].filter(([, ofGroup]) => ofGroup.values().some(r => isServedAt(r, minor))).map(([group]) => group)

/** The minor version that removed a built-in group; undefined if it still exists, and for other groups. */
export function groupRemovedIn(group: string): Minor | undefined {
  let last: Minor | undefined
  for (const { removed } of builtIn.byGroup.get(group)?.values() ?? []) {
    if (removed === undefined) return undefined
    last = Math.max(last ?? 0, removed)
  }
  return last
}

/** A built-in group, including removed ones: "", "apps", "extensions". */
export const isBuiltInGroup = (group: string): boolean => builtIn.byGroup.has(group)

/** A well-known third-party group: "gateway.networking.k8s.io", "cert-manager.io". */
export const isExtraGroup = (group: string): boolean => extra.byGroup.has(group)

export const isKnownGroup = (group: string): boolean => isBuiltInGroup(group) || isExtraGroup(group)
export const builtInGroups: readonly string[] = [...builtIn.byGroup.keys()]
export const knownGroups: readonly string[] = [...builtIn.byGroup.keys(), ...extra.byGroup.keys()]

/** "pods" or "pods/log", as the rules of roles and audit policies list them. */
export const joinSubresource = (resource: string, subresource: string): string =>
  subresource === '' ? resource : `${resource}/${subresource}`
