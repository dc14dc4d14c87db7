import { REPLACEMENT } from '../base/printable.ts'
import { COLOUR_CODES } from './color.ts'

/** Control characters and those that end or reorder a line, and color codes as one match. */
const UNPRINTABLE = /(?![\n\t])([\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}])((?:\[\d\d?m)?)/gu

/**
 * A command's output without the characters that control a terminal, except line breaks, tabs and, if `colored`, the
 * program's own colors. Formats with escape sequences keep such characters as escapes. A patch keeps CRLF, or it would not apply.
 */
export function printableOutput(output: string, format: string, colored: boolean): string {
  const escaped = ESCAPES[format] ?? (() => REPLACEMENT)
  return output.replace(UNPRINTABLE, (found: string, char: string, rest: string, at: number) =>
    (colored && COLOUR_CODES.has(found)) || (format === 'patch' && output.startsWith('\r\n', at))
      ? found
      : escaped(char.charCodeAt(0)) + rest,
  )
}

const inJson = (code: number): string => `\\u${code.toString(16).padStart(4, '0')}`

/** XML does not allow the first 32 characters, not even as references. */
const inXml = (code: number): string => (code < 0x20 ? REPLACEMENT : `&#${code};`)

const ESCAPES: Record<string, (code: number) => string> = { json: inJson, sarif: inJson, junit: inXml, svg: inXml }
