/** Adds the IAM roles and users that are behind the groups and user names of a list. */

import { formatHolderName } from '../../../api/answer-notes.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import type { HoldersDraft } from '../../contract/permissions.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

export function withCloudMembers(draft: HoldersDraft, { cloudIdentities }: RbacIndex): HoldersDraft {
  if (cloudIdentities.length === 0) return draft
  const listMembers = ({ kind, name }: HoldersDraft['holders'][number]) =>
    cloudIdentities
      .filter(({ principal, username, groups }) =>
        kind === 'Group'
          ? groups.some(group => group.name === name)
          : kind === 'User' && username === name && principal !== name,
      )
      .map(({ principal }) => principal)
  const holders = draft.holders.flatMap(holder => [
    holder,
    ...listMembers(holder).map(name => ({
      ...holder,
      kind: 'User' as const,
      name,
      via: `${holder.via}, as ${formatHolderName(holder)}`,
    })),
  ])
  // A path to cluster-admin is found for a group, and again for each member.
  return {
    ...draft,
    holders: distinctBy(holders, ({ object, at, steps, ...fields }) => JSON.stringify([fields, object.uri, at.path])),
  }
}
