/** Finds the kustomizations through which a built object has come. */

import { runSync } from '../../base/task.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { Kustomization } from '../../workspace/project/kustomization.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { type Resource, readObjectName } from '../../workspace/targets/resource.ts'
import type { Target } from '../../workspace/targets/target.ts'

const isFromSameDocument = (a: KubernetesObject, b: KubernetesObject): boolean => a.uri === b.uri && a.index === b.index

/** Names are compared as well, because overlays build different objects from the same source document. */
const findResource = ({ resources }: Target, object: KubernetesObject): Resource | undefined =>
  resources.find(({ object: applied }) => {
    if (!isFromSameDocument(applied, object)) return false
    const a = readObjectName(applied)
    const b = readObjectName(object)
    return a.name === b.name && ['', b.namespace].includes(a.namespace)
  })

export const hasObject = (target: Target, object: KubernetesObject): boolean =>
  findResource(target, object) !== undefined

/** Returns the kustomizations that build an object, innermost first. */
export function findIncludingKustomizations(
  object: KubernetesObject,
  snapshot: Snapshot,
  targets: readonly Target[],
): Kustomization[] {
  const project = snapshot.project()
  const targetsWithObject = targets.filter(target => hasObject(target, object))
  const paths = new Set(
    (targetsWithObject.length > 0 ? targetsWithObject : targets).flatMap(({ files }) =>
      files.has(resolvePath(object.uri)) ? [...files] : [],
    ),
  )
  const candidates = [...paths]
    .flatMap(path => {
      const kustomization = project.kustomizationAt(resolvePath(path, '..'))
      if (!kustomization || resolvePath(kustomization.object.uri) !== path) return []
      return { kustomization, inputs: project.filesFor(kustomization) }
    })
    .filter(({ inputs }) => inputs.some(file => typeof file === 'object' && 'uri' in file && file.uri === object.uri))
    .sort((a, b) => a.inputs.length - b.inputs.length)
  const [resource] = targetsWithObject.flatMap(target => findResource(target, object) ?? [])
  return (resource ? withoutOtherCopies(candidates, resource, snapshot) : candidates).map(
    ({ kustomization }) => kustomization,
  )
}

interface Candidate {
  kustomization: Kustomization
  inputs: readonly unknown[]
}

/**
 * An entry point can apply a base through several overlays, which build different copies of an object. The overlay that has
 * built this copy gives it a name from its history, and no other one gives it a later name.
 */
function withoutOtherCopies(candidates: Candidate[], { object, names }: Resource, snapshot: Snapshot): Candidate[] {
  const isChain = candidates.every(({ inputs }, i) =>
    inputs.includes((candidates[i - 1] ?? candidates[i])?.kustomization),
  )
  if (isChain) return candidates
  const { buildIncluded } = runSync(snapshot.targets())
  const steps = candidates.map(({ kustomization }) => {
    const copies = runSync(buildIncluded(kustomization)).resources.filter(copy =>
      isFromSameDocument(copy.object, object),
    )
    const copyNames = copies.map(copy => readObjectName(copy.object))
    return names.findLastIndex(old =>
      copyNames.some(({ name, namespace }) => name === old.name && namespace === old.namespace),
    )
  })
  const latest = candidates.filter((_, i) => steps[i] === Math.max(...steps))
  return candidates.filter(({ kustomization }) => latest.some(({ inputs }) => inputs.includes(kustomization)))
}
