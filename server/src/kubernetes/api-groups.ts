import { isDns1123Subdomain } from './names.ts'
import { editDistance, findNearestWord } from './nearest.ts'
import {
  builtInGroups,
  findResourceInGroup,
  groupRemovedIn,
  isKnownGroup,
  resourcesInGroup,
  servedResourcesNamed,
  suggestResources,
} from './resources.ts'
import { type Minor, NEWEST } from './version.ts'
import { describeRequestlessGroup, isOpenGroup, suggestApiGroup } from './well-known.ts'

/**
 * A mistake in an API group that kube-apiserver accepts in a rule but that never matches, with the probable correction.
 */
interface GroupFault {
  fault: 'versioned' | 'unknown'
  suggestion: string | undefined
}

const VERSION = /^v\d+(?:(?:alpha|beta)\d+)?$/

/**
 * Detects a misspelled or versioned API group. Returns undefined if the group exists or may exist, because custom
 * resources can use any group with a dot.
 */
export function findGroupFault(group: string, resources: readonly string[]): GroupFault | undefined {
  if (group === '' || !isDns1123Subdomain(group) || isRealGroup(group)) return undefined
  const fault = withoutVersion(group) === undefined ? 'unknown' : 'versioned'
  const couldBeCustom = group.includes('.') && suggestApiGroup(group) === undefined && nearGroup(group) === undefined
  return fault === 'unknown' && couldBeCustom ? undefined : { fault, suggestion: nearestGroup(group, resources) }
}

/**
 * Suggests a correction for an invalid API group: "apps" for "apps/v1" and "apps.v1", "" for "v1" and "core",
 * "rbac.authorization.k8s.io" for "rbac". If that group lacks the `resources`, a group that has all of them takes
 * precedence.
 */
export function nearestGroup(invalidGroup: string, resources: readonly string[] = []): string | undefined {
  const text = invalidGroup.trim().toLowerCase()
  const name = withoutVersion(text) ?? text
  // Of the bare versions, only "v1" stands for the core group.
  const groupByName = name === '' && text !== 'v1' ? undefined : correctGroupName(name)
  const groupByResources = findCommonGroup(resources)
  if (groupByName === undefined) return groupByResources ?? suggestCustomGroup(name, invalidGroup)
  if (groupByResources !== undefined && !groupHasResources(groupByName, resources)) return groupByResources
  // "v1" is also a version of other groups, so the resources have to confirm the core group.
  if (name === '' && !groupHasResources('', resources)) return undefined
  return groupByName
}

const correctGroupName = (name: string): string | undefined =>
  isRealGroup(name) ? name : (suggestApiGroup(name) ?? nearGroup(name))

/** Suggests the normalized name if it can be a custom group: "example.com" for "Example.com/v1". */
const suggestCustomGroup = (name: string, written: string): string | undefined =>
  name !== written && name.includes('.') && isDns1123Subdomain(name) ? name : undefined

const groupHasResources = (group: string, resources: readonly string[]): boolean =>
  resources.every(resource => groupHasResource(group, resource))

/** "the core group", or the group in quotes. */
export const formatApiGroupPhrase = (group: string): string => (group === '' ? 'the core group' : `group "${group}"`)

/** What to write for the group: "apps", or "" with its meaning. */
export const formatGroupValue = (group: string): string => (group === '' ? '"" (the core group)' : `"${group}"`)

/** If the group has no resources in this minor version: the version that removed it, or the one that adds it. */
export function findGroupAbsence(group: string, minor: Minor): { gone: Minor } | { comes: Minor } | undefined {
  const gone = groupRemovedIn(group)
  if (gone !== undefined && gone <= minor) return { gone }
  const first = Math.min(...resourcesInGroup(group).map(({ introduced }) => introduced))
  return Number.isFinite(first) && first > minor ? { comes: first } : undefined
}

const isRealGroup = (group: string): boolean =>
  isKnownGroup(group) || isOpenGroup(group) || describeRequestlessGroup(group) !== undefined

/** "apps/v1", "apps.v1" and "v1.apps" to "apps", "v1" to ""; undefined if it contains no version. */
function withoutVersion(text: string): string | undefined {
  const parts = text.split('/').filter(part => part !== '')
  if (parts.length > 1) return parts.find(part => !VERSION.test(part)) ?? ''
  const labels = (parts[0] ?? '').split('.')
  if (VERSION.test(labels.at(-1) ?? '')) return labels.slice(0, -1).join('.')
  const rest = labels.slice(1).join('.')
  return VERSION.test(labels[0] ?? '') && isKnownGroup(rest) ? rest : undefined
}

const DOTTED_GROUPS = builtInGroups.filter(name => name.includes('.'))
const PLAIN_GROUPS = builtInGroups.filter(name => name !== '' && !name.includes('.'))

/**
 * Finds the built-in group that `group` is a typo of. Matching is stricter outside k8s.io, and x-k8s.io is excluded,
 * because those groups belong to third parties.
 */
function nearGroup(group: string): string | undefined {
  if (group.endsWith('x-k8s.io')) return undefined
  const dotted = group.includes('.')
  const similarGroup = findNearestWord(group, dotted ? DOTTED_GROUPS : PLAIN_GROUPS)
  // Short names in k8s.io also allow only one edit. Early add-ons used that domain, and keda.k8s.io is just two edits
  // from node.k8s.io.
  if (similarGroup === undefined || !dotted || /^.{6,}\.k8s\.io$/.test(group) || `${group}.io` === similarGroup)
    return similarGroup
  return editDistance(group, similarGroup, 1) === undefined ? undefined : similarGroup
}

/** The group that serves all of these resources; undefined if there is none. */
function findCommonGroup(resources: readonly string[]): string | undefined {
  const [first, ...more] = resources.map(withoutSubresource)
  if (first === undefined) return undefined
  return servedResourcesNamed(first, NEWEST).find(({ group }) => more.every(name => findResourceInGroup(group, name)))
    ?.group
}

/**
 * Checks whether the group has the resource. Also accepts its singular, kind or short name, which are reported
 * separately.
 */
const groupHasResource = (group: string, pattern: string): boolean =>
  findResourceInGroup(group, withoutSubresource(pattern)) !== undefined ||
  suggestResources(withoutSubresource(pattern)).some(({ resource }) => resource.group === group)

const withoutSubresource = (pattern: string): string => pattern.split('/', 1)[0] ?? ''
