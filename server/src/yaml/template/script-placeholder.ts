/**
 * A placeholder is a word between a pair of characters that no name of Kubernetes can have: <NAME>, {name}, ((name)),
 * @NAME@, %NAME%, __NAME__. Scripts and installers replace it before kubectl gets the file, each with its own pair.
 */

const WORD = String.raw`[\w .:=$/-]{1,60}`
/** Angle brackets can also contain a description or choices: <get, list>, <TCP|UDP>. */
const PHRASE = String.raw`[\w .:=$/,|-]{1,60}`

/** The opening characters, the text between them, and the closing ones, as regular expressions. */
const FORMS = [
  ['<[<%]?', PHRASE, '[%>]?>'],
  ['[%#]?\\{', WORD, '\\}#?'],
  ['\\(\\(?', WORD, '\\)\\)?'],
  ['@@?', WORD, '@@?'],
  ['%%?', WORD, '%%?'],
  ['##', WORD, '##'],
  ['__', WORD, '__'],
]

/** Go writes these for a missing value, so they are mistakes in what Helm has rendered. */
const NOT_OF_GO = '(?!<nil>|<no value>)'

export const SCRIPT_PLACEHOLDER = new RegExp(`${NOT_OF_GO}(?:${FORMS.map(form => form.join('')).join('|')})`)

export const hasScriptPlaceholder = (text: string): boolean => SCRIPT_PLACEHOLDER.test(text)
