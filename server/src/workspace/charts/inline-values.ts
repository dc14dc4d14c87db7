import type { ValuesLayer } from '../../helm/model/types.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { spanOfPlace } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import type { Node } from '../../yaml/tree.ts'
import { resolvePath } from '../files/paths.ts'
import type { FileAt } from '../files/source-file.ts'

/**
 * Creates a values layer from the field at `path` of an object, with source positions. If the values were parsed from a
 * string, they all map to that string.
 */
export function readInlineValues(
  object: KubernetesObject,
  path: Path,
  root: Node,
  { fileAt }: { fileAt: FileAt },
): ValuesLayer {
  return {
    root,
    originOf(valuePath) {
      const { object: sourceObject, at } = findWrittenPlace(object, atValue([...path, ...valuePath]))
      const file = fileAt(resolvePath(sourceObject.uri))
      const offset = file?.stream().documents.find(({ document }) => document === sourceObject.outer)?.offset
      const { start, end } = at.span ?? spanOfPlace(sourceObject.outer.root, at)
      return file && offset !== undefined ? { file, start: offset + start, end: offset + end } : undefined
    },
  }
}
