/** The paths of values, as --set writes them. */

import { type Dict, isDict } from './value.ts'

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

/** The keys and list indexes in a path of --set: "a.b[0].c" gives "a", "b", 0 and "c". */
export const splitSetPath = (path: string): (string | number)[] =>
  Array.from(path.matchAll(/\[(\d+)\]|(?:\\.|[^.[\\])+/g), ([key, index]) =>
    index === undefined ? key.replace(/\\(.)/g, '$1') : Number(index),
  )
