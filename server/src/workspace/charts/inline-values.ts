import type { ValuesLayer } from '../../helm/types.ts'
import { type KubernetesObject, sourceOf } from '../../objects/object.ts'
import { spanOf } from '../../yaml/locate.ts'
import { atValue, type Path } from '../../yaml/path.ts'
import type { Node } from '../../yaml/tree.ts'
import { pathOf } from '../kustomize/kustomization.ts'
import type { FileAt } from './rendered-objects.ts'

/** The values below a path of an object. If they are parsed from a string there, all lead to that string. */
export function valuesIn(
  object: KubernetesObject,
  path: Path,
  root: Node,
  { fileAt }: { fileAt: FileAt },
): ValuesLayer {
  return {
    root,
    originOf(below) {
      const { object: written, at } = sourceOf(object, atValue([...path, ...below]))
      const file = fileAt(pathOf(written.uri))
      const offset = file?.stream().documents.find(({ document }) => document === written.outer)?.offset
      const { start, end } = at.span ?? spanOf(written.outer.root, at)
      return file && offset !== undefined ? { file, start: offset + start, end: offset + end } : undefined
    },
  }
}
