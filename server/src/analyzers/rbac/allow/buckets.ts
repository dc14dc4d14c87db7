/** Finds writes that the label-permission webhook denies, and builds the annotation edits that allow them. */
import type { ApiRequest } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { toAuthorizationAttributes } from '../../../request/model/normalize.ts'
import type { Change } from '../../../yaml/change.ts'
import type { CheckContext } from '../../contract/context.ts'
import { addBucketEntry, editAnnotationJson, replaceJsonSpan } from '../analysis/sdewan/json-edits.ts'
import { toSingleRule } from '../analysis/single-permissions.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'
import type { GuardedWrite } from '../evaluate/sdewan/results.ts'
import { createBucketEvaluator } from '../explain/sdewan/evaluate.ts'
import type { IndexedRole } from '../model/model.ts'
import { mappingAtKey, readBucketAnnotation } from '../model/sdewan/annotation.ts'
import { isGuardedObject } from '../model/sdewan/guarded-object.ts'

/**
 * Finds the writes that the label-permission webhook would deny even if RBAC allowed them, because no role of the user
 * lists the object's bucket (the value of a label).
 */
export function findMissingBuckets(
  requests: readonly ApiRequest[],
  objects: readonly KubernetesObject[],
  index: RbacIndex,
  context: CheckContext,
) {
  const guardedObjects = objects.filter(object => isGuardedObject(object, context.bucketPermission))
  const { evaluate } = createBucketEvaluator(index, guardedObjects, context)
  return requests.flatMap(request => {
    const attributes = toAuthorizationAttributes(request)
    const write = evaluate({ ...request, user: attributes.user ?? null, groups: [...attributes.groups] }, true)?.denied
    return write ? { request, write, rule: toSingleRule(attributes, attributes.name !== '') } : []
  })
}

export const buildBucketAnnotation = ({ names, resource, bucket }: GuardedWrite) => ({
  [names.annotation]: `{${JSON.stringify(resource)}: [${JSON.stringify(bucket)}]}`,
})

/**
 * Returns the changes that add the write's bucket (a label value) to the role's label-permission annotation, whose JSON
 * has the form {"resource": ["bucket"]}. Returns [] if the annotation is unreadable. A key that is a pattern is not
 * extended, because it also matches other resources.
 */
export function addBucketToRole({ object }: IndexedRole, write: GuardedWrite): Change[] {
  const key = write.names.annotation
  const annotation = readBucketAnnotation(object, key)
  const newAnnotations = buildBucketAnnotation(write)
  const metadataPath = [...object.path, 'metadata']
  const value = newAnnotations[key] as string
  if (annotation?.state === 'absent') return [{ op: 'set', path: annotation.path, value }]
  if (!annotation)
    return mappingAtKey(mappingAtKey(object.root, 'metadata'), 'annotations')
      ? [{ op: 'insert', path: [...metadataPath, 'annotations'], key, value }]
      : [{ op: 'insert', path: metadataPath, key: 'annotations', value: newAnnotations }]
  if (annotation.state !== 'read') return []
  const bucketJson = JSON.stringify(write.bucket)
  const entry = annotation.entries.findLast(bucketEntry => bucketEntry.key === write.resource)
  if (!entry) return editAnnotationJson(annotation, addBucketEntry(annotation, write.resource, `[${bucketJson}]`))
  const lastValueEnd = entry.values.at(-1)?.node.end
  return editAnnotationJson(annotation, [
    lastValueEnd === undefined
      ? replaceJsonSpan(entry.node.value, `[${bucketJson}]`)
      : replaceJsonSpan({ start: lastValueEnd, end: lastValueEnd }, `, ${bucketJson}`),
  ])
}
