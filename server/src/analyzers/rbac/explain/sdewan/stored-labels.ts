import type { KubernetesObject } from '../../../../objects/object.ts'
import type { RequestAttributes } from '../../../../request/model/normalize.ts'
import { readGuardedObject } from '../../model/sdewan/guarded-object.ts'
import { type BucketNames, suggestPlural } from '../../model/sdewan/names.ts'

export type LabelsOf = (request: RequestAttributes) => Record<string, string> | undefined

/**
 * Returns a function that looks up the requested object's labels in the files. A create request has no name in its URL,
 * so a nameless request falls back to the only object of its resource in the namespace.
 */
export function createLabelLookup(objects: readonly KubernetesObject[], names: BucketNames): LabelsOf {
  const byName = new Map<string, Record<string, string>>()
  const byResource = new Map<string, Record<string, string>[]>()
  for (const object of objects) {
    const { of: kind, metadata, incomplete } = readGuardedObject(object)
    const resource = suggestPlural(kind, names)
    if (resource === undefined || incomplete) continue
    const labels = Object.fromEntries(metadata.labels)
    const resourceKey = `${resource} ${metadata.namespace || 'default'}`
    byName.set(`${resourceKey} ${metadata.name}`, labels)
    const siblingLabels = byResource.get(resourceKey)
    if (siblingLabels) siblingLabels.push(labels)
    else byResource.set(resourceKey, [labels])
  }
  return ({ resource, namespace, name }) => {
    const resourceKey = `${resource} ${namespace}`
    const [first, ...others] = byResource.get(resourceKey) ?? []
    return name === '' && others.length === 0 ? first : byName.get(`${resourceKey} ${name}`)
  }
}
