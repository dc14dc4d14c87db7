import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { type ResourceCoverage, resourceCoverage } from '../cover/resources-cover.ts'
import { groupMatches } from '../match/conditions.ts'
import type { GroupResources } from '../model.ts'
import { type ResourceTarget, resourceTarget, targetsOfGroup } from './targets.ts'

/** Groups that represent all groups in examples; the last one is not a real group. */
const SOME_GROUPS: readonly string[] = [
  '',
  'apps',
  'batch',
  'rbac.authorization.k8s.io',
  'networking.k8s.io',
  'example.com',
]

/** Targets of real requests that an entry of `resources` matches; none for template values. */
export function targetsOf(entry: GroupResources, version: Minor): ResourceTarget[] {
  if (hasPlaceholder(entry.group)) return []
  const groups = entry.group === '*' && groupMatches('*', '', version) ? SOME_GROUPS : [entry.group]
  const names = resourceNamesOf(entry)
  const reaches =
    entry.resources.length === 0
      ? resourceCoverage('*')
      : entry.resources.filter(one => !hasPlaceholder(one)).flatMap(resourceCoverage)
  return reaches.flatMap(reach => groups.flatMap(group => targetsReached(reach, group, names, version)))
}

/** undefined: any name. */
export function resourceNamesOf({ resources, resourceNames }: GroupResources): readonly string[] | undefined {
  return resources.length === 0 || resourceNames.length === 0
    ? undefined
    : resourceNames.filter(name => !hasPlaceholder(name))
}

function targetsReached(
  reach: ResourceCoverage,
  group: string,
  names: readonly string[] | undefined,
  version: Minor,
): ResourceTarget[] {
  if (reach.form === 'exact') return [resourceTarget(group, reach.resource, reach.subresource, names)]
  const all = targetsOfGroup(group, version, names)
  if (reach.form === 'everything') return all
  if (reach.form === 'resource') {
    const known = all.filter(({ resource }) => resource === reach.resource)
    return known.length > 0 ? known : [resourceTarget(group, reach.resource, '', names)]
  }
  const known = all.filter(({ subresource }) => subresource === reach.subresource)
  return known.length > 0 ? known : [resourceTarget(group, 'widgets', reach.subresource, names)]
}
