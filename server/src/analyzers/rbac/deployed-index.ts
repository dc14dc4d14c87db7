import type { KubernetesObject } from '../../objects/object.ts'
import type { CheckContext } from '../context.ts'
import type { RelatedObjects } from '../deployed-objects.ts'
import { indexRbac, type RbacIndex } from './rbac-index.ts'
import { isGuarded, isOfWebhook } from './sdewan/guarded-object.ts'

/** The roles, bindings and service accounts in the same files as an object; only the object itself if it is checked alone. */
export const indexAround = (object: KubernetesObject, { around }: CheckContext): RbacIndex =>
  around ? around().shared(indexRelatedObjects) : indexRbac([object])

/** Without the object itself, whose last word is incomplete in the files while it is being typed. */
export const indexOfOthers = (object: KubernetesObject, { around }: CheckContext): RbacIndex =>
  indexRbac((around?.().objects ?? []).filter(one => !isOfWebhook(one) && !isSamePlace(one, object)))

const isSamePlace = (a: KubernetesObject, b: KubernetesObject): boolean =>
  a.uri === b.uri && a.index === b.index && `${a.outerPath} ${a.path}` === `${b.outerPath} ${b.path}`

/** For `around.shared`. */
export const indexRelatedObjects = ({ objects }: RelatedObjects): RbacIndex =>
  indexRbac(objects.filter(one => !isOfWebhook(one)))

/** Leaves out the objects that a label-permission webhook guards. */
export const indexUnguarded = (
  objects: readonly KubernetesObject[],
  { bucketPermission, version }: Pick<CheckContext, 'bucketPermission' | 'version'>,
): RbacIndex =>
  indexRbac(
    objects.filter(one => !isGuarded(one, bucketPermission)),
    version,
  )
