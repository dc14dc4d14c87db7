/**
 * Finds envsubst variables without braces ("$NAME"). Embedded scripts and configuration files also contain "$NAME",
 * where it is not meant for envsubst. As a heuristic, variables are therefore recognized only in single-word values
 * ("$APP", "web-$STAGE", "$NETWORK/24"), and never in free-text fields.
 */
import { childrenOf, isCollection, type Node, type Span } from '../tree.ts'

const VARIABLE = /\$[A-Z][A-Z0-9_]*\b/g

/** The rest of a value of one word, after its variables are removed. A block scalar does not match because of its header. */
const WORD = /^["']?(?:[\w.:/*-]|\$\{\w+\})*["']?$/

/** The values of these fields are for a program in a container, or for people. */
const FREE_TEXT_KEYS = new Set(['command', 'args', 'env', 'data', 'stringData', 'annotations', 'description'])

/** A variable in what looks like the first word of a value. */
const CANDIDATE = /\$[A-Z](?<=(?:[:,-] |[[,]|":)[ "']{0,40}[\w.:/*${}-]{0,200})/

/** Whether it is worth parsing a text to find its variables. */
export const mayHaveBareVariables = (text: string): boolean => CANDIDATE.test(text)

/** Finds the variables without braces in the values of a valid document. */
export function findBareVariables(text: string, root: Node | undefined): Span[] {
  return listValues(root).flatMap(({ start, end }) => {
    const written = text.slice(start, end)
    if (!written.includes('$') || !WORD.test(written.replace(VARIABLE, ''))) return []
    return Array.from(written.matchAll(VARIABLE), ({ index, 0: variable }) => ({
      start: start + index,
      end: start + index + variable.length,
    }))
  })
}

/** Lists the scalars that are not keys, and are not in a field for free text. */
function listValues(root: Node | undefined): Span[] {
  const values: Span[] = []
  const waiting = root ? [root] : []
  for (let node = waiting.pop(); node; node = waiting.pop()) {
    if (node.type === 'scalar') values.push(node)
    if (!isCollection(node)) continue
    for (const child of childrenOf(node)) if (!('key' in child && isFreeTextKey(child.key))) waiting.push(child.value)
  }
  return values
}

const isFreeTextKey = (key: Node): boolean => key.type === 'scalar' && FREE_TEXT_KEYS.has(key.text)
