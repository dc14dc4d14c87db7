import type { Minor } from '../../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { ANY_GROUP_SINCE, type GroupResources } from '../../model/model.ts'

/** Whether each request that an entry of `b` matches is matched by one of `a`; an empty list sets no condition. */
export function resourcesCover(a: readonly GroupResources[], b: readonly GroupResources[], version: Minor): boolean {
  if (a.length === 0) return true
  const covered = coveredNames(a)
  const anyGroup = version >= ANY_GROUP_SINCE
  if (b.length === 0) return anyGroup && coversNames(covered, keysFor(EVERYTHING, '*', true), [])
  const parts = b.flatMap(entry => coveredPatterns(entry, [EVERYTHING]))
  return (
    parts.length > 0 &&
    parts.every(part => coversNames(covered, keysFor(part.coverage, part.group, anyGroup), part.names))
  )
}

/** One pattern of an entry; without names it matches any name. */
interface CoveredPattern {
  group: string
  coverage: ResourceCoverage
  names: readonly string[]
}

const EVERYTHING: ResourceCoverage = { form: 'everything' }

/**
 * Lists what each pattern of a `resources` entry, such as "pods/log", matches. A pattern that a template fills in is
 * assumed to match `fallback`. An entry without patterns matches its whole group, and ignores its resourceNames.
 */
function coveredPatterns(entry: GroupResources, fallback: ResourceCoverage[]): CoveredPattern[] {
  const { group, resources, resourceNames } = entry
  if (resources.length === 0) return [{ group, coverage: EVERYTHING, names: [] }]
  return resources
    .flatMap(pattern => (hasPlaceholder(pattern) ? fallback : parseResourceCoverage(pattern)))
    .map(coverage => ({ group, coverage, names: resourceNames }))
}

/**
 * The resourceNames of each entry, indexed by `coverageKey`. An empty set matches any name. The patterns of an entry
 * share one set.
 */
type CoveredNames = ReadonlyMap<string, readonly { names: ReadonlySet<string> }[]>

function coveredNames(entries: readonly GroupResources[]): CoveredNames {
  const patterns = entries.flatMap(entry => {
    if (hasPlaceholder(entry.group)) return []
    const names = new Set(entry.resources.length === 0 ? [] : entry.resourceNames)
    return coveredPatterns(entry, []).map(({ group, coverage }) => ({ key: coverageKey(group, coverage), names }))
  })
  return Map.groupBy(patterns, ({ key }) => key)
}

const coverageKey = (group: string, coverage: ResourceCoverage): string => {
  const resource = 'resource' in coverage ? coverage.resource : ''
  const subresource = 'subresource' in coverage ? coverage.subresource : ''
  return [coverage.form, group, resource, subresource].join('\n')
}

/** Returns the index keys of all patterns that fully cover `reach` in this API group. */
function keysFor(coverage: ResourceCoverage, group: string, anyGroup: boolean): string[] {
  const ways: ResourceCoverage[] = [EVERYTHING, coverage]
  if (coverage.form === 'exact') {
    ways.push({ form: 'resource', resource: coverage.resource })
    if (coverage.subresource !== '') ways.push({ form: 'subresource', subresource: coverage.subresource })
  }
  const groups = hasPlaceholder(group) ? [] : [group]
  if (anyGroup && group !== '*') groups.push('*')
  return groups.flatMap(apiGroup => ways.map(way => coverageKey(apiGroup, way)))
}

function coversNames(coverage: CoveredNames, keys: readonly string[], names: readonly string[]): boolean {
  const named = keys.map(key => coverage.get(key) ?? [])
  const hasEntryWith = (isIn: (listed: ReadonlySet<string>) => boolean) =>
    named.some(entries => entries.some(entry => isIn(entry.names)))
  if (hasEntryWith(({ size }) => size === 0)) return true
  return names.length > 0 && names.every(name => !hasPlaceholder(name) && hasEntryWith(listed => listed.has(name)))
}

/** What one item of `resources` matches; a pattern such as star-slash-star has several forms. */
type ResourceCoverage =
  | { form: 'everything' }
  /** One resource, or one subresource of it; `subresource` is "" for the resource itself. */
  | { form: 'exact'; resource: string; subresource: string }
  /** A subresource of any resource. */
  | { form: 'subresource'; subresource: string }
  /** A resource with all its subresources. */
  | { form: 'resource'; resource: string }

/**
 * Parses a resource pattern. Mirrors the string comparisons in ruleMatchesResource (checker.go), assuming that a
 * request's resource and subresource contain no slash.
 */
export function parseResourceCoverage(pattern: string): ResourceCoverage[] {
  if (pattern === '*') return [{ form: 'everything' }]
  const [resource = '', subresource, ...more] = pattern.split('/')
  if (subresource === undefined) return [{ form: 'exact', resource, subresource: '' }]
  if (more.length > 0 || subresource === '') return []
  const coverage: ResourceCoverage[] = []
  if (resource === '*') coverage.push({ form: 'subresource', subresource })
  if (subresource === '*') coverage.push({ form: 'resource', resource })
  return coverage.length > 0 ? coverage : [{ form: 'exact', resource, subresource }]
}
