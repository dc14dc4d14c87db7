import type { Who } from '../../../server/src/api/permissions.ts'

const GROUPS: ReadonlySet<string> = new Set(['group', 'groups', '--as-group'])

/** "alice", "alice groups dev,ops", "--as alice --as-group dev": a user as in requests; "" for any member of "group dev". */
export function parseUserAndGroups(text: string): Who | undefined {
  const words = text.split(/[\s=]+/).filter(word => word !== '' && word !== 'as' && word !== '--as')
  const [user = ''] = GROUPS.has(words[0] ?? '') ? [] : words
  const groups = words.flatMap((word, index) => (GROUPS.has(words[index - 1] ?? '') ? word.split(',') : []))
  const named = groups.filter(group => group !== '')
  if (named.length > 0) return { user, groups: named }
  return user === '' ? undefined : { user }
}
