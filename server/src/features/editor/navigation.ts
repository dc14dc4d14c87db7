import type { ObjectPlace, Reference } from '../../analyzers/contract/reference.ts'
import type { Position, Range } from '../../api/text.ts'
import { findWrittenPlace, type KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import type { Snapshot } from '../../workspace/snapshot/snapshot.ts'
import { objectsByAnalyzer } from '../../workspace/snapshot/supported-objects.ts'
import type { OpenTarget } from '../../workspace/target-selection/open-target.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atValue } from '../../yaml/path.ts'
import { findObjectsFromDocument } from './deployed-objects.ts'

/** The objects that the cursor refers to, and the references to those objects. */
export interface Navigation {
  /** The reference at the cursor. If there is none, the cursor refers to its enclosing object. */
  origin: Reference | undefined
  /** The location of each referenced object's name. */
  definitions: ObjectPlace[]
  /** The reference or name at the cursor. */
  word: ObjectPlace | undefined
  /** Returns the references in one file, or in all files if `uri` is omitted. */
  references(uri?: string): Reference[]
  /** The objects of all files. */
  objects: readonly KubernetesObject[]
}

/**
 * Resolves the definitions and references for a position, which is relative to the document's first line. With
 * `openTarget`, the output of that chart or overlay is searched instead of the objects as written.
 */
export function navigationAt(
  snapshot: Snapshot,
  sourceDocument: YamlDocument,
  position: Position,
  openTarget?: OpenTarget,
): Navigation {
  const { policies: objects, manifests: cluster } = openTarget?.cluster() ?? snapshot.written()
  const allObjects = openTarget?.objects() ?? snapshot.writtenObjects()
  const referencesOf = (object: KubernetesObject) =>
    objectsByAnalyzer(objects).flatMap(
      ({ analyzer, objects: policies }) => analyzer.relations?.references(object, policies, cluster) ?? [],
    )
  const isAtCursor = ({ object, at }: ObjectPlace) => {
    const source = nodeAt(object.document.root, at.path) && findWrittenPlace(object, at)
    return source?.object.outer === sourceDocument && contains(rangeOfPlace(source.object, source.at), position)
  }
  const enclosingObjects = allObjects.filter(
    object => object.outer === sourceDocument && contains(object.toRange(object.root), position),
  )
  const referenceAtCursor = (openTarget ? findObjectsFromDocument(openTarget, sourceDocument) : enclosingObjects)
    .flatMap(referencesOf)
    .find(isAtCursor)
  const referencedObjects = referenceAtCursor
    ? allObjects.filter(referenceAtCursor.leadsTo)
    : enclosingObjects.slice(-1)
  const definitions = referencedObjects.map(object => ({
    object,
    at: atValue([...object.path, ...(fieldOf(object.root, 'metadata') ? ['metadata', 'name'] : ['kind'])]),
  }))
  return {
    origin: referenceAtCursor,
    definitions,
    word: referenceAtCursor ?? definitions.find(isAtCursor),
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
