/**
 * Prints whole objects with the npm package `yaml`. That package follows YAML 1.2 and leaves strings such as "no" and
 * "0b1" unquoted, but Kubernetes' parser go-yaml would read them as a boolean and a number. This file therefore decides
 * which strings to quote.
 */
import { Document, isPair, isScalar, type Scalar, type ToStringOptions, visit } from 'yaml'
import type { Json } from '../change.ts'
import { canBePlain, type Quote } from './quote.ts'
import type { DocumentStyle } from './style.ts'

/** The lines of a new object, with the indentation, quotes and brackets of the document that it is added to. */
export function printObject(object: { [key: string]: Json }, style: DocumentStyle, isFlow = false): string[] {
  const document = createPrintableDocument(object)
  visit(document, {
    Seq(_, list, ancestors) {
      list.flow = list.items.every(isScalar) && style.usesFlowList(nearestKey(ancestors))
    },
    Scalar(positionInParent, scalar, ancestors) {
      quote(
        scalar,
        positionInParent === 'key'
          ? style.keys()
          : style.quoteOf(nearestKey(ancestors), typeof positionInParent === 'number'),
      )
    },
  })
  const text = printDocument(document, {
    indent: Math.max(style.step(), 2),
    indentSeq: style.dash() >= style.step(),
    collectionStyle: isFlow ? 'flow' : 'any',
  })
  return text.split('\n').slice(0, -1)
}

/** A document for `printDocument`, to which comments can be added. */
export function createPrintableDocument(object: object): Document {
  const document = new Document(object, { aliasDuplicateObjects: false })
  visit(document, { Scalar: (_, scalar) => quote(scalar, 'plain') })
  return document
}

export const printDocument = (document: Document, options: ToStringOptions): string =>
  document
    .toString({ lineWidth: 0, flowCollectionPadding: false, doubleQuotedAsJSON: true, ...options })
    .replace(UNPRINTABLE, char => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Characters that YAML only allows as escapes, and those that reorder a line. The package does not escape them. */
const UNPRINTABLE = /(?!\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029\ufeff\ufffe\uffff]/gu

/** Also quotes strings that go-yaml or another parser would read as something else. */
function quote(scalar: Scalar, wanted: Quote): void {
  const { value } = scalar
  if (typeof value !== 'string') return
  // The package can write a wrong indentation number for a block that starts with a space.
  if (value.search(UNPRINTABLE) >= 0 || /^\s/.test(value)) scalar.type = 'QUOTE_DOUBLE'
  else if (value.includes('\n')) scalar.type = 'BLOCK_LITERAL'
  else if (wanted === 'plain' && canBePlain(value, true)) scalar.type = 'PLAIN'
  else scalar.type = wanted === 'single' || value.includes('"') ? 'QUOTE_SINGLE' : 'QUOTE_DOUBLE'
}

function nearestKey(above: readonly unknown[]): string {
  const key = above.findLast(isPair)?.key
  return isScalar(key) ? String(key.value) : ''
}
