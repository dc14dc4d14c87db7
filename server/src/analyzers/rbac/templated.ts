import { PLACEHOLDER } from '../../yaml/placeholder.ts'
import { isTemplateOutputAt } from '../../yaml/template/written.ts'
import type { IndexedBinding, Subject } from './model.ts'

/** The subjects, and one that can be anyone if a template writes whole subjects. */
export function listPossibleSubjects({ object, model: { subjects, path } }: IndexedBinding): readonly Subject[] {
  if (!isTemplateOutputAt(object.root, 'subjects')) return subjects
  const anyone = { kind: PLACEHOLDER, name: PLACEHOLDER, namespace: '', apiGroup: '', incomplete: true }
  return [...subjects, { ...anyone, index: subjects.length, path: [...path, 'subjects'] }]
}
