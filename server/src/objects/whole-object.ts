import type { StreamDocument } from '../yaml/document.ts'
import { deref, fieldsOf } from '../yaml/fields.ts'
import { rangeOfSpan } from '../yaml/lines.ts'
import type { MappingNode } from '../yaml/tree.ts'
import { createKubernetesObject, type KubernetesObject } from './object.ts'

/** A document as one object, of any kind; undefined if it is not a mapping. */
export function documentAsObject(uri: string, place: StreamDocument): KubernetesObject | undefined {
  const root = place.document.root && deref(place.document.root)
  return root?.type === 'mapping' ? objectOfRoot(uri, place, root) : undefined
}

function objectOfRoot(uri: string, place: StreamDocument, root: MappingNode): KubernetesObject {
  return createKubernetesObject({
    uri,
    index: place.index,
    outer: place.document,
    document: place.document,
    root,
    path: [],
    outerPath: [],
    apiVersion: stringField(root, 'apiVersion'),
    kind: stringField(root, 'kind'),
    toRange: span => rangeOfSpan(place, span),
  })
}

function stringField(root: MappingNode, key: string): string | undefined {
  const node = deref(fieldsOf(root).get(key)?.value)
  return node?.type === 'scalar' && typeof node.value === 'string' ? node.value : undefined
}
