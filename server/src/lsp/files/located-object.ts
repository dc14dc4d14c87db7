import type { KubernetesObject } from '../../objects/object.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { type Converter, moveRange, streamOfDocument } from '../connection/convert.ts'

/** Finds where an object's document is in its file now. Returns undefined if the document no longer exists. */
export const findDocumentOfObject = (
  { uri, outer }: Pick<KubernetesObject, 'uri' | 'outer'>,
  { files }: Snapshot,
): StreamDocument | undefined =>
  files
    .get(uri)
    ?.stream()
    .documents.find(({ document }) => document === outer)

/**
 * Returns a copy of an object whose ranges can be sent to the editor: lines count from the start of the file, and
 * columns use the client's encoding. In cached objects, lines count from the start of their YAML document.
 */
export function relocateObject(
  object: KubernetesObject,
  snapshot: Snapshot,
  { toClient }: Pick<Converter, 'toClient'>,
): KubernetesObject {
  const streamDocument = findDocumentOfObject(object, snapshot)
  if (!streamDocument) return object
  const stream = streamOfDocument(streamDocument.document)
  const withFileRanges = <T extends { toRange: KubernetesObject['toRange'] }>(located: T): T => ({
    ...located,
    toRange: span => moveRange(toClient(stream, located.toRange(span)), streamDocument.line),
  })
  const { embedding } = object
  return {
    ...withFileRanges(object),
    index: streamDocument.index,
    ...(embedding && { embedding: withFileRanges(embedding) }),
  }
}
