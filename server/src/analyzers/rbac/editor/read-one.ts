import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { RbacObject } from '../model/model.ts'
import { readRbac } from '../model/read.ts'
import { isGuardedObject } from '../model/sdewan/guarded-object.ts'

/** Reads a single object; undefined if a webhook guards it. */
export const readUnguardedRbac = (
  object: KubernetesObject,
  { bucketPermission }: CheckContext,
): RbacObject | undefined => (isGuardedObject(object, bucketPermission) ? undefined : readRbac(object))
