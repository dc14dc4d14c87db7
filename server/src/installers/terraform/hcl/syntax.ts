/** The syntax tree of HCL, the language of Terraform. */

import type { Span } from '../../../yaml/tree.ts'

export interface Body {
  attributes: ReadonlyMap<string, Attribute>
  blocks: readonly Block[]
}

interface Attribute extends Span {
  value: Expression
}

export interface Block extends Body, Span {
  type: string
  labels: readonly string[]
}

export type Expression =
  | { type: 'literal'; value: string | number | boolean | null }
  | { type: 'template'; parts: readonly Expression[] }
  | { type: 'tuple'; items: readonly Expression[] }
  | ({ type: 'object'; entries: readonly (readonly [key: Expression, value: Expression])[] } & Span)
  | { type: 'variable'; name: string }
  /** Both a.b and a["b"]. */
  | { type: 'index'; collection: Expression; key: Expression }
  /** a[*].b, where `result` reads each item as the variable SPLAT_ITEM. */
  | { type: 'splat'; collection: Expression; result: Expression }
  /** An operator is a call too, and its name is its sign. With `isSpread`, the last argument is a list of further ones. */
  | { type: 'call'; name: string; args: readonly Expression[]; isSpread?: boolean }
  | Conditional
  | Loop

export interface Conditional {
  type: 'conditional'
  condition: Expression
  ifTrue: Expression
  ifFalse: Expression
}

/** [for key, item in collection : result if condition], or with `resultKey` the same for an object. */
export interface Loop {
  type: 'for'
  keyName: string | undefined
  itemName: string
  collection: Expression
  result: Expression
  resultKey?: Expression | undefined
  condition?: Expression | undefined
  /** "..." collects the results with the same key in a list. */
  isGrouped?: boolean
  /** True for %{ for } in a template. */
  isDirective?: boolean
}

export const SPLAT_ITEM = '*'

/** Terraform normalizes each string to NFC. */
export const toLiteral = (value: string | number | boolean | null): Expression => ({
  type: 'literal',
  value: typeof value === 'string' ? value.normalize() : value,
})

/** Without the offsets, which any edit above the syntax changes, and without the order of attributes. */
export const serializeSyntax = (syntax: unknown): string =>
  JSON.stringify(syntax, (key, value: unknown) => {
    if (key === 'start' || key === 'end') return undefined
    return value instanceof Map ? [...value].sort(([a], [b]) => (a < b ? -1 : 1)) : value
  })
