/** Formats commands that are safe to paste into bash, zsh and fish. Every printed command quotes its names here. */

const PLAIN_WORD = /^[\w./:@%+=,~-]+$/

/** Shells expand "~" at the start of a word or of an assigned path. zsh also expands "=ls", and fish "%self". */
const EXPANSION = /^[~=%]|[=:]~/

/** The characters that one of the shells interprets inside double quotes. PowerShell also knows typographic quotes. */
const SPECIAL_IN_DOUBLE_QUOTES = /["$`\\!%“”„]/

/**
 * Quotes one argument if necessary. It prefers double quotes, which also work in PowerShell and cmd.exe. Otherwise it uses
 * single quotes, with backslashes outside of them, because fish reads escapes inside them.
 */
export function quoteForShell(word: string): string {
  if (PLAIN_WORD.test(word) && !EXPANSION.test(word)) return word
  if (!SPECIAL_IN_DOUBLE_QUOTES.test(word)) return `"${word}"`
  return word.replace(/(['\\])|[^'\\]+/g, (text, isEscaped) => (isEscaped ? `\\${text}` : `'${text}'`))
}

export const formatCommandLine = (args: readonly string[]): string =>
  ['whichrule', ...args.map(quoteForShell)].join(' ')
