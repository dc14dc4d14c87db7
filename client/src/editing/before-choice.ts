/**
 * Strips the trailing choice from a snippet whose only tab stop is that choice, so that normal completion can replace
 * it. A choice stays open after a word is fully typed, and would swallow Enter.
 */
export const snippetTextBeforeChoice = (snippet: string): string | undefined =>
  /^([^$\\]*)\$\{1\|[^$}]*\|\}$/.exec(snippet)?.[1]
