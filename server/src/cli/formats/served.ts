import { isCollection, isScalar } from 'yaml'
import type { ServedObject } from '../../api/served-object.ts'
import { createPrintableDocument, printDocument } from '../../yaml/edit/print.ts'
import { collapsePlaceholders, PLACEHOLDER } from '../../yaml/placeholder.ts'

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
