import { isCollection, isScalar } from 'yaml'
import type { ServedDifference, ServedObject } from '../../api/served-object.ts'
import { isRequestMapping, type JsonObject, readTextField } from '../../request/model/value.ts'
import { createPrintableDocument, printDocument } from '../../yaml/edit/print.ts'
import { collapsePlaceholders, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { type Field, isSetting, kindOfFields, LABEL_MAPS } from './settings.ts'

const HIDDEN = 'HIDDEN'

/** The objects that are printed in full, apart from their settings. It is matched against "apiVersion kind". */
const POLICY =
  /^v1 (?:Service|ServiceAccount|Namespace)$|^(?:rbac\.authorization|audit|apiextensions)\.k8s\.io\/| CSIDriver$|(?:NetworkPolicy|AuthorizationPolicy|PeerAuthentication)$/

/** The fields that are printed in all other objects, together with labels and booleans. */
const NAME_KEY = /^(?:apiVersion|kind|name|namespace|image|protocol|port)$|[a-z](?:Name|Port)$/

interface Place extends Pick<Field, 'parentKey' | 'kind'> {
  path: ServedDifference['path']
  /** It is in a policy, or below a field with labels or names. */
  isPublic: boolean
}

/** Replaces what may be a password with a word. A missing field would look like a fact about the object, and kubectl would apply it. */
export function hideSettings({ object, differences }: ServedObject): ServedObject {
  const hidden: ServedDifference[] = []
  const hide = (path: Place['path']) => {
    hidden.push({ path, change: 'changed', reason: '--show-values prints it' })
    return HIDDEN
  }
  const hideIn = (value: unknown, place: Place): unknown => {
    if (isEmpty(value) || typeof value === 'boolean') return value
    if (!place.isPublic && !hasPublicPart(value)) return hide(place.path)
    if (Array.isArray(value))
      return value.map((item, index) => hideIn(item, { ...place, path: [...place.path, index] }))
    return isRequestMapping(value) ? hideFields(value, place) : value
  }
  const hideFields = (fields: JsonObject, place: Place) => {
    const kind = kindOfFields(readTextField(fields, 'kind'), place.kind)
    const pointer = readTextField(fields, 'path')
    const entries = Object.entries(fields).map(([key, value]): [string, unknown] => {
      const path = [...place.path, key]
      if (!isEmpty(value) && isSetting({ ...place, key, kind, pointer, isScalar: typeof value !== 'object' }))
        return [key, hide(path)]
      return [key, hideIn(value, { parentKey: key, kind, path, isPublic: place.isPublic || isPublicField(key, value) })]
    })
    return Object.fromEntries(entries)
  }
  const isPublic = POLICY.test(`${object.apiVersion} ${object.kind}`)
  return {
    object: hideFields(object, { parentKey: '', kind: '', path: [], isPublic }),
    differences: [...differences, ...hidden],
  }
}

const isPublicField = (key: string, value: unknown): boolean =>
  typeof value === 'object' ? [...LABEL_MAPS, 'matchExpressions'].includes(key) : NAME_KEY.test(key)

const hasPublicPart = (value: unknown): boolean =>
  typeof value === 'boolean' ||
  (typeof value === 'object' &&
    Object.entries(value ?? {}).some(([key, part]) => isPublicField(key, part) || hasPublicPart(part)))

const isEmpty = (value: unknown): boolean =>
  value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)

/** The object as YAML, with a comment at each difference from the file. */
export function formatServedYaml({ object, differences }: ServedObject): string {
  const document = createPrintableDocument(object)
  for (const { path, change, reason } of differences) {
    const isRemoved = change === 'removed'
    const node = document.getIn(isRemoved ? path.slice(0, -1) : path, true)
    if (!isScalar(node) && !isCollection(node)) continue
    // A comment is on the line of a scalar and of a collection in brackets, and otherwise after the last entry.
    if (isCollection(node) && (!isRemoved || node.items.length === 0)) node.flow = true
    const before = node.comment ? `${node.comment}${isCollection(node) && !node.flow ? '\n' : ';'}` : ''
    node.comment = `${before} ${isRemoved ? 'removed: ' : ''}${reason.replaceAll('\n', ' ')}`
  }
  // Only Helm or the cluster knows a random value, a certificate or a hash.
  return collapsePlaceholders(printDocument(document, { indentSeq: false })).replaceAll(PLACEHOLDER, 'UNKNOWN')
}
