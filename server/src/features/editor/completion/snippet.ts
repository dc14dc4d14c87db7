/** A snippet for editors without tab stops: removes "${1|a,b|}" and "$1", and replaces ${1:x} with x. */
export const snippetToPlainText = (snippet: string): string =>
  snippet
    .replaceAll(/\$\{\d+\|([^,|]*)[^|]*\|\}/g, '$1')
    .replaceAll(/\$\{\d+:([^}]*)\}/g, '$1')
    .replaceAll(/\$\d+/g, '')

/** Escapes text that a snippet contains literally. */
export const escapeSnippetText = (text: string): string => text.replaceAll(/[\\$}]/g, '\\$&')

/** A choice of words, of which the first is inserted. */
export const snippetChoice = (words: readonly string[], stop = 1): string =>
  `\${${stop}|${words.map(word => word.replaceAll(/[\\,|$}]/g, '\\$&')).join(',')}|}`

/** Indents all lines except the first. */
export const indentFollowingLines = (lines: string, columns: number): string =>
  lines.replaceAll('\n', `\n${' '.repeat(Math.max(0, columns))}`)
