import { nodeAt } from '../yaml/locate.ts'
import type { Place } from '../yaml/path.ts'
import { hasScriptPlaceholder } from '../yaml/template/script-placeholder.ts'
import type { KubernetesObject } from './object.ts'

/** Whether a script replaces the key or value. The brackets of another language inside a string, such as JSON, do not count. */
export function isAtScriptPlaceholder(object: KubernetesObject, at: Place): boolean {
  if (at.inside || at.span) return false
  if (at.part === 'key') return hasScriptPlaceholder(String(at.path.at(-1)))
  const value = nodeAt(object.root, at.path.slice(object.path.length))
  // YAML reads {name} as a mapping with one key and no value.
  const isWord = value?.type === 'mapping' && /^\{[\w.-]+\}$/.test(object.document.text.slice(value.start, value.end))
  return isWord || (value?.type === 'scalar' && hasScriptPlaceholder(value.text))
}
