import type { CheckContext } from '../../../contract/context.ts'
import type { RbacIndex } from '../../rbac-index.ts'
import { readBucketAnnotation } from '../annotation.ts'
import { isGuardedObject, readGuardedObject } from '../guarded-object.ts'
import { findBucketValueFault } from '../label-values.ts'
import type { BucketNames } from '../names.ts'

/** The label values of guarded objects, and those that roles allow: suggestions for a list in the annotation. */
export function listKnownBuckets(index: RbacIndex, { deployed }: CheckContext, names: BucketNames): string[] {
  const objects = deployed?.().objects ?? []
  const labelValues = objects.flatMap(object =>
    isGuardedObject(object, names) ? [readGuardedObject(object).metadata.labels.get(names.label) ?? ''] : [],
  )
  // In an annotation that cannot be parsed, a value may be incomplete.
  const allowedValueLists = index.roles.flatMap(({ object }) => [
    ...(readBucketAnnotation(object, names.annotation)?.grants?.values() ?? []),
  ])
  return [...new Set([...labelValues, ...allowedValueLists.flat()])]
    .filter(bucket => bucket !== '' && !findBucketValueFault(bucket))
    .sort()
}
