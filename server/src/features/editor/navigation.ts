import type { ObjectPlace, Reference } from '../../analyzers/reference.ts'
import type { Position, Range } from '../../api/text.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import type { Snapshot } from '../../workspace/snapshot.ts'
import { objectsByAnalyzer } from '../../workspace/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atValue } from '../../yaml/path.ts'
import { findObjectsFromDocument } from './deployed-objects.ts'

/** The objects that the cursor is about, and the places that refer to them. */
export interface Navigation {
  /** The reference at the cursor. Without one, the cursor is about the object that it is in. */
  origin: Reference | undefined
  /** The names of the objects. */
  definitions: ObjectPlace[]
  /** The reference or name at the cursor. */
  word: ObjectPlace | undefined
  /** In one file, or in all. */
  references(uri?: string): Reference[]
  /** The objects of all files. */
  objects: readonly KubernetesObject[]
}

/**
 * The definitions and references for a position. `position` counts from the first line of the document. With
 * `deployed`, the places are those of its objects.
 */
export function navigationAt(
  snapshot: Snapshot,
  outer: YamlDocument,
  position: Position,
  deployed?: OpenTarget,
): Navigation {
  const { policies: objects, manifests: cluster } = deployed?.cluster() ?? snapshot.written()
  const allObjects = deployed?.objects() ?? snapshot.writtenObjects()
  const referencesOf = (object: KubernetesObject) =>
    objectsByAnalyzer(objects).flatMap(
      ({ analyzer, objects: policies }) => analyzer.relations?.references(object, policies, cluster) ?? [],
    )
  const isAtCursor = ({ object, at }: ObjectPlace) => {
    const source = nodeAt(object.document.root, at.path) && findWrittenPlace(object, at)
    return source?.object.outer === outer && contains(rangeOfPlace(source.object, source.at), position)
  }
  const enclosing = allObjects.filter(
    object => object.outer === outer && contains(object.toRange(object.root), position),
  )
  const origin = (deployed ? findObjectsFromDocument(deployed, outer) : enclosing)
    .flatMap(referencesOf)
    .find(isAtCursor)
  const referencedObjects = origin ? allObjects.filter(origin.leadsTo) : enclosing.slice(-1)
  const definitions = referencedObjects.map(object => ({
    object,
    at: atValue([...object.path, ...(fieldOf(object.root, 'metadata') ? ['metadata', 'name'] : ['kind'])]),
  }))
  return {
    origin,
    definitions,
    word: origin ?? definitions.find(isAtCursor),
    references: uri =>
      allObjects
        .filter(object => object.uri === (uri ?? object.uri))
        .flatMap(referencesOf)
        .filter(({ leadsTo }) => referencedObjects.some(leadsTo)),
    objects: allObjects,
  }
}

const contains = ({ start, end }: Range, { line, character }: Position): boolean =>
  (line - start.line || character - start.character) >= 0 && (line - end.line || character - end.character) <= 0
