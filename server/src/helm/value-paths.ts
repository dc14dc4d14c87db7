/** The paths of values, as --set writes them. */

import { type Dict, isDict } from './value.ts'

export const escapeSetKey = (key: string): string => (/[\\.,=[]/.test(key) ? key.replace(/[\\.,=[]/g, '\\$&') : key)

/** The start of the paths in each map. A subchart's globals are set at the top. */
export function collectPathPrefixes(values: Dict): Map<Dict, string> {
  const prefixes = new Map([[values, '']])
  for (const [dict, prefix] of prefixes) {
    for (const [key, { value }] of dict)
      if (isDict(value)) prefixes.set(value, `${key === 'global' && dict.type ? '' : prefix}${escapeSetKey(key)}.`)
  }
  return prefixes
}
