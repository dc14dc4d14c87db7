import type { FieldChoice } from '../../../server/src/lsp/protocol.ts'

type Choice = Pick<FieldChoice, 'label' | 'name' | 'detail' | 'keywords' | 'isInOtherInstallation'>

/**
 * Returns the choices that contain the typed text, in the order in which they are shown. Their names decide first: an equal
 * name, then the shortest that starts with the text, then the shortest that contains it. Matches in a namespace, an API
 * group or a set of labels follow.
 */
export function filterChoices<T extends Choice>(choices: readonly T[], typed: string): T[] {
  const text = typed.toLowerCase()
  if (text === '') return [...choices]
  // A number is never the start of a longer one, so that Enter does not turn port 80 into 8080.
  const canBeIncomplete = !/(?:^|[\s.:])\d+$/.test(text)
  const findByName = (test: (name: string) => boolean) =>
    choices.filter(choice => test(nameOf(choice))).sort(compareMatches)
  const matches = [
    choices.filter(({ label }) => label.toLowerCase() === text),
    findByName(name => name === text),
    choices.filter(({ keywords = [] }) => keywords.includes(text)),
    findByName(name => canBeIncomplete && name.startsWith(text)),
    findByName(name => hasWord(name.replaceAll('-', ' '), text)),
    findByName(name => canBeIncomplete && name.includes(text)),
    choices.filter(({ label }) => hasWord(label, text)),
    choices.filter(({ label }) => canBeIncomplete && label.toLowerCase().includes(text)),
    choices.filter(({ detail = '' }) => !/\d/.test(text) && hasWord(detail, text)),
  ]
  return [...new Set(matches.flat())]
}

/** A choice in the request's installation comes before the copy in another overlay, whose prefix can be shorter. */
const compareMatches = (a: Choice, b: Choice): number =>
  Number(a.isInOtherInstallation ?? false) - Number(b.isInOtherInstallation ?? false) ||
  nameOf(a).length - nameOf(b).length

const nameOf = ({ name = '' }: Choice): string => name.toLowerCase()

/** "*" is a word, so that "shop/*" does not select shop/web. */
const splitWords = (text: string): string =>
  ` ${text
    .toLowerCase()
    .replaceAll(/[^\w*-]+/g, ' ')
    .trim()} `

const hasWord = (text: string, word: string): boolean => /\w/.test(word) && splitWords(text).includes(splitWords(word))
