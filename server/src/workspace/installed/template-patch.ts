import { keyName } from '../../yaml/key.ts'
import { parseDocument } from '../../yaml/parse/parse-document.ts'
import type { Node } from '../../yaml/tree.ts'

/** The fields that describe an Application, or say when to sync it. "syncOptions" is not among them, because it can create a Namespace. */
const HARMLESS_FIELDS = new Set([
  ...['labels', 'annotations', 'finalizers'].map(key => `.metadata.${key}`),
  ...['info', 'ignoreDifferences', 'revisionHistoryLimit', 'syncPolicy.automated', 'syncPolicy.retry'].map(
    key => `.spec.${key}`,
  ),
])

/**
 * Whether the templatePatch of an ApplicationSet leaves the objects of its Applications as they are. The text decides, with all of
 * its branches, so that a change of the parameters never switches between an expanded and an unread set.
 */
export function isHarmlessPatch(patch: string): boolean {
  if (patch.trim() === '') return true
  const { root, problems, guessedFrom, unread } = parseDocument(patch, { templates: true })
  return problems.length === 0 && guessedFrom === undefined && !unread && isHarmless(root, '')
}

function isHarmless(node: Node | undefined, path: string): boolean {
  if (HARMLESS_FIELDS.has(path)) return true
  if (node?.type !== 'mapping' || node.hasOutput) return false
  return node.entries.every(({ key, value }) => isHarmless(value, `${path}.${keyName(key)}`))
}
