import type { AddedLabels, KubernetesObject } from '../../objects/object.ts'
import { remembering } from '../../objects/object.ts'
import { readerOf } from '../../objects/struct-reader.ts'
import type { MappingNode } from '../../yaml/tree.ts'

/** An object on its way through kustomizations. */
export interface Resource {
  object: KubernetesObject
  /** The name in its file, and each that it got since. Patches and references can use any of them. */
  names: readonly ObjectName[]
  /** The namespace that a kustomization has set last; "" if none has. */
  namespace: string
  labels: readonly AddedLabels[]
  /** Its file or folder, if a kustomization does not take that in yet, although it is meant for it. */
  optional?: string
}

export interface ObjectName {
  namespace: string
  name: string
}

export const toResource = (object: KubernetesObject): Resource => ({
  object,
  names: [nameOf(object)],
  namespace: '',
  labels: [],
})

export const nameOf = (object: KubernetesObject): ObjectName => object.shared(readName)

function readName({ root, path }: KubernetesObject): ObjectName {
  const metadata = readerOf(root, path).struct('metadata')
  return { namespace: metadata?.text('namespace') ?? '', name: metadata?.text('name') ?? '' }
}

/** The resource with other content. */
export function withRoot(resource: Resource, root: MappingNode, patches = resource.object.patches): Resource {
  if (root === resource.object.root) return resource
  const object = remembering({ ...resource.object, root, patches })
  const [before, now] = [nameOf(resource.object), nameOf(object)]
  const isRenamed = before.name !== now.name || before.namespace !== now.namespace
  return { ...resource, object, names: isRenamed ? [...resource.names, now] : resource.names }
}

/** The resource after a change whose result only kustomize knows. */
export const withUnknownChange = (resource: Resource, folder: string): Resource => ({
  ...resource,
  object: remembering({ ...resource.object, changedBy: folder }),
})
