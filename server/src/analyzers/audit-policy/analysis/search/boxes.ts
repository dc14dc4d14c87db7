import { urlPatternMatches } from '../../../../kubernetes/url-patterns.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { isResourceRule, isUrlRule } from '../../evaluate/conditions.ts'
import { ANY_GROUP_SINCE, type AuditRule, type GroupResources } from '../../model/model.ts'
import { parseResourceCoverage } from '../shadowing/resources-cover.ts'

export type RequestKind = 'resource' | 'url'

/** The name of a request attribute that rules can match on. */
export type Part = Exclude<keyof RequestAttributes, 'resourceRequest' | 'apiVersion' | 'isImpersonated'>

/** The values that match, for each part. A part without a set matches every value. */
type Conditions = { readonly [P in Part]?: ReadonlySet<string> | undefined }

/**
 * One alternative of a flattened rule: a single `resources` entry with a single pattern. It is a "box" because it
 * matches the Cartesian product of its value sets, so each attribute can be tested independently.
 */
export interface MatchBox extends Conditions {
  rule: AuditRule
}

/** Flattens the rules, in order, into the boxes that can match resource requests or non-resource requests. */
export const buildMatchBoxes = (rules: readonly AuditRule[], kind: RequestKind, version: Minor): MatchBox[] =>
  rules.flatMap((rule): MatchBox[] => {
    if (kind === 'url' ? isResourceRule(rule) : isUrlRule(rule)) return []
    const box = { rule, user: setOf(rule.users), groups: setOf(rule.userGroups), verb: setOf(rule.verbs) }
    if (kind === 'url') return [{ ...box, path: setOf(rule.nonResourceURLs) }]
    const namespace = setOf(rule.namespaces)
    const targetBoxes =
      rule.resources.length === 0 ? [{}] : rule.resources.flatMap(entry => buildEntryConditions(entry, version))
    return targetBoxes.map(targetBox => Object.assign({ namespace }, box, targetBox))
  })

const setOf = (values: readonly string[]) => (values.length === 0 ? undefined : new Set(values))

/**
 * Converts a `resources` entry into conditions for each pattern. An entry without resources ignores its resourceNames.
 */
function buildEntryConditions({ group, resources, resourceNames }: GroupResources, version: Minor): Conditions[] {
  const apiGroup = group === '*' && version >= ANY_GROUP_SINCE ? undefined : new Set([group])
  if (resources.length === 0) return [{ apiGroup }]
  const name = setOf(resourceNames)
  return resources.flatMap(parseResourceCoverage).map(form => ({
    apiGroup,
    name,
    resource: 'resource' in form ? new Set([form.resource]) : undefined,
    subresource: 'subresource' in form ? new Set([form.subresource]) : undefined,
  }))
}

/** Whether one part of the request is in the box. */
export function boxMatchesPart(box: MatchBox, part: Part, request: RequestAttributes): boolean {
  const values = box[part]
  if (values === undefined) return true
  if (part === 'groups') return request.groups.some(group => values.has(group))
  if (part === 'path') return [...values].some(url => urlPatternMatches(url, request.path))
  const value = request[part]
  return value !== undefined && values.has(value)
}

/** Returns the values that the boxes list for an attribute. A set that several boxes share is read only once. */
export const listBoxValues = (boxes: readonly MatchBox[], part: Part): string[] =>
  [...new Set(boxes.map(box => box[part]))].flatMap(values => [...(values ?? [])])
