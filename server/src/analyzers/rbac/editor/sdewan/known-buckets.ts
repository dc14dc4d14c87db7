import type { CheckContext } from '../../../contract/context.ts'
import type { RbacIndex } from '../../evaluate/rbac-index.ts'
import { readBucketAnnotation } from '../../model/sdewan/annotation.ts'
import { isGuardedObject, readGuardedObject } from '../../model/sdewan/guarded-object.ts'
import { findBucketValueFault } from '../../model/sdewan/label-values.ts'
import type { BucketNames } from '../../model/sdewan/names.ts'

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
