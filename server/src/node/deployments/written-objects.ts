import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize } from '../../base/memoize.ts'
import type { StreamDocument } from '../../yaml/document.ts'
import { deref } from '../../yaml/fields.ts'
import { nodeAt } from '../../yaml/locate.ts'
import type { Path } from '../../yaml/path.ts'
import { hasPlaceholder } from '../../yaml/placeholder.ts'
import { parseStream } from '../../yaml/stream.ts'
import type { Node } from '../../yaml/tree.ts'
import { decodeText } from '../files/decode.ts'
import { readFile } from '../files/read-file.ts'

/** An object, or a patch, as it is written in a file. */
export interface WrittenObject {
  file: string
  at: StreamDocument
}

interface NamedObject extends WrittenObject {
  /** undefined for Lists, and if a template decides on it. */
  kind: string | undefined
  name: string
}

/**
 * Finds the object in a file that was rendered to another one. undefined if it could be one of several, because kustomize
 * can add a prefix and a suffix to names, and templates can contain anything.
 */
export function writtenObjectFinder(): (
  file: string | undefined,
  rendered: Node | undefined,
) => WrittenObject | undefined {
  const objectsIn = memoize(readObjects)
  return (file, rendered) => {
    if (file === undefined) return undefined
    const name = scalarTextAt(rendered, ['metadata', 'name']) ?? ''
    const sameKind = objectsIn(file).filter(
      ({ kind }) => kind === undefined || kind === scalarTextAt(rendered, ['kind']),
    )
    const sameName = sameKind.filter(object => object.name === name)
    const similar = sameKind.filter(object => name.startsWith(object.name) || name.endsWith(object.name))
    const found = [sameKind, sameName, similar].find(({ length }) => length === 1)?.[0]
    return found?.kind === undefined ? undefined : found
  }
}

function readObjects(file: string): NamedObject[] {
  return readDocuments(file).flatMap(at => {
    const { root, text } = at.document
    const kind = scalarTextAt(root, ['kind'])
    if (kind === undefined && !text.includes('{{')) return []
    const isObject = kind !== undefined && !hasPlaceholder(kind) && !kind.endsWith('List')
    return [{ file, at, kind: isObject ? kind : undefined, name: scalarTextAt(root, ['metadata', 'name']) ?? '' }]
  })
}

/** None if the file cannot be read. */
export function readDocuments(file: string): readonly StreamDocument[] {
  try {
    return parseStream(decodeText(readFile(file, INPUT_LIMITS.foundFileBytes)).text).documents
  } catch {
    return []
  }
}

export function scalarTextAt(root: Node | undefined, path: Path): string | undefined {
  const node = deref(nodeAt(root, path))
  return node?.type === 'scalar' ? String(node.value) : undefined
}
