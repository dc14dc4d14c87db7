import type { Change, Json } from '../yaml/change.ts'
import { editsForChanges } from '../yaml/edit/edit.ts'
import { deref } from '../yaml/fields.ts'
import { nodeAt } from '../yaml/locate.ts'
import { parseDocument } from '../yaml/parse/parse-document.ts'
import { applySpanEdits } from '../yaml/span-edit.ts'
import type { Node } from '../yaml/tree.ts'
import type { Target } from './targets.ts'

/** Returns the configuration text with the target `name` added or replaced; undefined if the text cannot be edited. */
export function addTargetToConfig(given: string, name: string, target: Target): string | undefined {
  const text = parseDocument(given).root ? given : `${given.replace(/[^\n]$/, '$&\n')}targets:\n`
  const document = parseDocument(text)
  const value: Json = JSON.parse(JSON.stringify(target))
  const targetsNode = deref(nodeAt(document.root, ['targets']))
  const change = planTargetChange(targetsNode, name, value)
  const edits = document.problems.length > 0 ? [] : editsForChanges(document, [change])
  return edits.length > 0 ? applySpanEdits(text, edits) : undefined
}

function planTargetChange(targetsNode: Node | undefined, name: string, value: Json): Change {
  if (!targetsNode) return { op: 'insert', path: [], key: 'targets', value: { [name]: value } }
  if (targetsNode.type !== 'mapping') return { op: 'set', path: ['targets'], value: { [name]: value } }
  if (nodeAt(targetsNode, [name])) return { op: 'set', path: ['targets', name], value }
  return { op: 'insert', path: ['targets'], key: name, value }
}
