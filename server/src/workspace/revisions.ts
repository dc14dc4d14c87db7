/**
 * Counts the changes that lead to a snapshot, so that an editor only checks a document again if something has changed that
 * its problems can depend on. Without this, a keystroke in a file of 1,000 policies takes more than ten times as long.
 */

import type { Analyzer } from '../analyzers/analyzer.ts'
import { analyzers } from '../analyzers/index.ts'
import { isGoFile } from '../base/file-names.ts'
import { memoizeByObject } from '../base/memoize.ts'
import { EMPTY_PART } from '../cluster/cluster.ts'
import { isWorkload } from '../cluster/pod-places.ts'
import { canDifferFromText } from '../objects/object.ts'
import type { SourceDocument } from '../objects/source-documents.ts'
import { PLACEHOLDER } from '../yaml/placeholder.ts'
import { hasSameContent } from '../yaml/same-content.ts'
import { isChartFile } from './charts/find-charts.ts'
import { serializeDefinitions } from './choice/conflicts.ts'
import { type Cluster, type ClusterReader, findPartitionName, getClusterPart } from './cluster.ts'
import { mayHaveDeployer } from './gitops/kinds.ts'
import { isKustomization } from './kustomize/kustomization.ts'
import { readObjectName } from './kustomize/resource.ts'
import type { Project } from './project.ts'
import { listDocumentObjects, type SourceFile } from './source-file.ts'

export interface Revisions {
  /** The number of changes of values. Comments and formatting do not count. */
  latest: number
  /** The latest change that can affect every object: of a workload or Service, or of what kustomize builds. */
  ofAll: number
  /** The latest change of a policy, by its analyzer and partition. */
  ofPartition: ReadonlyMap<string, number>
  /** The same object as long as no object is added, removed or renamed, and no kustomization or patch changes. */
  structure: object
}

export const createFirstRevisions = (): Revisions => ({ latest: 0, ofAll: 0, ofPartition: new Map(), structure: {} })

export interface FileChange {
  before: SourceFile | undefined
  after: SourceFile | undefined
}

/** The revisions after one file has changed. `project` is that before the change. */
export function updateRevisions(
  old: Revisions,
  change: FileChange,
  project: () => Project,
  reader: ClusterReader,
): Revisions {
  const latest = old.latest + 1
  const { before, after } = change
  if (!before || !after) return { ...old, latest, ofAll: latest, structure: {} }
  if (isGoFile(after.path)) return { ...old, latest, ofAll: latest }
  // The code of a template is not in its tree, and a chart can print any of its files.
  if (project().charts.isOfChart(after.path))
    return { ...old, latest, ofAll: latest, structure: isChartFile(after.path) ? {} : old.structure }
  const { removed, added } = findChangedDocuments(before.documents(), after.documents())
  const isPatch = project().isPatch(after.path)
  const serializeStructure = (documents: readonly SourceDocument[]) =>
    documents.map(document => (isPatch ? getText(document) : describeStructure(document))).join()
  const structure = serializeStructure(removed) === serializeStructure(added) ? old.structure : {}
  const isSame = removed.length === added.length && removed.every((document, i) => haveSameValues(document, added[i]))
  if (isSame && structure === old.structure) return old
  const changed = [...removed, ...added]
  const objects = changed.flatMap(listDocumentObjects)
  const concernsAll =
    !project().isPlain(after.path) ||
    changed.some(document => mayHaveDeployer(getText(document))) ||
    objects.some(object => getClusterPart(object) !== EMPTY_PART)
  const partitions = objects.flatMap(object => {
    const policy = reader.policyOf(object)
    return policy
      ? [findPartitionName(policy), ANY_PARTITION].map(key => [partitionName(policy.analyzer, key), latest] as const)
      : []
  })
  const ofPartition = new Map([...old.ofPartition, ...partitions])
  return { latest, ofAll: concernsAll ? latest : old.ofAll, ofPartition, structure }
}

const getText = ({ document }: SourceDocument): string => document.document.text

const haveSameValues = (a: SourceDocument, b: SourceDocument | undefined): boolean =>
  b !== undefined && hasSameContent(a.document.document, b.document.document)

/** The part of a document that decides which deployments there are, and which of them can share a cluster. */
const describeStructure = memoizeByObject((source: SourceDocument): string =>
  isKustomization(source.uri) || mayHaveDeployer(getText(source))
    ? getText(source)
    : JSON.stringify(
        listDocumentObjects(source).map(object => [
          object.apiVersion,
          object.kind,
          readObjectName(object),
          isWorkload(object),
          serializeDefinitions(object),
          canDifferFromText(object),
        ]),
      ),
)

/** The changed documents between the unchanged ones at the start and the end. */
function findChangedDocuments(before: readonly SourceDocument[], after: readonly SourceDocument[]) {
  const shorter = Math.min(before.length, after.length)
  let head = 0
  while (head < shorter && before[head] === after[head]) head++
  let tail = 0
  while (tail < shorter - head && before.at(-1 - tail) === after.at(-1 - tail)) tail++
  return { removed: before.slice(head, before.length - tail), added: after.slice(head, after.length - tail) }
}

/** Every change of a policy also counts for this key. */
const ANY_PARTITION = '*'

const partitionName = ({ id }: Analyzer, key: string): string => `${id} ${key}`

/** Returns a function that gives the latest change that can affect the problems of a document in a plain file. */
export function createRevisionFinder(reader: ClusterReader) {
  const dependenciesOf = memoizeByObject((source: SourceDocument) => {
    const objects = listDocumentObjects(source)
    const keyedPolicies = objects
      .flatMap(object => reader.policyOf(object) ?? [])
      .map(policy => ({ ...policy, key: findPartitionName(policy) }))
    const ofWorkloads = objects
      .flatMap(object => getClusterPart(object).workloads)
      .flatMap(({ namespace: key }) =>
        analyzers.flatMap(analyzer => (analyzer.relations?.checkWorkload ? { analyzer, key } : [])),
      )
    // An object whose namespace is missing or a template value can be in any partition. Those with the key "" are about all.
    const names = [...keyedPolicies, ...ofWorkloads].flatMap(({ analyzer, key }) =>
      (key === '' ? [ANY_PARTITION] : [key, '', 'default', PLACEHOLDER]).map(partitionKey =>
        partitionName(analyzer, partitionKey),
      ),
    )
    return { partitions: [...new Set(names)], ofWorkloads }
  })
  return (source: SourceDocument, { latest, ofAll, ofPartition }: Revisions, written: () => Cluster): number => {
    const { partitions, ofWorkloads } = dependenciesOf(source)
    // A namespace without a policy is only reported if others have one, so any change can matter to its workloads.
    if (ofWorkloads.some(({ analyzer, key }) => written().deployed(analyzer).partition(key).length === 0)) return latest
    return partitions.reduce((most, name) => Math.max(most, ofPartition.get(name) ?? 0), ofAll)
  }
}
