import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Path } from '../../../../yaml/path.ts'
import type { CheckContext } from '../../../contract/context.ts'
import type { StringEditing } from '../../../contract/editing.ts'
import { getDeployedRbacIndex } from '../../evaluate/deployed-index.ts'
import { isRoleModel } from '../../model/model.ts'
import { readRbac } from '../../model/read.ts'
import { isGuardedObject } from '../../model/sdewan/guarded-object.ts'
import { resolveBucketNames } from '../../model/sdewan/names.ts'
import { buildAnnotationSnippet, completeBucketAnnotation } from './completions.ts'
import { bucketAnnotationHover } from './hover.ts'
import { listKnownBuckets } from './known-buckets.ts'

/** Returns the hover and completion providers for a role's permission annotation, if `path` points to it. */
export function findAnnotationEditing(
  object: KubernetesObject,
  path: Path,
  context: CheckContext,
): StringEditing | undefined {
  const names = resolveBucketNames(context.bucketPermission)
  const relativePath = path.slice(object.path.length)
  const isAnnotation =
    relativePath.length === 3 &&
    relativePath[0] === 'metadata' &&
    relativePath[1] === 'annotations' &&
    relativePath[2] === names.annotation
  if (!isAnnotation || isGuardedObject(object, names)) return undefined
  const role = readRbac(object)
  if (!isRoleModel(role)) return undefined
  return {
    hover: (text, offset) => bucketAnnotationHover(text, offset, names),
    initial: () => buildAnnotationSnippet(role, names),
    completions: (text, mark) =>
      completeBucketAnnotation(text, mark, {
        names,
        role,
        buckets: listKnownBuckets(getDeployedRbacIndex(object, context), context, names).filter(
          bucket => !bucket.includes(mark),
        ),
      }),
  }
}
