/**
 * Recognizes placeholders that scripts and installers replace before kubectl reads a file: <NAME>, {name}, ((name)),
 * @NAME@, %NAME% and __NAME__. Their delimiters are invalid in most Kubernetes names.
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

/** Go templates print these for a missing value, so in Helm output they are mistakes and not placeholders. */
const NOT_OF_GO = '(?!<nil>|<no value>)'

export const SCRIPT_PLACEHOLDER = new RegExp(`${NOT_OF_GO}(?:${FORMS.map(form => form.join('')).join('|')})`)

export const hasScriptPlaceholder = (text: string): boolean => SCRIPT_PLACEHOLDER.test(text)

/**
 * Whether a text has a word in capitals with an underscore, such as SERVICE_NAME. Many fields accept such a word, so it
 * is only a placeholder in an invalid value.
 */
export const hasPlaceholderInCapitals = (text: string): boolean => /\b[A-Z][A-Z\d]*_[A-Z\d][A-Z\d_]*\b/.test(text)
