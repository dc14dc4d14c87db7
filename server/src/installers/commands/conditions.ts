/** Evaluates the tests of a shell. */

import type { TestExpression } from 'unbash'
import { type Condition, negate, type Scope } from './scope.ts'
import { isKnown, MARKER } from './symbols.ts'
import { expandText, type WordContext } from './words.ts'

export interface TestContext extends WordContext {
  /** False says nothing, because the file may be generated. */
  exists(path: string): boolean
}

/** Compares a text with a pattern of `case` or `[[`. */
export function matchPattern(text: string, pattern: string, scope: Scope): Condition {
  if (pattern === '*') return true
  if (!/[*?[]/.test(pattern)) return scope.equals(text, pattern)
  const [, prefix, suffix] = /^([^*?[]*)\*([^*?[]*)$/.exec(pattern) ?? []
  if (prefix === undefined || suffix === undefined || !isKnown(text + pattern))
    return scope.unknown('like', [text, pattern])
  return text.startsWith(prefix) && text.slice(prefix.length).endsWith(suffix)
}

/** Evaluates the arguments of `test`. */
export function testWords(words: readonly string[], context: TestContext): Condition {
  const { scope } = context
  const [first = '', second = '', third = ''] = words
  const isEmpty = (text: string): Condition => text.replace(MARKER, '') === '' && scope.equals(text, '')
  if (first === '!' && words.length <= 4) return negate(testWords(words.slice(1), context))
  if (words.length === 1) return negate(isEmpty(first))
  if (words.length === 2 && first === '-z') return isEmpty(second)
  if (words.length === 2 && first === '-n') return negate(isEmpty(second))
  if (words.length === 2 && /^-[efrd]$/.test(first) && context.exists(second)) return true
  if (words.length === 3 && /^(?:==?|-eq)$/.test(second)) return scope.equals(first, third)
  if (words.length === 3 && /^(?:!=|-ne)$/.test(second)) return negate(scope.equals(first, third))
  return scope.unknown('test', words)
}

/** Combines conditions with "or", or else with "and". */
export function combine(conditions: readonly Condition[], isOr: boolean, scope: Scope): Condition {
  if (conditions.includes(isOr)) return isOr
  const forks = conditions.filter(condition => typeof condition !== 'boolean')
  if (forks.length <= 1) return forks[0] ?? !isOr
  const keys = forks.map(fork => `${fork.key} ${fork.options[0]?.suffix}`)
  return forks.find(fork => fork.isEager) ?? scope.unknown(keys.join(isOr ? ' || ' : ' && '))
}

/** Evaluates `[[ … ]]`. */
export function testExpression(test: TestExpression, context: TestContext): Condition {
  const { scope } = context
  switch (test.type) {
    case 'TestUnary':
      return testWords([test.operator, expandText(test.operand, context)], context)
    case 'TestBinary': {
      const [left, right] = [expandText(test.left, context), expandText(test.right, context)]
      if (!/^[=!]?=$/.test(test.operator)) return testWords([left, test.operator, right], context)
      const matches = matchPattern(left, right, scope)
      return test.operator === '!=' ? negate(matches) : matches
    }
    case 'TestLogical':
      return combine(
        test.operands.map(operand => testExpression(operand, context)),
        test.operator === '||',
        scope,
      )
    case 'TestNot':
      return test.negations.reduce<Condition>(negate, testExpression(test.operand, context))
    case 'TestGroup':
      return testExpression(test.expression, context)
  }
}
