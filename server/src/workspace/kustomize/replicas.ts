/** Applies the field `replicas` of a kustomization: kustomize 5.8, plugin/builtin/replicacounttransformer. */

import { createScalarNode } from '../../objects/changed-tree.ts'
import { createReader } from '../../objects/struct-reader.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Kustomization } from '../project/kustomization.ts'
import { type Resource, withRoot } from '../targets/resource.ts'
import { changeFields, REPLICA_FIELDS } from './field-specs.ts'

/** Sets the replica count of a workload that an item names, by its current or any earlier name. */
export function withReplicaCount(resource: Resource, kustomization: Kustomization): Resource {
  const item = createReader(kustomization.object.root, [])
    .structs('replicas')
    .findLast(candidate => resource.names.some(({ name }) => name === candidate.text('name')))
  const count = item && nodeAt(kustomization.object.root, [...item.path, 'count'])
  if (count?.type !== 'scalar') return resource
  const root = changeFields(resource.object.root, resource.object, REPLICA_FIELDS, old => ({
    ...createScalarNode(count.text, old),
    value: count.value,
  }))
  return withRoot(resource, root)
}
