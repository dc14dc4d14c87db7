import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext } from '../../context.ts'
import type { RbacObject } from '../model.ts'
import { readRbac } from '../read.ts'
import { isGuarded } from '../sdewan/guarded-object.ts'

/** Reads a single object; undefined if a webhook guards it. */
export const rbacObject = (object: KubernetesObject, { bucketPermission }: CheckContext): RbacObject | undefined =>
  isGuarded(object, bucketPermission) ? undefined : readRbac(object)
