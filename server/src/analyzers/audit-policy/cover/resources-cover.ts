import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { ANY_GROUP_SINCE } from '../match/conditions.ts'
import type { GroupResources } from '../model.ts'

/**
 * Rules with more pairs of a resource and a name are assumed not to cover each other: comparing them would take too
 * long.
 */
const MAX_PAIRS = 10_000

/** Whether each request that an entry of `b` matches is matched by one of `a`; an empty list sets no condition. */
export const resourcesCover = (a: readonly GroupResources[], b: readonly GroupResources[], version: Minor): boolean =>
  resourceCoverer(a, version)(b)

/** `resourcesCover` for many `b`. */
export function resourceCoverer(
  a: readonly GroupResources[],
  version: Minor,
): (b: readonly GroupResources[]) => boolean {
  if (a.length === 0) return () => true
  const covered = coveredNames(a)
  const anyGroup = version >= ANY_GROUP_SINCE
  return b => {
    if (b.length === 0) return anyGroup && coversNames(covered, keysFor(EVERYTHING, '*', true), [])
    if (pairsOf(b) > MAX_PAIRS) return false
    const parts = b.flatMap(entry => coveredPatterns(entry, [EVERYTHING]))
    return (
      parts.length > 0 &&
      parts.every(part => coversNames(covered, keysFor(part.reach, part.group, anyGroup), part.names))
    )
  }
}

/** One pattern of an entry; without names it matches any name. */
interface CoveredPattern {
  group: string
  reach: ResourceCoverage
  names: readonly string[]
}

const EVERYTHING: ResourceCoverage = { form: 'everything' }

/** Names without resources are ignored. A pattern that a template fills in has the reach `unknown`. */
function coveredPatterns(entry: GroupResources, unknown: ResourceCoverage[]): CoveredPattern[] {
  const { group, resources, resourceNames } = entry
  if (resources.length === 0) return [{ group, reach: EVERYTHING, names: [] }]
  return resources.flatMap(pattern =>
    (hasPlaceholder(pattern) ? unknown : resourceCoverage(pattern)).map(reach => ({
      group,
      reach,
      names: resourceNames,
    })),
  )
}

const pairsOf = (entries: readonly GroupResources[]): number =>
  entries.reduce((sum, { resources, resourceNames }) => sum + resources.length * resourceNames.length, 0)

/** The names that are covered, by group and reach. */
type CoveredNames = ReadonlyMap<string, 'any' | ReadonlySet<string>>

function coveredNames(entries: readonly GroupResources[]): CoveredNames {
  const coverage = new Map<string, 'any' | Set<string>>()
  const withNames = pairsOf(entries) <= MAX_PAIRS
  for (const entry of entries.filter(({ group }) => !hasPlaceholder(group))) {
    for (const { group, reach, names } of coveredPatterns(entry, [])) {
      const key = coverageKey(group, reach)
      const known = coverage.get(key) ?? new Set()
      if (names.length === 0) coverage.set(key, 'any')
      else if (known !== 'any' && withNames) {
        for (const name of names) known.add(name)
        coverage.set(key, known)
      }
    }
  }
  return coverage
}

const coverageKey = (group: string, reach: ResourceCoverage): string => {
  const resource = 'resource' in reach ? reach.resource : ''
  const subresource = 'subresource' in reach ? reach.subresource : ''
  return [reach.form, group, resource, subresource].join('\n')
}

/** Every way in which an entry may cover this reach as a whole. */
function keysFor(reach: ResourceCoverage, group: string, anyGroup: boolean): string[] {
  const ways: ResourceCoverage[] = [EVERYTHING, reach]
  if (reach.form === 'exact') {
    ways.push({ form: 'resource', resource: reach.resource })
    if (reach.subresource !== '') ways.push({ form: 'subresource', subresource: reach.subresource })
  }
  const groups = hasPlaceholder(group) ? [] : [group]
  if (anyGroup && group !== '*') groups.push('*')
  return groups.flatMap(one => ways.map(way => coverageKey(one, way)))
}

function coversNames(coverage: CoveredNames, keys: readonly string[], names: readonly string[]): boolean {
  const found = keys.map(key => coverage.get(key))
  if (found.includes('any')) return true
  const named = found.filter(names => names instanceof Set)
  return names.length > 0 && names.every(name => !hasPlaceholder(name) && named.some(one => one.has(name)))
}

/** What one item of `resources` matches; a pattern such as star-slash-star has several forms. */
export type ResourceCoverage =
  | { form: 'everything' }
  /** One resource, or one subresource of it; `subresource` is "" for the resource itself. */
  | { form: 'exact'; resource: string; subresource: string }
  /** A subresource of any resource. */
  | { form: 'subresource'; subresource: string }
  /** A resource with all its subresources. */
  | { form: 'resource'; resource: string }

/**
 * The part of ruleMatchesResource (checker.go) that compares strings, for resources as URLs have them: without a slash.
 */
export function resourceCoverage(pattern: string): ResourceCoverage[] {
  if (pattern === '*') return [{ form: 'everything' }]
  const [resource = '', subresource, ...more] = pattern.split('/')
  if (subresource === undefined) return [{ form: 'exact', resource, subresource: '' }]
  if (more.length > 0 || subresource === '') return []
  const reach: ResourceCoverage[] = []
  if (resource === '*') reach.push({ form: 'subresource', subresource })
  if (subresource === '*') reach.push({ form: 'resource', resource })
  return reach.length > 0 ? reach : [{ form: 'exact', resource, subresource }]
}
