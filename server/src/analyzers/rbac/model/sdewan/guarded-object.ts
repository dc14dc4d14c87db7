import type { BucketPermission } from '../../../../api/bucket-permission.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { readObjectMeta } from '../../../../objects/object-meta.ts'
import { createReader } from '../../../../objects/struct-reader.ts'
import type { GuardedObject } from '../model.ts'
import { RBAC_GROUP, RBAC_KINDS } from '../names.ts'
import { resolveBucketNames } from './names.ts'

/** Whether the object is in the group that the webhook guards, whatever its kind. */
export const isGuardedObject = ({ apiVersion = '' }: KubernetesObject, given?: Partial<BucketPermission>): boolean =>
  apiVersion.startsWith(`${resolveBucketNames(given).group}/`)

/**
 * Recognizes a guarded object without the webhook's settings. Among this analyzer's objects, only guarded objects have
 * neither an RBAC group nor an RBAC kind.
 */
export const isGuardedByAnyWebhook = ({ apiVersion = '', kind = '' }: KubernetesObject): boolean =>
  apiVersion.includes('/') && !apiVersion.startsWith(`${RBAC_GROUP}/`) && !NAMES.includes(kind)

const NAMES: readonly string[] = [...RBAC_KINDS, 'ServiceAccount']

export function readGuardedObject(object: KubernetesObject): GuardedObject {
  const reader = createReader(object.root, object.path)
  const metadata = readObjectMeta(reader)
  const incomplete = object.document.problems.length > 0 || metadata.incomplete || metadata.hasUnknownAnnotations
  return { kind: 'GuardedObject', of: object.kind ?? '', path: object.path, metadata, incomplete }
}
