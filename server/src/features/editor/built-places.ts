/** Maps a place in a source document to the same place in the objects that targets build from it. */

import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { fieldsOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atValue, isSamePath, type Path, startsWith } from '../../yaml/path.ts'
import { type Spot, spotAt } from '../../yaml/spot.ts'
import type { Node } from '../../yaml/tree.ts'

/**
 * Finds the key, value or dash of a built object that comes from an offset of a document: its own, a patch, a template or
 * a values file. The path is that in the built object, and the span that in the document. Returns undefined if the object
 * has no such place, for example because a patch has replaced it.
 */
export function findBuiltSpot(built: KubernetesObject, document: YamlDocument, offset: number): Spot | undefined {
  const printedSpot = findPrintedSpot(built, document, offset)
  if (printedSpot) return printedSpot
  const spot = spotAt(document.root, offset)
  const path = spot && findBuiltPath(built, document, spot.path)
  return spot && path && { ...spot, path }
}

/** A key, a scalar's word, a dash, or an empty flow collection. */
const TOKEN = /\{\}|\[\]|[^\s,{[]+/g

/** Finds the first place in a template's output that was printed from an offset. */
function findPrintedSpot({ rendered, document: output }: KubernetesObject, document: YamlDocument, offset: number) {
  if (!rendered?.documents().has(document)) return undefined
  for (const { index } of output.text.matchAll(TOKEN)) {
    const spot = spotAt(output.root, index)
    const source = spot && rendered.sourceOf(spot.span)
    if (spot && source?.object.outer === document && source.span.start <= offset && offset <= source.span.end)
      return { ...spot, span: source.span }
  }
  return undefined
}

/** Maps a path in an object's own document, or in one of its patches, to the built object. */
function findBuiltPath(built: KubernetesObject, document: YamlDocument, path: Path): Path | undefined {
  const isOwnDocument = built.outer === document
  if (built.rendered && (isOwnDocument || !built.patches)) return undefined
  /** The path in `document` that a place was written at, or undefined if it comes from another document. */
  const findSourcePath = (builtPath: Path) => {
    const { object, at } = findWrittenPlace(built, atValue(builtPath))
    return object.outer === document && !at.span ? at.path : undefined
  }
  const exists = (builtPath: Path) =>
    startsWith(builtPath, built.path) && nodeAt(built.root, builtPath.slice(built.path.length)) !== undefined
  if (exists(path) && isSamePath(findSourcePath(path), path)) return path
  if (!built.patches) return undefined
  // A patch can move the items of a list, and a JSON patch writes its values at other paths.
  const places = listPaths(built.root, built.path).map(builtPath => ({ builtPath, source: findSourcePath(builtPath) }))
  const movedPlace = places.find(({ source }) => isSamePath(source, path))
  if (movedPlace || isOwnDocument) return movedPlace?.builtPath
  // The other keys of a merge patch only name the object, or lead to the values that it sets.
  const isApplied = places.some(({ source }) => source !== undefined)
  const pathInObject = [...built.path, ...path]
  const leadsToValue = places.some(({ source }) => source && startsWith(source, path))
  return isApplied && exists(pathInObject) && (leadsToValue || path[0] !== 'spec') ? pathInObject : undefined
}

/** Lists the paths of a node and of all nodes below it, without following aliases. */
function listPaths(node: Node | undefined, path: Path): Path[] {
  if (node?.type === 'mapping')
    return [path, ...fieldsOf(node).all.flatMap(({ key, entry }) => listPaths(entry.value, [...path, key]))]
  if (node?.type === 'sequence') return [path, ...node.items.flatMap(({ value }, i) => listPaths(value, [...path, i]))]
  return [path]
}
