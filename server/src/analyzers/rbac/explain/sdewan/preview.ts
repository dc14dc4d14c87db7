import { atKey, atValue } from '../../../../yaml/path.ts'
import type { StepDraft } from '../../../contract/explanation.ts'
import { quoteIfNeeded } from '../../../shared/quoting.ts'
import { entryAllowsBucket, evaluateBucketEntry } from '../../evaluate/sdewan/evaluate-binding.ts'
import type { AnnotationPreview, GuardedWrite } from '../../evaluate/sdewan/results.ts'
import type { IndexedRole } from '../../model/model.ts'
import type { Annotation } from '../../model/sdewan/annotation.ts'
import { buildBucketEntryStep } from './steps.ts'

/** Evaluates the annotation of an unbound role for a write. The bucket is "" if the object's labels are unknown. */
export function previewAnnotation(
  role: IndexedRole,
  annotation: Annotation | undefined,
  write: GuardedWrite,
): AnnotationPreview | undefined {
  const at = annotation ? atKey(annotation.path) : atValue([...role.model.metadata.path, 'name'])
  const preview = (result: StepDraft['result'], reason: string, steps: StepDraft[] = []): AnnotationPreview => ({
    text: `its annotation ${reason}`,
    step: { role: 'policy', label: 'annotation', result, reason, at, object: role.object, decides: true, steps },
  })
  const isAbsent = !annotation || annotation.state === 'absent'
  if (write.bucket === '') return isAbsent ? undefined : preview('depends', `decides by the label ${write.names.label}`)
  const bucket = `bucket ${quoteIfNeeded(write.bucket)}`
  if (isAbsent) return preview('no-match', `for ${bucket} is missing`)
  if (annotation.state === 'unknown') return preview('depends', 'is filled in by a template')
  if (!annotation.grants) return preview('no-match', `is not valid, so the webhook denies ${bucket}`)
  const entries = annotation.entries.map(entry => evaluateBucketEntry(entry, write))
  const steps = entries.map(entry => buildBucketEntryStep(entry, annotation))
  return entries.some(entryAllowsBucket)
    ? preview('match', `allows ${bucket}`, steps)
    : preview('no-match', `denies ${bucket}`, steps)
}
