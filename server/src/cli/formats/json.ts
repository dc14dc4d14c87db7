import type { Range } from '../../api/text.ts'
import { pathInObject, type View } from '../report.ts'

interface Placed {
  uri?: string
  range?: Range
  path?: string
  edits?: { uri: string }[]
}

/** In a running cluster, a place has the name of its `object` instead of a range, and a fix has no edits. */
export function jsonText(value: unknown, { nameObject }: Pick<View, 'nameObject'>, indent?: number): string {
  const named = (_: string, one: Placed | null | undefined) => {
    if (Array.isArray(one?.edits)) return { ...one, edits: one.edits.filter(({ uri }) => !nameObject?.(uri)) }
    const place = one?.range && one.uri && nameObject?.(one.uri, one.range)
    if (!place) return one
    const { range, path, ...rest } = one
    return { ...rest, object: place.slice(`${one.uri}: `.length), path: path && pathInObject(path) }
  }
  return `${JSON.stringify(value, nameObject && named, indent)}\n`
}
