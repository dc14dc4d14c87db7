import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { CheckContext } from '../../../context.ts'
import type { StringEditing } from '../../../editing.ts'
import { deployedIndex } from '../../deployed-index.ts'
import { isRole } from '../../model.ts'
import { readRbac } from '../../read.ts'
import { isGuarded } from '../guarded-object.ts'
import { bucketNames } from '../names.ts'
import { annotationCompletions, newAnnotation } from './completions.ts'
import { annotationHover } from './hover.ts'
import { knownBuckets } from './known-buckets.ts'

/** The permission annotation of a role, if the path is in it. */
export function inAnnotation(object: KubernetesObject, path: Path, context: CheckContext): StringEditing | undefined {
  const names = bucketNames(context.bucketPermission)
  const relativePath = path.slice(object.path.length)
  const isAnnotation =
    relativePath.length === 3 &&
    relativePath[0] === 'metadata' &&
    relativePath[1] === 'annotations' &&
    relativePath[2] === names.annotation
  if (!isAnnotation || isGuarded(object, names)) return undefined
  const role = readRbac(object)
  if (!isRole(role)) return undefined
  return {
    hover: (text, offset) => annotationHover(text, offset, names),
    initial: () => newAnnotation(role, names),
    completions: (text, mark) =>
      annotationCompletions(text, mark, {
        names,
        role,
        buckets: knownBuckets(deployedIndex(object, context), context, names).filter(bucket => !bucket.includes(mark)),
      }),
  }
}
