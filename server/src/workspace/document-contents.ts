import { objectsOf } from '../analyzers/objects.ts'
import type { SourceText } from '../api/text.ts'
import { type ClusterPart, clusterOf, clusterPart, EMPTY_PART } from '../cluster/cluster.ts'
import { mayHoldParts } from '../cluster/pod-places.ts'
import { createObject, type KubernetesObject } from '../objects/object.ts'
import { sourceDocuments } from '../objects/source-documents.ts'
import type { StreamDocument } from '../yaml/document.ts'
import { withLabels } from './kustomize/labels.ts'
import type { Contents } from './scenarios/target-namespaces.ts'
import { withServerVersion } from './server-version.ts'
import { asDeployed, type ReadSettings, type SupportedObject, supportedObjects } from './supported-objects.ts'

/**
 * A document's contents that explanations need: supported objects, and the pods, namespaces and services that they are
 * about. It only depends on the document, so it is valid until the document changes.
 */
export interface DocumentContents {
  supported: SupportedObject[]
  part: ClusterPart
}

export function readContents(uri: string, document: StreamDocument, settings: ReadSettings = {}): DocumentContents {
  return { supported: supportedObjects(uri, document, settings), part: clusterPartIn(uri, document, settings) }
}

/** The contents of all documents in the files. */
export function readAllContents(texts: readonly SourceText[], settings: ReadSettings = {}): Contents {
  const documents = sourceDocuments(texts)
  const found = documents.map(({ uri, document }) => readContents(uri, document, settings))
  const all = found.flatMap(({ supported }) => supported)
  return {
    documents,
    objects: all.map(one => withServerVersion(one, () => all)),
    cluster: clusterOf(found.map(({ part }) => part)),
  }
}

/** The pods, namespaces and services of a document, as they are deployed. */
export function clusterPartIn(uri: string, document: StreamDocument, settings: ReadSettings = {}): ClusterPart {
  if (!mayHoldParts(document.document.text)) return EMPTY_PART
  return clusterPart(deployedObjects(uri, document, settings))
}

/** The objects of all kinds, with the namespace and the labels that kustomize gives them. */
export function deployedObjects(uri: string, document: StreamDocument, settings: ReadSettings): KubernetesObject[] {
  const objects = objectsOf(uri, document).map(object => asDeployed(object, settings))
  const labels = settings.findKustomizeUse?.(uri)?.labels
  return labels ? objects.map(one => createObject({ ...one, root: withLabels(one.root, one.kind, labels) })) : objects
}
