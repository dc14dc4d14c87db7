import type { ApiRequest } from '../../api/request.ts'
import { AUTHENTICATED, groupsOfUser } from '../../kubernetes/identities.ts'
import { findNearestWord } from '../../kubernetes/nearest.ts'
import { type Rejected, requestProblem } from './problem.ts'
import type { Word } from './words.ts'

export type User = Pick<ApiRequest, 'user' | 'groups'>

/** The result of resolving a typed user name. `doubt` is the error message if the name is ambiguous. */
export interface MeantUser {
  user: string
  doubt?: string
  /** As in `ApiRequest`. */
  hasUnknownAccountNamespace?: true
}

/** The user of a request without one: any authenticated user. */
export const DEFAULT_USER = 'someone'

/** Failed authentication: no user. */
export const NO_USER: User = { user: null }

/**
 * Creates a user with the given groups plus system:authenticated. Without `groups`, uses the groups that the name
 * implies, such as a service account's groups.
 */
export const createUser = (name: string, groups?: string[]): User => ({
  user: name,
  groups: groupsOfUser(name, groups),
})

export const defaultUser = (): User => createUser(DEFAULT_USER)

/** The note for answers about the default user. */
export const DEFAULT_USER_NOTE = 'No user was given, so this is the answer for any user in system:authenticated'

/** Whether this is the default user, which answers mention. */
export const isDefaultUser = ({ user, groups }: User): boolean =>
  user === DEFAULT_USER && groups?.length === 1 && groups[0] === AUTHENTICATED

/**
 * Reads "as USER", then any number of "groups A,B" and "group C" (whose name can contain a comma), to the end of the
 * line. "--as USER --as-group C" are the same.
 */
export function readUserWords(rawWords: readonly Word[], endOffset: number): User | Rejected {
  const words = rawWords.flatMap(flagAsWords)
  const [asKeyword, name] = words
  if (!asKeyword) return defaultUser()
  if (asKeyword.text !== 'as') return requestProblem(asKeyword.offset, describeUnexpectedWord(asKeyword.text, ['as']))
  if (!name) return requestProblem(endOffset, 'A user name is missing after "as".')
  const groups = readGroups(words.slice(2), endOffset)
  if (groups && 'problem' in groups) return groups
  if (name.text !== 'nobody' || name.quoted) return createUser(name.text, groups)
  return groups
    ? requestProblem(
        words[2]?.offset ?? endOffset,
        '"as nobody" means a failed authentication, so it cannot have groups.',
      )
    : NO_USER
}

/** "--as=alice" is "as alice". */
function flagAsWords(word: Word): Word[] {
  const [, flag = '', value] = /^(--as(?:-group)?)(?:=(.*))?$/s.exec(word.quoted ? '' : word.text) ?? []
  if (flag === '') return [word]
  const keyword = { ...word, text: flag === '--as' ? 'as' : 'group' }
  return value === undefined ? [keyword] : [keyword, { ...word, text: value, offset: word.offset + flag.length + 1 }]
}

function readGroups(words: readonly Word[], end: number): string[] | undefined | Rejected {
  if (words.length === 0) return undefined
  const groups: string[][] = []
  for (let i = 0; i < words.length; i += 2) {
    const keyword = words[i] as Word
    const value = words[i + 1]
    if (keyword.text !== 'groups' && keyword.text !== 'group') {
      return requestProblem(keyword.offset, describeUnexpectedWord(keyword.text, ['groups', 'group']))
    }
    if (!value) return requestProblem(end, `A name is missing after "${keyword.text}".`)
    groups.push(keyword.text === 'group' ? [value.text] : splitList(value.text))
  }
  return groups.flat()
}

/** Splits a comma-separated list, dropping empty items. */
const splitList = (text: string): string[] => text.split(',').filter(part => part !== '')

function describeUnexpectedWord(text: string, expected: string[]): string {
  const suggestion = findNearestWord(text, expected)
  const hint = suggestion === undefined ? '' : ` Did you mean "${suggestion}"?`
  return `Unexpected "${text}".${hint} Put the user at the end: as alice groups dev,ops.`
}
