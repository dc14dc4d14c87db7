/** Applies the setting `assumeEmpty`, with which a team states that a source that cannot be read adds no objects. */

import { memoizeByObject } from '../../base/memoize.ts'
import { type Gap, listUnknownValues, mayAddObjects } from '../../cluster/gap.ts'
import { createKubernetesObject } from '../../objects/object.ts'
import { type Build, type Resource, withAssumptions } from './resource.ts'

/**
 * Marks the gaps of a build that `assumeEmpty` names. No object is removed. If a Secret with Helm values is assumed to be
 * empty, the objects that were rendered without it become certain.
 */
export function markAssumedEmpty<T extends Build>(build: T, assumeEmpty: readonly string[]): T {
  const isListed = ({ name }: Gap) => name !== undefined && assumeEmpty.includes(name)
  if (!build.gaps.some(isListed)) return build
  const gaps = build.gaps.map(gap => (isListed(gap) ? asAssumedEmpty(gap) : gap))
  const unknownValues = listUnknownValues(gaps.filter(mayAddObjects))
  const emptyValues = listUnknownValues(gaps).filter(name => !unknownValues.includes(name))
  const resources = build.resources.map(resource =>
    emptyValues.includes(resource.object.changedBy ?? '') ? withEmptyValues(resource) : resource,
  )
  return { ...build, gaps, resources }
}

// Clusters are reused across edits if their gaps and objects keep their identity.
const asAssumedEmpty = memoizeByObject((gap: Gap): Gap => ({ ...gap, isAssumedEmpty: true }))

const withEmptyValues = memoizeByObject((resource: Resource): Resource => {
  const { changedBy, ...object } = resource.object
  return withAssumptions({ ...resource, object: createKubernetesObject(object) }, [`${changedBy} is empty`])
})
