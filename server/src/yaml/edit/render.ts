import type { Json } from '../change.ts'
import { indentAll } from './lines.ts'
import { printObject } from './print.ts'
import { formatScalar } from './quote.ts'
import type { DocumentStyle } from './style.ts'

/** Lines of new text, indented relative to the column of the first one. */
export type TextLines = readonly string[]

/**
 * A value in a block collection: `head` follows its colon or dash, and `body` is below, indented relative to the key or
 * dash.
 */
export interface BlockLayout {
  head: string
  body: TextLines
}

const isList = (value: Json): value is Json[] => Array.isArray(value)
const isMap = (value: Json): value is { [key: string]: Json } =>
  typeof value === 'object' && value !== null && !isList(value)
export const isJsonCollection = (value: Json): value is Json[] | { [key: string]: Json } =>
  isList(value) || isMap(value)

/** A new item of a List is printed like a new document. */
const isWholeObject = (value: Json): value is { [key: string]: Json } =>
  isMap(value) && 'apiVersion' in value && 'metadata' in value

/** `key` is the value's own key, or that of the sequence that contains it. */
export function chooseBlockLayout(value: Json, key: string, isItem: boolean, style: DocumentStyle): BlockLayout {
  if (!isJsonCollection(value)) return scalarLayout(value, key, isItem, style)
  if (fitsInBrackets(value, key, style)) return { head: inBrackets(value, key, isItem, style), body: [] }
  const lines = isWholeObject(value) ? printObject(value, style) : renderBlock(value, key, style)
  if (isItem) return { head: lines[0] ?? '', body: indentAll(lines.slice(1), style.gap()) }
  return { head: '', body: indentAll(lines, isList(value) ? style.dash() : style.step()) }
}

function scalarLayout(value: Json, key: string, isItem: boolean, style: DocumentStyle): BlockLayout {
  const literal = typeof value === 'string' ? literalOf(value) : undefined
  if (literal) return { head: literal.header, body: indentAll(literal.lines, isItem ? style.gap() : style.step()) }
  return { head: scalarText(value, key, isItem, style, false), body: [] }
}

/** Empty collections, and lists of scalars if the document has them in brackets. */
const fitsInBrackets = (value: object, key: string, style: DocumentStyle): boolean => {
  const children: Json[] = Object.values(value)
  return children.length === 0 || (Array.isArray(value) && style.usesFlowList(key) && !children.some(isJsonCollection))
}

/** The same style, but with collections on one line. */
export const withOneLineStyle = (style: DocumentStyle): DocumentStyle => ({
  ...style,
  multilineMaps: () => false,
  multilineLists: () => false,
})

const inBrackets = (value: Json, key: string, isItem: boolean, style: DocumentStyle): string =>
  renderFlow(value, key, isItem, withOneLineStyle(style)).join('')

/** A collection in block style. */
export function renderBlock(value: Json, key: string, style: DocumentStyle): TextLines {
  if (isList(value)) return value.flatMap(item => renderBlockItem(item, key, style))
  if (isMap(value))
    return Object.entries(value).flatMap(([name, entryValue]) => renderBlockEntry(name, entryValue, style))
  return []
}

/** `key: value` in a block mapping. */
export function renderBlockEntry(key: string, value: Json, style: DocumentStyle): TextLines {
  const { head, body } = chooseBlockLayout(value, key, false, style)
  return [`${formatScalar(key, style.keys(), false)}:${head && ` ${head}`}`, ...body]
}

/** `- value` in the block sequence of `key`. */
export function renderBlockItem(value: Json, key: string, style: DocumentStyle): TextLines {
  const { head, body } = chooseBlockLayout(value, key, true, style)
  return [`-${' '.repeat(style.gap() - 1)}${head}`, ...body]
}

/**
 * Renders a value in flow style, such as [get, list]. `key` selects the quoting style: it is the value's own key, or
 * with `isItem`, the key of the list that contains the value.
 */
export function renderFlow(value: Json, key: string, isItem: boolean, style: DocumentStyle): TextLines {
  if (!isJsonCollection(value)) return [scalarText(value, key, isItem, style, true)]
  const isMultiline = isList(value) ? style.multilineLists() && value.some(isJsonCollection) : style.multilineMaps()
  const childStyle = isMultiline ? style : withOneLineStyle(style)
  return isList(value)
    ? joinInBrackets(
        '[',
        ']',
        value.map(item => renderFlow(item, key, true, childStyle)),
        isMultiline,
        style,
      )
    : joinInBrackets(
        '{',
        '}',
        Object.entries(value).map(([name, entryValue]) => renderFlowEntry(name, entryValue, childStyle)),
        isMultiline,
        style,
      )
}

/** `key: value` in a flow mapping. */
export function renderFlowEntry(key: string, value: Json, style: DocumentStyle): TextLines {
  const [first = '', ...rest] = renderFlow(value, key, false, style)
  return [`${formatScalar(key, style.keys(), true)}:${style.space()}${first}`, ...rest]
}

/** Children between their brackets: on one line, or on separate lines if that is the document's style. */
function joinInBrackets(
  open: string,
  close: string,
  children: TextLines[],
  isMultiline: boolean,
  style: DocumentStyle,
): TextLines {
  if (!isMultiline || children.length === 0) {
    return [`${open}${children.map(lines => lines.join('')).join(`,${style.space()}`)}${close}`]
  }
  const rows = children.flatMap((lines, i) => (i < children.length - 1 ? withComma(lines) : lines))
  return [open, ...indentAll(rows, style.step()), close]
}

const withComma = (lines: TextLines): TextLines => lines.map((line, i) => (i === lines.length - 1 ? `${line},` : line))

function scalarText(value: Json, key: string, isItem: boolean, style: DocumentStyle, inFlow: boolean): string {
  if (typeof value !== 'string') return JSON.stringify(value)
  const wanted = style.quoteOf(key, isItem)
  const text = formatScalar(value, wanted, inFlow)
  // Strings with quotes, such as JSON, are easier to read without backslashes.
  return text.includes('\\"') && !style.json ? formatScalar(value, 'single', inFlow) : text
}

/** A multi-line string as a literal block scalar: the header and the lines without indentation. */
interface Literal {
  header: '|' | '|-'
  lines: readonly string[]
}

/** Characters that a literal cannot contain, or that some parsers treat as a line break. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to find
const UNFIT = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/

/**
 * Converts a string to a literal block scalar. Returns undefined for a single line, for characters that need escaping,
 * and if the header would need an indentation indicator or "+".
 */
function literalOf(text: string): Literal | undefined {
  if (!text.includes('\n') || /^\s/.test(text) || text.endsWith('\n\n') || UNFIT.test(text)) return undefined
  const lines = text.split('\n')
  const isEnded = lines.at(-1) === ''
  if (lines.some(line => line !== '' && line.trim() === '')) return undefined
  return isEnded ? { header: '|', lines: lines.slice(0, -1) } : { header: '|-', lines }
}
