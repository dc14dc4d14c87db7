import { ANONYMOUS, impliedGroups } from '../../../kubernetes/identities.ts'
import type { RequestAttributes } from '../../../request/normalize.ts'
import type { AuditRule } from '../model.ts'
import { unlisted } from './unlisted.ts'

export type Sender = Pick<RequestAttributes, 'user' | 'groups'>

const named = (user: string): Sender => ({ user, groups: impliedGroups(user) })

/** Groups that a user has because of its name, so that no one can be added to them. */
const IMPLIED = /^system:(?:authenticated|unauthenticated|serviceaccounts(?::.+)?|nodes|bootstrappers)$/

/** The most combinations of a user with groups, which take about a second. */
const MAX_COMBINATIONS = 20_000

/**
 * One sender of each kind that the rules can distinguish: the users that they name and one that they do not name, with
 * up to two of the groups that they name; service accounts, nodes, requests without a login and failed logins.
 */
export function sendersFor(rules: readonly AuditRule[]): Sender[] | undefined {
  const users = [...new Set(rules.flatMap(rule => rule.users))]
  const groups = [...new Set(rules.flatMap(rule => rule.userGroups))]
  const accounts = groups.flatMap(group => /^system:serviceaccounts:(.+)$/.exec(group)?.[1] ?? [])
  const others = groups.filter(group => !IMPLIED.test(group))
  if (((users.length + 1) * others.length ** 2) / 2 > MAX_COMBINATIONS) return undefined
  const another = (example: string) => named(unlisted(example, users))
  const people = [another('alice'), ...users.map(named)]
  const fixed = [
    ...[...accounts, unlisted('elsewhere', accounts)].map(namespace =>
      another(`system:serviceaccount:${namespace}:robot`),
    ),
    ...['system:node:worker-1', 'system:bootstrap:abcdef'].map(another),
    named(ANONYMOUS),
    { user: undefined, groups: [] },
  ]
  return [...people.flatMap(person => withGroups(person, others)), ...fixed]
}

/** Two groups are enough: one for the deciding rule of each policy. Without the others, no earlier rule starts to match. */
function withGroups(person: Sender, groups: readonly string[]): Sender[] {
  const pairs = groups.flatMap((group, i) => groups.slice(i + 1).map(other => [group, other]))
  return [[], ...groups.map(group => [group]), ...pairs].map(some => ({
    ...person,
    groups: [...some, ...person.groups],
  }))
}
