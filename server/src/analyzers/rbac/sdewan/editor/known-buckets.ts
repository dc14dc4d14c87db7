import type { CheckContext } from '../../../context.ts'
import type { RbacIndex } from '../../rbac-index.ts'
import { annotationOf } from '../annotation.ts'
import { isGuarded, readGuarded } from '../guarded-object.ts'
import { valueFault } from '../label-values.ts'
import type { BucketNames } from '../names.ts'

/** The label values of guarded objects, and those that roles allow: suggestions for a list in the annotation. */
export function knownBuckets(index: RbacIndex, { deployed }: CheckContext, names: BucketNames): string[] {
  const objects = deployed?.().objects ?? []
  const carried = objects.flatMap(object =>
    isGuarded(object, names) ? [readGuarded(object).metadata.labels.get(names.label) ?? ''] : [],
  )
  // In an annotation that cannot be parsed, a value may be incomplete.
  const permitted = index.roles.flatMap(({ object }) => [
    ...(annotationOf(object, names.annotation)?.grants?.values() ?? []),
  ])
  return [...new Set([...carried, ...permitted.flat()])].filter(bucket => bucket !== '' && !valueFault(bucket)).sort()
}
