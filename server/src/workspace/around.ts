import type { Analyzer } from '../analyzers/analyzer.ts'
import { createDeployedObjects, type DeployedObjects } from '../analyzers/deployed-objects.ts'
import { groupBy } from '../base/group-by.ts'
import { memoize, once } from '../base/memoize.ts'
import { clusterOf } from '../cluster/cluster.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import { clusterPartIn } from './document-contents.ts'
import { type ReadSettings, supportedObjects } from './supported-objects.ts'

export type FindDeployed = (analyzer: Analyzer) => DeployedObjects

/** The contents of all documents that are checked together. They are read when the first rule needs them. */
export function openAround(
  documents: readonly SourceDocument[],
  settings: ReadSettings = {},
  read = memoize(({ uri, document }: SourceDocument) => supportedObjects(uri, document, settings)),
): FindDeployed {
  const cluster = once(() => clusterOf(documents.map(({ uri, document }) => clusterPartIn(uri, document, settings))))
  const objectsOf = (analyzer: Analyzer) =>
    documents.flatMap(one => read(one).flatMap(found => (found.analyzer === analyzer ? [found.object] : [])))
  return memoize(analyzer => {
    const objects = objectsOf(analyzer)
    const groups = once(() => groupBy(objects, object => analyzer.partitionKey?.(object) ?? ''))
    const partition = (key: string) => groups().get(key) ?? []
    const keys = () => [...groups().keys()]
    return createDeployedObjects({ cluster: cluster(), objects, partition, keys, documents: () => documents })
  })
}
