import type { KubernetesObject } from '../objects/object.ts'
import type { TextIndex } from '../workspace/text-index.ts'
import type { YamlStream } from '../yaml/document.ts'
import type { Converter } from './convert.ts'
import { moveRange } from './to-diagnostic.ts'

/** An object whose document was read as a whole file, at its current place, with ranges in the client's characters. */
export function locatedObject(
  object: KubernetesObject,
  index: Pick<TextIndex, 'placeOf'>,
  { toClient }: Pick<Converter, 'toClient'>,
): KubernetesObject {
  const at = index.placeOf(object)
  if (!at) return object
  const alone: YamlStream = { documents: [{ document: at.document, index: 0, offset: 0, line: 0 }] }
  const placed = <T extends { toRange: KubernetesObject['toRange'] }>(one: T): T => ({
    ...one,
    toRange: span => moveRange(toClient(alone, one.toRange(span)), at.line),
  })
  const { embedding } = object
  return { ...placed(object), index: at.index, ...(embedding && { embedding: placed(embedding) }) }
}
