import { codeAt } from '../../cluster/release.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { isOutputAt } from '../../yaml/template/written.ts'
import type { IndexedBinding, Subject } from './model.ts'

export const codeOfName = (object: KubernetesObject, key: 'metadata' | 'roleRef'): string | undefined =>
  codeAt(object, [key, 'name'])

/** The subjects, and one that can be anyone if a template writes whole subjects. */
export function possibleSubjects({ object, model: { subjects, path } }: IndexedBinding): readonly Subject[] {
  if (!isOutputAt(object.root, 'subjects')) return subjects
  const anyone = { kind: PLACEHOLDER, name: PLACEHOLDER, namespace: '', apiGroup: '', incomplete: true }
  return [...subjects, { ...anyone, index: subjects.length, path: [...path, 'subjects'] }]
}
