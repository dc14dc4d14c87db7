import { REPLACEMENT } from '../../base/printable.ts'
import { COLOUR_CODES } from './color.ts'

/** Control characters and those that end or reorder a line, and color codes as one match. */
const UNPRINTABLE = /(?![\n\t])([\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}])((?:\[\d\d?m)?)/gu

/**
 * The first colon of `::NAME` at the start of a line, which GitHub's runner reads as a command. Each NAME has a character
 * that is not a hexadecimal digit, so IPv6 addresses such as ::ffff:0:0/96 do not match.
 */
const WORKFLOW_COMMAND = /:(?=:[a-f]*[g-z-])(?<=^\s*:)/gim

/** The bracket of the older form `##[NAME]`, which the runner reads anywhere in a line. */
const INLINE_WORKFLOW_COMMAND = /(?<=##)\[/g

/**
 * Sanitizes output so that it cannot control a terminal or GitHub Actions. Keeps line breaks, tabs and, if `colored`,
 * Whichrule's own color codes. JSON and XML formats escape the characters instead of replacing them. A patch keeps
 * CRLF, or it would not apply.
 */
export function printableOutput(output: string, format: string, colored: boolean): string {
  const escapeCode = ESCAPES[format] ?? (() => REPLACEMENT)
  const escapeCharacter = (char: string): string => escapeCode(char.charCodeAt(0))
  const text = output
    .replace(UNPRINTABLE, (match: string, char: string, rest: string, at: number) =>
      (colored && COLOUR_CODES.has(match)) || (format === 'patch' && output.startsWith('\r\n', at))
        ? match
        : escapeCharacter(char) + rest,
    )
    .replace(INLINE_WORKFLOW_COMMAND, escapeCharacter)
  // Each line of this format is one of the program's own commands, in which names and messages are already escaped.
  return format === 'github' ? text : text.replace(WORKFLOW_COMMAND, escapeCharacter)
}

const inJson = (code: number): string => `\\u${code.toString(16).padStart(4, '0')}`

/** XML does not allow the first 32 characters, not even as references. */
const inXml = (code: number): string => (code < 0x20 ? REPLACEMENT : `&#${code};`)

const ESCAPES: Record<string, (code: number) => string> = { json: inJson, sarif: inJson, junit: inXml, svg: inXml }
