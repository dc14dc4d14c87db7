import type { KubernetesObject } from '../../objects/object.ts'
import { releaseOf } from '../../workloads/release.ts'
import { HOLE, hasHole } from '../../yaml/hole.ts'
import { isOutputAt, valueBelow } from '../../yaml/template/written.ts'
import type { PlacedBinding, Subject } from './model.ts'

/** The code that writes a name; undefined for a plain name. In one chart, the same code writes the same name. */
export function codeOfName({ uri, root, document }: KubernetesObject, key: 'metadata' | 'roleRef'): string | undefined {
  const name = document.template ? valueBelow(root, [key, 'name']) : undefined
  if (name?.type !== 'scalar' || !hasHole(name.text)) return undefined
  return `${releaseOf(uri)} ${document.text.slice(name.start, name.end).replace(/[\s"']/g, '')}`
}

/** The subjects, and one that can be anyone if a template writes whole subjects. */
export function possibleSubjects({ object, model: { subjects, path } }: PlacedBinding): readonly Subject[] {
  if (!isOutputAt(object.root, 'subjects')) return subjects
  const anyone = { kind: HOLE, name: HOLE, namespace: '', apiGroup: '', partial: true }
  return [...subjects, { ...anyone, index: subjects.length, path: [...path, 'subjects'] }]
}
