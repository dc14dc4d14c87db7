/**
 * Converts a snippet for editors without tab stops: "${1|a,b|}" becomes "a", "${1:x}" becomes "x", and "$1" is removed.
 */
export const snippetToPlainText = (snippet: string): string =>
  snippet
    .replaceAll(/\$\{\d+\|([^,|]*)[^|]*\|\}/g, '$1')
    .replaceAll(/\$\{\d+:([^}]*)\}/g, '$1')
    .replaceAll(/\$\d+/g, '')

/** Escapes text that a snippet contains literally. */
export const escapeSnippetText = (text: string): string => text.replaceAll(/[\\$}]/g, '\\$&')

/** Builds a snippet choice such as "${1|a,b|}". The first word is the default. */
export const snippetChoice = (words: readonly string[], stop = 1): string =>
  `\${${stop}|${words.map(word => word.replaceAll(/[\\,|$}]/g, '\\$&')).join(',')}|}`

/** Indents all lines except the first. */
export const indentFollowingLines = (lines: string, columns: number): string =>
  lines.replaceAll('\n', `\n${' '.repeat(Math.max(0, columns))}`)
