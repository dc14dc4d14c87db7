import type { FieldChoice } from '../../../server/src/lsp/protocol.ts'

/**
 * Returns the choices that contain the typed text: an equal label or keyword first, then those that have it as a whole
 * word. A name that starts with it comes before a set of labels. A number is never the start of a longer one, so
 * that Enter does not turn port 80 into 8080.
 */
export function filterChoices<T extends Pick<FieldChoice, 'label' | 'detail' | 'keywords'>>(
  choices: readonly T[],
  typed: string,
): T[] {
  const text = typed.toLowerCase()
  const tests: ((choice: T) => boolean)[] = [
    ({ label }) => label.toLowerCase() === text,
    ({ keywords = [] }) => keywords.includes(text),
    ({ label }) => isName(label) && hasWord(label, text),
    ({ label }) =>
      isName(label) &&
      !/\d$/.test(text) &&
      label
        .toLowerCase()
        .split('/')
        .some(part => part.startsWith(text)),
    ({ label }) => hasWord(label, text),
    ({ label }) => !/\d$/.test(text) && label.toLowerCase().includes(text),
  ]
  const inDetail = ({ detail = '' }: T) => !/\d/.test(text) && hasWord(detail, text)
  return text === '' ? [...choices] : [...new Set([...tests, inDetail].flatMap(test => choices.filter(test)))]
}

/** A set of labels, such as shop/(app=web), is not a name. */
const isName = (label: string): boolean => !label.includes('=')

/** "*" is a word, so that "shop/*" does not select shop/web. */
const splitWords = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replaceAll(/[^\w*-]+/g, ' ')
    .trim()} `

const hasWord = (text: string, word: string): boolean => /\w/.test(word) && splitWords(text).includes(splitWords(word))
