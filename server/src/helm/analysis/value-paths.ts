/** Helpers for the paths of chart values in the notation of Helm's --set, such as "rbac.create". */

import { type Dict, isDict } from '../model/value.ts'

export const escapeSetKey = (key: string): string => (/[\\.,=[]/.test(key) ? key.replace(/[\\.,=[]/g, '\\$&') : key)

/**
 * Maps each nested map to its --set path prefix, such as "rbac.". A subchart's globals get the top-level prefix
 * "global.".
 */
export function collectPathPrefixes(values: Dict): Map<Dict, string> {
  const prefixes = new Map([[values, '']])
  for (const [dict, prefix] of prefixes) {
    for (const [key, { value }] of dict)
      if (isDict(value)) prefixes.set(value, `${key === 'global' && dict.type ? '' : prefix}${escapeSetKey(key)}.`)
  }
  return prefixes
}
