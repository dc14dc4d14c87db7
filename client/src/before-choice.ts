/**
 * The text of a snippet that ends in its only tab stop, a choice, without the choice. After a word of a choice was typed in
 * full, Enter would still accept it instead of starting a new line. Suggestions of the same words end with the last letter.
 */
export const snippetTextBeforeChoice = (snippet: string): string | undefined =>
  /^([^$\\]*)\$\{1\|[^$}]*\|\}$/.exec(snippet)?.[1]
