/**
 * Folds the line breaks between two lines of a YAML scalar. A single line break becomes a space. If there are several
 * line breaks, the first is dropped and the others are kept.
 */
export function foldBreaks(first: string, rest: string): string {
  if (first !== '\n') return first + rest
  return rest === '' ? ' ' : rest
}
