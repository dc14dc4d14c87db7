import { joinSubresource } from '../../../../kubernetes/resources.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { formatNamelessRequest, type RequestAttributes } from '../../../../request/model/normalize.ts'
import type { Path } from '../../../../yaml/path.ts'
import { apiGroupMatches, resourceNameMatches, resourcePatternMatches } from '../../evaluate/conditions.ts'
import type { AuditRule, GroupResources } from '../../model/model.ts'
import type { FailureCause } from './condition-result.ts'

type ConditionFailure = { at: Path; cause: FailureCause }

/**
 * Explains why no `resources` entry matches, using the closest entry: a wrong name first, then a wrong subresource,
 * then a wrong group. Call it only if no entry matches.
 */
export function findResourcesFailure(rule: AuditRule, request: RequestAttributes, version: Minor): ConditionFailure {
  const ofGroup = rule.resources.filter(entry => apiGroupMatches(entry.group, request.apiGroup, version))
  return (
    first(ofGroup, entry => nameFailure(entry, request)) ??
    first(ofGroup, entry => subresourceFailure(entry, request)) ??
    first(rule.resources, entry => groupFailure(entry, request)) ??
    (ofGroup.length > 0 ? notListed(rule, ofGroup, request) : noGroup(rule, request))
  )
}

function first(
  entries: readonly GroupResources[],
  failureOf: (entry: GroupResources) => ConditionFailure | undefined,
): ConditionFailure | undefined {
  for (const entry of entries) {
    const failure = failureOf(entry)
    if (failure !== undefined) return failure
  }
  return undefined
}

function coversRequestedResource({ resources }: GroupResources, { resource, subresource }: RequestAttributes): boolean {
  return resources.some(pattern => resourcePatternMatches(pattern, resource, subresource))
}

function nameFailure(entry: GroupResources, request: RequestAttributes): ConditionFailure | undefined {
  if (resourceNameMatches(entry, request.name) || !coversRequestedResource(entry, request)) return undefined
  const cause: FailureCause = {
    type: 'name',
    wanted: entry.resourceNames,
    had: request.name,
    why: formatNamelessRequest(request),
  }
  return { at: [...entry.path, 'resourceNames'], cause }
}

/**
 * Detects a subresource mismatch: "pods" for a request for pods/log, or "pods/log" for a request for pods or pods/exec.
 */
function subresourceFailure(entry: GroupResources, request: RequestAttributes): ConditionFailure | undefined {
  const { resource, subresource } = request
  const index = entry.resources.findIndex(pattern => pattern === resource || pattern.startsWith(`${resource}/`))
  const pattern = entry.resources[index]
  if (pattern === undefined) return undefined
  const had = joinSubresource(resource, subresource)
  const cause: FailureCause = { type: 'resource', wanted: [pattern], had, near: true }
  return { at: [...entry.path, 'resources', index], cause }
}

/** Detects an entry that lists the requested resource under the wrong API group. Wildcard resources do not count. */
function groupFailure(entry: GroupResources, request: RequestAttributes): ConditionFailure | undefined {
  const { resource, subresource, apiGroup } = request
  const named = entry.resources.some(
    pattern => !pattern.startsWith('*') && resourcePatternMatches(pattern, resource, subresource),
  )
  if (!named) return undefined
  const cause: FailureCause = { type: 'group', wanted: [entry.group], had: apiGroup, near: true }
  return { at: [...entry.path, ...(entry.groupGiven ? ['group'] : [])], cause }
}

function notListed(rule: AuditRule, ofGroup: readonly GroupResources[], request: RequestAttributes): ConditionFailure {
  const [entry, ...others] = ofGroup
  const wanted = ofGroup.flatMap(({ resources }) => resources)
  const had = joinSubresource(request.resource, request.subresource)
  const at = entry && others.length === 0 ? [...entry.path, 'resources'] : [...rule.path, 'resources']
  return { at, cause: { type: 'resource', wanted, had, near: false } }
}

function noGroup(rule: AuditRule, request: RequestAttributes): ConditionFailure {
  const wanted = [...new Set(rule.resources.map(({ group }) => group))]
  return { at: [...rule.path, 'resources'], cause: { type: 'group', wanted, had: request.apiGroup, near: false } }
}
