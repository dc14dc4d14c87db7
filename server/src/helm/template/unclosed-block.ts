/** Finds the block that lacks its {{ end }}. Go only fails at the end of the file. */

import { type Part, scanTemplate } from './scan.ts'

const OPENERS: readonly (string | undefined)[] = ['if', 'with', 'range', 'define', 'block']

/**
 * Returns the action that opens that block, or a block around it. An inner block takes the {{ end }} of the block around
 * it, which only shows if that {{ end }} is indented less. That is a guess, because authors also write it that way.
 */
export function findUnclosedBlock(text: string): { opener: Part; isGuess: boolean } | undefined {
  const open: Part[] = []
  const misaligned: Part[] = []
  for (const part of scanTemplate(text, { start: 0, end: 0 })) {
    const word = part.tokens?.[0]?.text
    if (OPENERS.includes(word)) open.push(part)
    const opener = word === 'end' ? open.pop() : undefined
    if (opener && measureIndent(text, opener) > measureIndent(text, part)) misaligned.push(opener)
  }
  const unclosed = open.at(-1)
  const inner = unclosed && misaligned.find(({ start }) => start > unclosed.start)
  return unclosed && { opener: inner ?? unclosed, isGuess: inner !== undefined }
}

/** NaN if the action does not start its line. */
function measureIndent(text: string, { start }: Part): number {
  let at = start
  while (text[at - 1] === ' ') at--
  return at === 0 || text[at - 1] === '\n' ? start - at : Number.NaN
}
