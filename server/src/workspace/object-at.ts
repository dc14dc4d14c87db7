import type { Position } from '../api/text.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { StreamDocument, YamlStream } from '../yaml/document.ts'
import { offsetInEmbedded } from '../yaml/embedded/embedded.ts'
import { documentAt, offsetAt } from '../yaml/position.ts'
import { type ReadSettings, type SupportedObject, supportedObjects } from './snapshot/supported-objects.ts'

/** The supported object at a position, and the offset in the object's own document. */
export interface ObjectAt extends SupportedObject {
  offset: number
}

/** The policy at a position. Returns undefined outside of supported objects. */
export function findPolicyAt(
  uri: string,
  stream: YamlStream,
  position: Position,
  settings?: ReadSettings,
): ObjectAt | undefined {
  const document = documentAt(stream, position)
  return (
    document && innermostObjectAt(supportedObjects(uri, document, settings), document, offsetAt(document, position))
  )
}

/** Finds the innermost supported object at an offset. */
export function innermostObjectAt(
  objects: readonly SupportedObject[],
  { document }: StreamDocument,
  offset: number,
): ObjectAt | undefined {
  for (const policy of objects.toReversed()) {
    const offsetInObject = ownOffset(policy.object, offset)
    if (offsetInObject !== undefined && containsOffset(policy.object, document.text.length, offsetInObject))
      return { ...policy, offset: offsetInObject }
  }
  return undefined
}

const ownOffset = ({ embedding }: KubernetesObject, offset: number): number | undefined =>
  embedding ? offsetInEmbedded(embedding, offset) : offset

/**
 * Checks whether an offset is inside an object. A top-level object covers its whole document, including comments and
 * empty lines.
 */
function containsOffset(
  { path, root, document, embedding }: KubernetesObject,
  length: number,
  offset: number,
): boolean {
  if (path.length === 0) return offset <= (embedding ? document.text.length : length)
  return root.start <= offset && offset <= root.end
}
