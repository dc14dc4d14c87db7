import type { Range } from '../../api/text.ts'
import { pathInObject, type View } from '../check/report.ts'

interface Placed {
  uri?: string
  range?: Range
  path?: string
  edits?: { uri: string }[]
}

/**
 * Serializes a result. For objects in a live cluster, it replaces each range with the object's name, and drops the
 * edits of fixes.
 */
export function formatJsonOutput(value: unknown, { nameObject }: Pick<View, 'nameObject'>, indent?: number): string {
  const replacer = (_: string, property: Placed | null | undefined) => {
    if (Array.isArray(property?.edits))
      return { ...property, edits: property.edits.filter(({ uri }) => !nameObject?.(uri)) }
    const place = property?.range && property.uri && nameObject?.(property.uri, property.range)
    if (!place) return property
    const { range, path, ...rest } = property
    return { ...rest, object: place.slice(`${property.uri}: `.length), path: path && pathInObject(path) }
  }
  return `${JSON.stringify(value, nameObject && replacer, indent)}\n`
}
