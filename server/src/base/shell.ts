/** Formats commands that are safe to paste into bash, zsh and fish. Every printed command quotes its names here. */

const PLAIN_WORD = /^[\w./:@%+=,~-]+$/

/** Shells expand "~" at the start of a word or of an assigned path. zsh also expands "=ls", and fish "%self". */
const EXPANSION = /^[~=%]|[=:]~/

/** Quotes one argument if necessary. Backslashes stay outside the quotes, because fish reads escapes inside them. */
export function quoteForShell(word: string): string {
  if (word === '') return "''"
  if (PLAIN_WORD.test(word) && !EXPANSION.test(word)) return word
  return word.replace(/(['\\])|[^'\\]+/g, (text, isEscaped) => (isEscaped ? `\\${text}` : `'${text}'`))
}

export const formatCommandLine = (args: readonly string[]): string =>
  ['whichrule', ...args.map(quoteForShell)].join(' ')
