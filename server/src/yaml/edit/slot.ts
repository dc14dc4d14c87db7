import { isEntry } from '../change-target.ts'
import type { Child, Node } from '../tree.ts'
import { skipBlanks, skipSpaceAndComments } from './lines.ts'

/** The offset after a key's colon; undefined if there is none. */
export function offsetAfterColon(text: string, key: Node): number | undefined {
  const at = skipSpaceAndComments(text, key.end)
  return text[at] === ':' ? at + 1 : undefined
}

/** The place for the value of a block child: after the colon or dash, and after an anchor or tag on that line. */
export function offsetAfterHead(text: string, holder: Child): number | undefined {
  const head = isEntry(holder) ? offsetAfterColon(text, holder.key) : holder.start + 1
  return head === undefined ? undefined : afterProperties(text, head)
}

/** The offset after the anchors and tags that follow on the line. */
function afterProperties(text: string, offset: number): number {
  let at = offset
  for (;;) {
    const property = skipBlanks(text, at)
    if (text[property] !== '&' && text[property] !== '!') return at
    at = property
    while (at < text.length && !/\s/.test(text.charAt(at))) at++
  }
}

/** The text has no value for the child. */
export const hasNoText = (node: Node): boolean =>
  node.type === 'scalar' && node.style === 'plain' && node.start === node.end

/** The start of the anchor and tag of a child's value, or of the value itself. */
export function valueStart(text: string, child: Child): number {
  const from = offsetAfterIndicator(text, child)
  return Math.min(child.value.start, skipSpaceAndComments(text, from ?? child.value.start))
}

/** Returns the offset after an entry's colon or an item's dash. */
function offsetAfterIndicator(text: string, child: Child): number | undefined {
  if (isEntry(child)) return offsetAfterColon(text, child.key)
  return text[child.start] === '-' ? child.start + 1 : child.start
}
