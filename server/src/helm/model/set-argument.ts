/** Reads the arguments of --set, like Helm's strvals/parser.go. */

import type { Path } from '../../yaml/path.ts'
import { createList, int64, type Value } from './value.ts'

interface Assignment {
  /** The key as it is written: "a.b[0]". */
  key: string
  path: Path
  value: Value
}

function parseScalar(text: string): Value {
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false') return word === 'true'
  if (word === 'null') return null
  const isInteger = /^(?:0|[1-9]\d{0,18}|[-+]\d{1,19})$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
  return isInteger ? int64(BigInt(text)) : text
}

/** Parses an argument such as "a.b[0]=1,c={x,y}". Returns undefined if Helm rejects it. */
export function parseSetArgument(text: string, isString: boolean): Assignment[] | undefined {
  let at = 0
  let lastDelimiter: string | undefined
  const readUntil = (delimiters: string): string => {
    let part = ''
    for (
      lastDelimiter = text[at++];
      lastDelimiter !== undefined && !delimiters.includes(lastDelimiter);
      lastDelimiter = text[at++]
    )
      part += lastDelimiter === '\\' ? (text[at++] ?? '') : lastDelimiter
    return part
  }
  const readScalar = (delimiters: string): Value =>
    isString ? readUntil(delimiters) : parseScalar(readUntil(delimiters))
  function readPath(): Path | undefined {
    const path: (string | number)[] = []
    do {
      path.push(readUntil('=[,.'))
      while (lastDelimiter === '[') {
        path.push(Number(/^\d+$/.exec(readUntil(']'))?.[0]))
        readUntil('=[.')
      }
    } while (lastDelimiter === '.')
    return lastDelimiter === '=' && !path.some(step => step === '' || Number.isNaN(step)) ? path : undefined
  }
  function readList(): Value | undefined {
    const items: Value[] = []
    for (at++; lastDelimiter !== '}'; items.push(readScalar(',}'))) if (lastDelimiter === undefined) return undefined
    if (text[at] === ',') at++
    return createList(items)
  }
  const assignments: Assignment[] = []
  while (at < text.length) {
    const start = at
    const path = readPath()
    const key = text.slice(start, at - 1)
    const value = path && (text[at] === '{' ? readList() : readScalar(','))
    if (!path || value === undefined) return undefined
    assignments.push({ key, path, value })
  }
  return assignments
}

/**
 * Shows a --set argument with only its keys and booleans, because any other value can be a secret: "db.password=…".
 * A comma after such a value can be a part of it, so a later key is only shown if `isKnownKey` confirms it.
 */
export function maskSetArgument(text: string, isKnownKey: (key: string) => boolean = () => false): string {
  const assignments = parseSetArgument(text, false) ?? []
  const firstText = assignments.findIndex(({ value }) => typeof value !== 'boolean')
  const parts = assignments.map(({ key, value }, index) => {
    const isKeyShown = firstText < 0 || index <= firstText || isKnownKey(key)
    return isKeyShown ? `${key}=${typeof value === 'boolean' ? value : '…'}` : '…'
  })
  return parts.filter((part, index) => part !== '…' || parts[index - 1] !== '…').join(',') || '…'
}
