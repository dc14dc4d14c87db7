import type { KubernetesObject } from '../../../objects/object.ts'
import { deref, fieldOf } from '../../../yaml/fields.ts'
import { nodeAt } from '../../../yaml/locate.ts'
import type { Path } from '../../../yaml/path.ts'
import { type Misplaced, removalIfHarmless } from '../../validation/unknown-field.ts'

/** Returns advice and fixes for well-known wrong keys. `path` is relative to the object. */
export function findMisplacedDriverKey(object: KubernetesObject, path: Path): Misplaced | undefined {
  const key = String(path.at(-1))
  const parent = path.slice(0, -1).join('.')
  if (parent === 'spec') return Object.hasOwn(RENAMED, key) ? renamed(object, path, RENAMED[key] ?? key) : undefined
  return parent === '' && key === 'status' ? removal(object, path, 'A CSIDriver has no status.') : undefined
}

/** Wrong field names that people copy from kube-apiserver's messages or from other kinds. */
const RENAMED: Readonly<Record<string, string>> = {
  attachedRequired: 'attachRequired',
  podInfo: 'podInfoOnMount',
  podInfoOnMountVersion: 'podInfoOnMount',
  modes: 'volumeLifecycleModes',
  lifecycleModes: 'volumeLifecycleModes',
  fsGroup: 'fsGroupPolicy',
  requireRepublish: 'requiresRepublish',
}

function renamed(object: KubernetesObject, path: Path, to: string): Misplaced {
  const isThere = isField(object, [...path.slice(0, -1), to])
  if (isThere) return { advice: `"${to}" is already set.`, fixes: removalIfHarmless(object, path) }
  return {
    advice: `Did you mean "${to}"?`,
    fixes: [
      { title: `Rename to "${to}"`, preferred: true, changes: [{ op: 'rename', path: [...object.path, ...path], to }] },
      ...removalIfHarmless(object, path),
    ],
  }
}

const removal = (object: KubernetesObject, path: Path, advice: string): Misplaced => ({
  advice,
  fixes: [
    {
      title: `Remove the ${path.at(-1)}`,
      preferred: true,
      changes: [{ op: 'remove', path: [...object.path, ...path] }],
    },
  ],
})

function isField(object: KubernetesObject, path: Path): boolean {
  const mapping = deref(nodeAt(object.root, path.slice(0, -1)))
  return mapping?.type === 'mapping' && fieldOf(mapping, String(path.at(-1))) !== undefined
}
