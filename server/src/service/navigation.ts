import type { Position, Range } from '../api/text.ts'
import { objectsOf } from '../kinds/objects.ts'
import type { ObjectPlace } from '../kinds/reference.ts'
import type { KubernetesObject } from '../objects/object.ts'
import type { YamlDocument } from '../yaml/document.ts'
import { fieldOf } from '../yaml/fields.ts'
import { atValue } from '../yaml/path.ts'
import { rangeOfPlace } from './ranges.ts'
import { objectsByKind } from './recognised.ts'
import type { Contents } from './target-namespaces.ts'

/** The objects that the cursor is about, and the places that refer to them. */
export interface Navigation {
  /** The reference at the cursor. Without one, the cursor is about the object that it is in. */
  origin: ObjectPlace | undefined
  definitions: ObjectPlace[]
  references(): ObjectPlace[]
}

/** `position` counts from the first line of the document. */
export function navigationAt(contents: Contents, outer: YamlDocument, position: Position): Navigation {
  const all = (contents.documents ?? []).flatMap(({ uri, document }) => objectsOf(uri, document))
  const referencesIn = (objects: readonly KubernetesObject[]) =>
    objects.flatMap(one =>
      objectsByKind(contents.objects).flatMap(({ kind, own }) => kind.references?.(one, own) ?? []),
    )
  const own = all.filter(one => one.outer === outer && contains(one.toRange(one.root), position))
  const origin = referencesIn(own).find(({ object, at }) => contains(rangeOfPlace(object, at), position))
  const targets = origin ? all.filter(origin.leadsTo) : own.slice(-1)
  return {
    origin,
    definitions: targets.map(object => ({
      object,
      at: atValue([...object.path, ...(fieldOf(object.root, 'metadata') ? ['metadata', 'name'] : ['kind'])]),
    })),
    references: () => referencesIn(all).filter(({ leadsTo }) => targets.some(leadsTo)),
  }
}

const contains = ({ start, end }: Range, { line, character }: Position): boolean =>
  (line - start.line || character - start.character) >= 0 && (line - end.line || character - end.character) <= 0
