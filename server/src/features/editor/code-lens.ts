import type { Analyzer } from '../../analyzers/contract/analyzer.ts'
import { analyzers } from '../../analyzers/index.ts'
import { objectsOfDocument } from '../../analyzers/objects.ts'
import type { CheckOptions } from '../../api/problem.ts'
import type { Range } from '../../api/text.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import { supportedObjects } from '../../workspace/snapshot/supported-objects.ts'
import type { StreamDocument, YamlStream } from '../../yaml/document.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'

/** Returns a code lens position for each object that can be queried. The positions do not depend on other objects. */
export const findLensPlaces = (uri: string, stream: YamlStream, options: CheckOptions = {}): Range[] =>
  stream.documents.flatMap(document => {
    const policies = supportedObjects(uri, document, options).filter(
      ({ object, analyzer }) => hasKind(object, analyzer) && analyzer.editing.answersRequests,
    )
    if (policies.length === 0) return findLensesForTemplatedKinds(uri, document)
    return policies.map(({ object }) => startOf(object))
  })

/**
 * Returns the lens positions for templates whose kind is only known after rendering, such as either ClusterRole or
 * Role.
 */
function findLensesForTemplatedKinds(uri: string, streamDocument: StreamDocument): Range[] {
  const { template, text } = streamDocument.document
  const isInText = ({ group, kinds }: Analyzer) => text.includes(`${group}/`) && kinds.some(kind => text.includes(kind))
  if (!template || !analyzers.some(analyzer => analyzer.storage && isInText(analyzer))) return []
  return objectsOfDocument(uri, streamDocument)
    .filter(({ kind, outerPath }) => outerPath.length === 0 && (kind === undefined || hasPlaceholder(kind)))
    .map(startOf)
}

/**
 * Checks whether an object's kind is fully typed. Code lenses shift the text below them, so they must not flicker while
 * the user types the kind.
 */
const hasKind = ({ apiVersion = '', kind = '' }: KubernetesObject, { group, kinds }: Analyzer): boolean =>
  kinds.includes(kind) || !apiVersion.startsWith(group)

/**
 * Returns an empty range at the object's first key. This also works for an object that is nested in another object as a
 * mapping.
 */
const startOf = (object: KubernetesObject): Range => {
  const { start } = rangeOfPlace(object, { path: object.path, part: 'value' })
  return { start, end: start }
}
