/** Lists the keys that values set, as "networkPolicy.enabled". `PLACEHOLDER` stands for keys that cannot be listed. */

import { INPUT_LIMITS } from '../../base/limits.ts'
import { parseSetArgument } from '../../helm/model/set-argument.ts'
import { deref, fieldsOf } from '../../yaml/fields.ts'
import { hasPlaceholder, PLACEHOLDER } from '../../yaml/placeholder.ts'
import type { MappingNode, Node } from '../../yaml/tree.ts'

export function listKeysOfValues(values: Node | undefined): string[] {
  const root = deref(values)
  if (root === undefined || (root.type === 'scalar' && root.value === null)) return []
  if (root.type !== 'mapping' || root.open) return [PLACEHOLDER]
  const keys: string[] = []
  const queue = [{ prefix: '', mapping: root }]
  for (const { prefix, mapping } of queue) {
    if (keys.length + queue.length > INPUT_LIMITS.installers.keys) return [PLACEHOLDER]
    for (const { key, value } of fieldsOf(mapping).all) {
      const child = deref(value)
      if (child?.type === 'mapping' && hasPlainKeys(child)) queue.push({ prefix: `${prefix}${key}.`, mapping: child })
      else keys.push(prefix + key)
    }
  }
  return keys
}

/** Otherwise the mapping's own key is listed, which covers all keys below it. */
function hasPlainKeys(mapping: MappingNode): boolean {
  const fields = fieldsOf(mapping).all
  return !mapping.open && fields.length > 0 && fields.every(({ key }) => !key.includes('.') && !hasPlaceholder(key))
}

/** Cuts a key of --set before its first list index or escaped dot: "rules" for "rules[0].verbs". */
export const toPlainKey = (key: string): string => key.split('[')[0]?.replace(/(?:^|\.)[^.]*\\.*/s, '') || PLACEHOLDER

/** Lists the keys of an argument such as "a.b=1,c=2". */
export const listKeysOfAssignments = (text: string): string[] =>
  parseSetArgument(text, true)?.map(({ key }) => toPlainKey(key)) ?? [PLACEHOLDER]
