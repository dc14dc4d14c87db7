import type { Change } from '../change.ts'
import { findChangeTarget } from '../change-target.ts'
import type { YamlDocument } from '../document.ts'
import { parseDocument } from '../parse/parse-document.ts'
import type { Path } from '../path.ts'
import type { Collection } from '../tree.ts'
import { walkNodes } from './anchors.ts'
import { afterBreak, lineEnd } from './lines.ts'
import { findChildLines } from './unit.ts'

/** The lines of one item as a separate document, which is fast to parse again after each change of a plan. */
export interface DocumentPart extends YamlDocument {
  around?: PartContext
}

/** The surroundings of a part, because new text has to match their style. */
interface PartContext {
  text: string
  above: readonly Collection[]
}

interface SeparatePart {
  part: DocumentPart
  /** The position of the part in its document. */
  offset: number
  /** The changes relative to the part. */
  changes: Change[]
}

/**
 * Extracts the list item that contains all changes as a small document, which is faster to reparse. Returns undefined
 * if there is no such item, or if it cannot be parsed separately.
 */
export function cutOutChangedItem(document: YamlDocument, changes: readonly Change[]): SeparatePart | undefined {
  const path = commonItem(changes)
  const changeTarget = path && findChangeTarget(document.root, path)
  if (!path || changeTarget?.parent.type !== 'sequence' || changeTarget.parent.flow || document.template)
    return undefined
  if ([...walkNodes(changeTarget.value)].some(node => node.anchor || node.type === 'alias')) return undefined
  const itemLines = findChildLines(document, changeTarget.parent, changeTarget.index)
  if (itemLines.inline) return undefined
  const text = document.text.slice(itemLines.start, afterBreak(document.text, itemLines.end))
  // A single line without a break would not show the line ending of the text.
  if (lineEnd(text, 0) === text.length) return undefined
  const part = parseDocument(text, { format: document.format })
  if (part.problems.length > 0 || part.root?.type !== 'sequence' || part.root.items.length !== 1) return undefined
  const toPathInPart = (fullPath: Path): Path => [0, ...fullPath.slice(path.length)]
  return {
    part: { ...part, around: { text: document.text, above: changeTarget.above } },
    offset: itemLines.start,
    changes: changes.map(change =>
      change.op === 'moveEntry' || change.op === 'join'
        ? { ...change, path: toPathInPart(change.path), to: toPathInPart(change.to) }
        : { ...change, path: toPathInPart(change.path) },
    ),
  }
}

/** Returns the path of the innermost list item that contains all collections affected by the changes. */
function commonItem(changes: readonly Change[]): Path | undefined {
  const [firstPath, ...otherPaths] = changes.flatMap(collectionsOf)
  if (!firstPath) return undefined
  let prefixLength = firstPath.length
  for (const path of otherPaths) {
    let matchingSteps = 0
    while (matchingSteps < Math.min(prefixLength, path.length) && path[matchingSteps] === firstPath[matchingSteps])
      matchingSteps++
    prefixLength = matchingSteps
  }
  const lastIndexStep = firstPath.slice(0, prefixLength).findLastIndex(step => typeof step === 'number')
  return lastIndexStep < 0 ? undefined : firstPath.slice(0, lastIndexStep + 1)
}

function collectionsOf(change: Change): Path[] {
  if (change.op === 'insert' || change.op === 'append') return [change.path]
  const holder = change.path.slice(0, -1)
  // Moving an entry to a new item changes the list that contains its item.
  if (change.op === 'split') return [holder.slice(0, -1)]
  return change.op === 'moveEntry' || change.op === 'join' ? [holder, change.to] : [holder]
}
