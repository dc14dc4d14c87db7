import { createReader, type StructReader } from '../../../../objects/struct-reader.ts'
import type { Change, Json } from '../../../../yaml/change.ts'
import type { NewMount } from '../model.ts'

/** Adds items to a list, which may be missing. */
export function appendToList(parent: StructReader, key: string, values: readonly Json[]): Change[] {
  if (values.length === 0) return []
  if (!parent.given(key)) return [{ op: 'insert', path: parent.path, key, value: [...values] }]
  return values.map(value => ({ op: 'append', path: [...parent.path, key], value }))
}

/** Adds a numeric suffix to mount names that collide with existing volumes. */
export function withUniqueMountNames(mounts: readonly NewMount[], volumes: StructReader, key: string): NewMount[] {
  const taken = new Set(volumes.items(key).map(({ node, path }) => createReader(node, path).text('name')))
  return mounts.map(mount => {
    let name = mount.name
    for (let i = 2; taken.has(name); i++) name = `${mount.name}-${i}`
    return { ...mount, name }
  })
}

/** Adds entries to a mapping, which may be missing. */
export function insertIntoMapping(
  parent: StructReader,
  key: string,
  entries: Readonly<Record<string, string>>,
): Change[] {
  const pairs = Object.entries(entries)
  if (pairs.length === 0) return []
  if (!parent.given(key)) return [{ op: 'insert', path: parent.path, key, value: { ...entries } }]
  return pairs.map(([name, value]) => ({ op: 'insert', path: [...parent.path, key], key: name, value }))
}
