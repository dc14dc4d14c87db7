import { memoize } from '../../base/memoize.ts'
import type { Branch } from './branches.ts'

/** A fact that holds in a branch: `expression` is truthy, or equals `constant`. It is negated if `isTrue` is false. */
interface Literal {
  expression: string
  constant: string | undefined
  isTrue: boolean
}

/**
 * Returns a function that tells whether two branches are never rendered together: "if" and its "else", also in another
 * place with the same condition, a condition and its negation, and comparisons of one expression with two constants.
 */
export function createExclusionTest(): (a: Branch, b: Branch) => boolean {
  const read = memoize((branch: Branch) => Map.groupBy(branch.flatMap(readCondition), ({ expression }) => expression))
  return (a, b) =>
    [...read(a)].some(([expression, literals]) =>
      read(b)
        .get(expression)
        ?.some(otherLiteral => literals.some(literal => contradict(literal, otherLiteral))),
    )
}

const contradict = (a: Literal, b: Literal): boolean =>
  a.constant === b.constant
    ? a.isTrue !== b.isTrue
    : a.isTrue && b.isTrue && a.constant !== undefined && b.constant !== undefined

/** In an "else", the conditions before it are false. */
const readCondition = (condition: string): Literal[] =>
  condition.split('\n').flatMap((part, i, parts) => {
    const expression = part.replace(/^(?:else ?|el(?=if))?(?:if|with|range)?\b ?/, '').replaceAll('$.', '.')
    return expression === '' ? [] : readLiterals(expression, i === parts.length - 1)
  })

/** Go templates write the operator first, and Jinja between the operands. */
const NEGATIONS = [/^(?:not|empty) (?:\( ?([^()]+?) ?\)|(\S+))$/, /^(\S+ is) (?:not |un)(\w+)$/]
const COMPARISON = /^(?:(eq|ne) (\S+)|(\S+) ([=!]=)) ["']([^"']*)["']$/
const OPERANDS = /\( ?([^()]+?) ?\)|[^ ()]+/g

function readLiterals(expression: string, isTrue: boolean): Literal[] {
  // All operands of "and" are true, and all of a false "or" are false. Nested parentheses are not taken apart.
  const operator = isTrue ? 'and' : 'or'
  if (expression.startsWith(`${operator} `) && !/\([^)]*\(/.test(expression)) {
    const operands = [...expression.matchAll(OPERANDS)].slice(1).map(([whole, inner = whole]) => inner)
    return [...new Set([expression, ...operands])].map(operand => readLiteral(operand, isTrue))
  }
  const operands = expression.includes(isTrue ? ' or ' : ' and ') ? [] : expression.split(` ${operator} `)
  return [...new Set([expression, ...operands])].map(operand => readLiteral(operand, isTrue))
}

function readLiteral(expression: string, isTrue: boolean): Literal {
  const [negation] = NEGATIONS.flatMap(form => form.exec(expression)?.slice(1).filter(Boolean).join(' ') ?? [])
  const [, prefix, first, operand = first, operator = prefix, constant] = COMPARISON.exec(negation ?? expression) ?? []
  const isInverted = (negation !== undefined) !== (operator === 'ne' || operator === '!=')
  return { expression: operand ?? negation ?? expression, constant, isTrue: isTrue !== isInverted }
}
