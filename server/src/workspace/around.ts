import type { Kind } from '../analyzers/analyzer.ts'
import { findRelatedObjects, type RelatedObjects } from '../analyzers/deployed-objects.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, once } from '../base/memoize.ts'
import { clusterOf } from '../cluster/cluster.ts'
import type { PlacedDocument } from '../objects/source-documents.ts'
import { clusterPartIn } from './document-contents.ts'
import { type ReadSettings, recognised } from './supported-objects.ts'

export type FindAround = (kind: Kind) => RelatedObjects

/** The contents of all documents that are checked together. They are read when the first rule needs them. */
export function openAround(
  documents: readonly PlacedDocument[],
  settings: ReadSettings = {},
  read = memoize(({ uri, document }: PlacedDocument) => recognised(uri, document, settings)),
): FindAround {
  const cluster = once(() => clusterOf(documents.map(({ uri, document }) => clusterPartIn(uri, document, settings))))
  const objectsOf = (kind: Kind) =>
    documents.flatMap(one => read(one).flatMap(found => (found.kind === kind ? [found.object] : [])))
  return memoize(kind => {
    const objects = objectsOf(kind)
    const groups = once(() => groupBy(objects, object => kind.neighbours?.(object) ?? ''))
    const neighbours = (key: string) => groups().get(key) ?? []
    const keys = () => [...groups().keys()]
    return findRelatedObjects({ cluster: cluster(), objects, neighbours, keys, documents: () => documents })
  })
}
