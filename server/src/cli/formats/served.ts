import { isCollection, isScalar } from 'yaml'
import type { ServedDifference, ServedObject } from '../../api/served-object.ts'
import { isRequestMapping, type JsonObject, readTextField } from '../../request/model/value.ts'
import { createPrintableDocument, printDocument } from '../../yaml/edit/print.ts'
import { collapsePlaceholders, PLACEHOLDER } from '../../yaml/placeholder.ts'
import { type Field, isSetting, kindOfFields } from './settings.ts'

const HIDDEN = 'HIDDEN'

/** Replaces the settings with a word. A missing field would look like a fact about the object, and kubectl would apply it. */
export function hideSettings({ object, differences }: ServedObject): ServedObject {
  const hidden: ServedDifference[] = []
  const hideIn = (
    value: unknown,
    path: ServedDifference['path'],
    place: Pick<Field, 'parentKey' | 'kind'>,
  ): unknown => {
    if (Array.isArray(value)) return value.map((item, index) => hideIn(item, [...path, index], place))
    return isRequestMapping(value) ? hideFields(value, path, place) : value
  }
  const hideFields = (fields: JsonObject, path: ServedDifference['path'], place: Pick<Field, 'parentKey' | 'kind'>) => {
    const kind = kindOfFields(readTextField(fields, 'kind'), place.kind)
    const pointer = readTextField(fields, 'path')
    const entries = Object.entries(fields).map(([key, value]): [string, unknown] => {
      if (isEmpty(value) || !isSetting({ ...place, key, kind, pointer, isScalar: typeof value !== 'object' }))
        return [key, hideIn(value, [...path, key], { parentKey: key, kind })]
      hidden.push({ path: [...path, key], change: 'changed', reason: '--show-values prints it' })
      return [key, HIDDEN]
    })
    return Object.fromEntries(entries)
  }
  return { object: hideFields(object, [], { parentKey: '', kind: '' }), differences: [...differences, ...hidden] }
}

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
