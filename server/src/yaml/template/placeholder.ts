/**
 * A placeholder is a word between a pair of characters that no name of Kubernetes can have: <NAME>, {name}, ((name)),
 * @NAME@, %NAME%, __NAME__. Scripts and installers replace it before kubectl gets the file, each with its own pair.
 */

const WORD = String.raw`[\w .:=$/-]{1,60}`

/** The pairs as regular expressions. */
const PAIRS = [
  ['<[<%]?', '[%>]?>'],
  ['[%#]?\\{', '\\}#?'],
  ['\\(\\(?', '\\)\\)?'],
  ['@@?', '@@?'],
  ['%%?', '%%?'],
  ['##', '##'],
  ['__', '__'],
]

/** Go writes these for a missing value, so they are mistakes in what Helm has rendered. */
const NOT_OF_GO = '(?!<nil>|<no value>)'

export const PLACEHOLDER = new RegExp(`${NOT_OF_GO}(?:${PAIRS.map(([open, close]) => open + WORD + close).join('|')})`)

export const hasPlaceholder = (text: string): boolean => PLACEHOLDER.test(text)
