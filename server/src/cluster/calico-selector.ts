/** Evaluates Calico's selectors (libcalico-go/lib/selector), to tell which pods its policies may select. */

import { hasPlaceholder } from '../yaml/placeholder.ts'

/** Returns a label's value, null if the label is absent, and undefined if that is unknown. */
export type LookUpLabel = (key: string) => string | null | undefined

/** Undefined means unknown. */
type Match = boolean | undefined

const TOKEN = /"[^"]*"|'[^']*'|&&|\|\||[=!]=|[\w./-]+|\S/g

const COMPARISONS: Readonly<Record<string, (value: string, wanted: string) => boolean>> = {
  '==': (value, wanted) => value === wanted,
  in: (value, wanted) => value === wanted,
  contains: (value, wanted) => value.includes(wanted),
  starts: (value, wanted) => value.startsWith(wanted),
  ends: (value, wanted) => value.endsWith(wanted),
}

/** Bounds the recursion for nested parentheses. */
const LONGEST_SELECTOR = 2000

/** The tokens that are left, in reverse. */
interface Cursor {
  tokens: string[]
  lookUp: LookUpLabel
  isInvalid: boolean
}

/** A selector that cannot be parsed may select anything. An empty one selects everything. */
export function mayCalicoSelect(selector: string, lookUp: LookUpLabel): boolean {
  if (selector.length > LONGEST_SELECTOR || hasPlaceholder(selector)) return true
  const cursor = { tokens: (selector.match(TOKEN) ?? []).reverse(), lookUp, isInvalid: false }
  return readAlternatives(cursor) !== false || cursor.isInvalid || cursor.tokens.length > 0
}

function accept({ tokens }: Cursor, token: string): boolean {
  return tokens.at(-1) === token && tokens.pop() !== undefined
}

function expect(cursor: Cursor, ...tokens: string[]): void {
  cursor.isInvalid ||= !tokens.every(token => accept(cursor, token))
}

/** `decisive` is the operand that settles the result: true for "||", and false for "&&". */
function readOperands(cursor: Cursor, operator: string, decisive: boolean, read: (cursor: Cursor) => Match): Match {
  const operands = [read(cursor)]
  while (accept(cursor, operator)) operands.push(read(cursor))
  if (operands.includes(decisive)) return decisive
  return operands.includes(undefined) ? undefined : !decisive
}

const readAlternatives = (cursor: Cursor): Match =>
  readOperands(cursor, '||', true, () => readOperands(cursor, '&&', false, readTerm))

const negate = (match: Match): Match => (match === undefined ? undefined : !match)

function readTerm(cursor: Cursor): Match {
  if (accept(cursor, '!')) return negate(readTerm(cursor))
  if (accept(cursor, '(')) {
    const match = readAlternatives(cursor)
    expect(cursor, ')')
    return match
  }
  const word = cursor.tokens.pop() ?? ''
  if (!accept(cursor, '(')) return readComparison(cursor, cursor.lookUp(word))
  const value = word === 'has' ? cursor.lookUp(cursor.tokens.pop() ?? '') : undefined
  expect(cursor, ')')
  if (word === 'all') return true
  return value === undefined ? undefined : value !== null
}

function readComparison(cursor: Cursor, value: ReturnType<LookUpLabel>): Match {
  const isNegated = accept(cursor, 'not') || cursor.tokens.at(-1) === '!='
  const operator = (cursor.tokens.pop() ?? '').replace('!=', '==')
  const compare = Object.hasOwn(COMPARISONS, operator) ? COMPARISONS[operator] : undefined
  if (operator === 'starts' || operator === 'ends') expect(cursor, 'with')
  const wanted = operator === 'in' ? readSet(cursor) : [readString(cursor)]
  cursor.isInvalid ||= !compare
  if (value === undefined) return undefined
  return isNegated !== (value !== null && wanted.some(text => compare?.(value, text)))
}

function readSet(cursor: Cursor): string[] {
  expect(cursor, '{')
  if (accept(cursor, '}')) return []
  const texts = [readString(cursor)]
  while (accept(cursor, ',')) texts.push(readString(cursor))
  expect(cursor, '}')
  return texts
}

function readString(cursor: Cursor): string {
  const token = cursor.tokens.pop() ?? ''
  cursor.isInvalid ||= !/^(["']).*\1$/s.test(token)
  return token.slice(1, -1)
}
