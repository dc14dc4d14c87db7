/** What the label-permission webhook denies, and the change of an annotation that allows it. */
import type { ApiRequest } from '../../../api/request.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { authorizedRequest } from '../../../request/normalize.ts'
import type { Change } from '../../../yaml/change.ts'
import type { CheckContext } from '../../context.ts'
import { singleRule } from '../diff/single-permissions.ts'
import type { IndexedRole } from '../model.ts'
import type { RbacIndex } from '../rbac-index.ts'
import { annotationOf, mappingIn } from '../sdewan/annotation.ts'
import { createBucketEvaluator } from '../sdewan/explain/evaluate.ts'
import type { GuardedWrite } from '../sdewan/explain/results.ts'
import { isGuarded } from '../sdewan/guarded-object.ts'
import { addEntry, editJson, replace } from '../sdewan/json-edits.ts'

/** The writes that the webhook denies once RBAC allows them. */
export function missingBuckets(
  requests: readonly ApiRequest[],
  objects: readonly KubernetesObject[],
  index: RbacIndex,
  context: CheckContext,
) {
  const guarded = objects.filter(object => isGuarded(object, context.bucketPermission))
  const evaluate = createBucketEvaluator(index, guarded, context)
  return requests.flatMap(request => {
    const sent = authorizedRequest(request)
    const write = evaluate({ ...request, user: sent.user ?? null, groups: [...sent.groups] }, true)?.denied
    return write ? { request, write, rule: singleRule(sent, sent.name !== '') } : []
  })
}

export const annotationFor = ({ names, resource, bucket }: GuardedWrite) => ({
  [names.annotation]: `{${JSON.stringify(resource)}: [${JSON.stringify(bucket)}]}`,
})

/** A key that is a pattern is left alone, because it also matches other resources. [] if the annotation is unreadable. */
export function addBucket({ object }: IndexedRole, write: GuardedWrite): Change[] {
  const key = write.names.annotation
  const annotation = annotationOf(object, key)
  const added = annotationFor(write)
  const [metadata, value] = [[...object.path, 'metadata'], added[key] as string]
  if (annotation?.state === 'absent') return [{ op: 'set', path: annotation.path, value }]
  if (!annotation)
    return mappingIn(mappingIn(object.root, 'metadata'), 'annotations')
      ? [{ op: 'insert', path: [...metadata, 'annotations'], key, value }]
      : [{ op: 'insert', path: metadata, key: 'annotations', value: added }]
  if (annotation.state !== 'read') return []
  const bucket = JSON.stringify(write.bucket)
  const entry = annotation.entries.findLast(bucketEntry => bucketEntry.key === write.resource)
  if (!entry) return editJson(annotation, addEntry(annotation, write.resource, `[${bucket}]`))
  const end = entry.values.at(-1)?.node.end
  return editJson(annotation, [
    end === undefined ? replace(entry.node.value, `[${bucket}]`) : replace({ start: end, end }, `, ${bucket}`),
  ])
}
