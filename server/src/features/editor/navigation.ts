import type { ObjectPlace, Reference } from '../../analyzers/reference.ts'
import type { Position, Range } from '../../api/text.ts'
import { memoizeByObject } from '../../base/memoize.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import { rangeOfPlace } from '../../objects/ranges.ts'
import { deployedObjects } from '../../workspace/document-contents.ts'
import { objectsByAnalyzer } from '../../workspace/supported-objects.ts'
import type { TextIndex } from '../../workspace/text-index.ts'
import type { YamlDocument } from '../../yaml/document.ts'
import { fieldOf } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import { atValue } from '../../yaml/path.ts'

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
  all: readonly KubernetesObject[]
}

/** Editors ask for highlights at each move of the cursor, so the objects are kept until kustomize treats their file differently. */
const keptObjects = memoizeByObject(
  (_: YamlDocument): { use?: string | undefined; objects?: KubernetesObject[] } => ({}),
)

/** References to more objects at once are not searched: a selector can select thousands. */
const MAX_TARGETS = 100

/** `position` counts from the first line of the document. */
export function navigationAt(index: TextIndex, outer: YamlDocument, position: Position): Navigation {
  const { documents = [], objects, cluster } = index.contents()
  const all = documents.flatMap(({ uri, document }) => {
    const [kept, use] = [keptObjects(document.document), index.findKustomizeUse(uri)?.text]
    if (!kept.objects || kept.use !== use) kept.objects = deployedObjects(uri, document, index)
    kept.use = use
    return kept.objects
  })
  const referencesOf = (object: KubernetesObject) =>
    objectsByAnalyzer(objects).flatMap(({ analyzer, own }) => analyzer.references?.(object, own, cluster) ?? [])
  const isAtCursor = ({ object, at }: ObjectPlace) =>
    nodeAt(object.document.root, at.path) !== undefined && contains(rangeOfPlace(object, at), position)
  const own = all.filter(one => one.outer === outer && contains(one.toRange(one.root), position))
  const origin = own.flatMap(referencesOf).find(isAtCursor)
  const targets = origin ? all.filter(origin.leadsTo) : own.slice(-1)
  const searched = targets.slice(0, MAX_TARGETS)
  const definitions = targets.map(object => ({
    object,
    at: atValue([...object.path, ...(fieldOf(object.root, 'metadata') ? ['metadata', 'name'] : ['kind'])]),
  }))
  return {
    origin,
    definitions,
    word: origin ?? definitions.find(isAtCursor),
    references: uri =>
      all
        .filter(one => one.uri === (uri ?? one.uri))
        .flatMap(referencesOf)
        .filter(({ leadsTo }) => searched.some(leadsTo)),
    all,
  }
}

const contains = ({ start, end }: Range, { line, character }: Position): boolean =>
  (line - start.line || character - start.character) >= 0 && (line - end.line || character - end.character) <= 0
