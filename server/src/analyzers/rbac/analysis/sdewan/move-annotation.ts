import type { KubernetesObject } from '../../../../objects/object.ts'
import type { Change, Json } from '../../../../yaml/change.ts'
import { deref, fieldOf } from '../../../../yaml/fields.ts'
import { nodeAt } from '../../../../yaml/locate.ts'
import type { Path } from '../../../../yaml/path.ts'
import { nodeToValue } from '../../../../yaml/value.ts'
import { mappingAtKey } from '../../model/sdewan/annotation.ts'

/**
 * Returns the changes that move the entry at `from` into metadata.annotations or metadata.labels. A missing destination
 * is created, by renaming the entry's parent mapping if that has no other entry.
 */
export function moveMetadataEntry(object: KubernetesObject, to: 'annotations' | 'labels', from: Path): Change[] {
  const metadata = mappingAtKey(object.root, 'metadata')
  const metadataPath = [...object.path, 'metadata']
  const parentPath = from.slice(0, -1)
  const key = String(from.at(-1))
  const destination = metadata && deref(fieldOf(metadata, to)?.value)
  if (destination?.type === 'mapping' && destination.entries.length > 0) {
    return [{ op: 'moveEntry', path: from, to: [...metadataPath, to] }]
  }
  const parent = deref(nodeAt(object.document.root, parentPath))
  const isOnlyEntry = parent?.type === 'mapping' && parent.entries.length === 1
  if (isOnlyEntry && destination === undefined && parentPath.length === metadataPath.length + 1) {
    return [{ op: 'rename', path: parentPath, to }]
  }
  const value = nodeToValue(nodeAt(object.document.root, from)) as Json
  const addition: Change =
    destination === undefined
      ? { op: 'insert', path: metadataPath, key: to, value: { [key]: value } }
      : { op: 'set', path: [...metadataPath, to], value: { [key]: value } }
  return [{ op: 'remove', path: from }, addition]
}
