import { PLACEHOLDER } from '../../../yaml/placeholder.ts'
import { isTemplateOutputAt } from '../../../yaml/template/written.ts'
import type { IndexedBinding, Subject } from './model.ts'

/**
 * Returns the binding's subjects, plus a placeholder subject that can match anyone if a template generates whole
 * subjects.
 */
export function listPossibleSubjects({ object, model: { subjects, path } }: IndexedBinding): readonly Subject[] {
  if (!isTemplateOutputAt(object.root, 'subjects')) return subjects
  const anyone = { kind: PLACEHOLDER, name: PLACEHOLDER, namespace: '', apiGroup: '', incomplete: true }
  return [...subjects, { ...anyone, index: subjects.length, path: [...path, 'subjects'] }]
}
