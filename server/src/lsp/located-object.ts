import type { KubernetesObject } from '../objects/object.ts'
import type { Snapshot } from '../workspace/snapshot.ts'
import type { StreamDocument, YamlStream } from '../yaml/document.ts'
import type { Converter } from './convert.ts'
import { moveRange } from './diagnostics/to-diagnostic.ts'

/** The current place of an object's document; undefined if it no longer exists. */
export const findDocumentOfObject = (
  { uri, outer }: Pick<KubernetesObject, 'uri' | 'outer'>,
  { files }: Snapshot,
): StreamDocument | undefined =>
  files
    .get(uri)
    ?.stream()
    .documents.find(({ document }) => document === outer)

/** An object whose document was read as a whole file, at its current place, with ranges in the client's characters. */
export function relocateObject(
  object: KubernetesObject,
  snapshot: Snapshot,
  { toClient }: Pick<Converter, 'toClient'>,
): KubernetesObject {
  const at = findDocumentOfObject(object, snapshot)
  if (!at) return object
  const alone: YamlStream = { documents: [{ document: at.document, index: 0, offset: 0, line: 0 }] }
  const placed = <T extends { toRange: KubernetesObject['toRange'] }>(target: T): T => ({
    ...target,
    toRange: span => moveRange(toClient(alone, target.toRange(span)), at.line),
  })
  const { embedding } = object
  return { ...placed(object), index: at.index, ...(embedding && { embedding: placed(embedding) }) }
}
