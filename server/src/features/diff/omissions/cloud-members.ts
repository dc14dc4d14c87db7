/** Says who is new in a grant of a cloud. One that only loses members opens nothing. */

import type { Diff, NotCompared } from '../../../api/diff.ts'
import { listAnd, NAMES_LIMIT, shortenList } from '../../../base/wording.ts'
import type { Gap, GapInput } from '../../../cluster/gap.ts'
import type { Versions } from '../../../objects/changes.ts'
import type { Omission } from './omission.ts'

/** `edited` describes the grant in the new version. */
export function describeNewMembers(
  { cloudGrant, subject: role = '' }: Gap,
  members: Versions<readonly GapInput[]>,
  edited: Omit<Omission, 'target'>,
): Omit<Omission, 'target'>[] {
  const known = new Set(members.before.map(member => JSON.stringify(member)))
  const oldNames = new Set(members.before.map(({ name }) => name))
  const changed = members.after.filter(member => !known.has(JSON.stringify(member))).map(({ name }) => name)
  // The comparison shows an evaluated principal that is new, but not that its expression now gives another one.
  if (cloudGrant === 'evaluated')
    return changed.some(name => oldNames.has(name))
      ? [{ ...edited, change: { action: 'changes', subject: `the ARN or the cluster of ${role}` } }]
      : []
  return Array.from(
    Map.groupBy(new Set(changed), name => name !== '' && oldNames.has(name)),
    ([isEdited, names]) => {
      const list = listAnd(shortenList(names.filter(Boolean), NAMES_LIMIT)) || 'a member'
      const change = isEdited
        ? ({ action: 'changes', subject: `the grant of ${role} to ${list}` } as const)
        : ({ action: 'adds', subject: `${list} to ${role}` } as const)
      return { ...edited, change, key: names[0], about: 'what this grant of the cloud allows' }
    },
  )
}

/** Alone, a new member of a group is a doubt. That ends if the targets which are joined to it bind the group. */
export function withoutBoundMembers(alone: Diff, joined: readonly Diff[]): Diff {
  const isOpen = ({ location, reason }: NotCompared) =>
    (location?.kind !== 'AccessEntry' && location?.name !== 'aws-auth') ||
    joined.every(({ notCompared }) => notCompared.some(omission => omission.reason === reason))
  return { ...alone, notCompared: alone.notCompared.filter(isOpen) }
}
