/** Proposes edits for an IAM role or user. The name of a session changes, so a role is bound to one of its groups. */

import type { GrantedRule } from '../../../api/request.ts'
import { listAnd } from '../../../base/wording.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import type { Denial } from '../../contract/candidate-edit.ts'
import type { ExplainContext } from '../../contract/context.ts'
import { formatPermissions } from '../../shared/granted-rule.ts'
import { findCloudIdentities } from '../evaluate/cloud-subjects.ts'
import type { Grantee } from '../evaluate/rbac-index.ts'
import { buildNewRoleCandidateEdit } from './new-role.ts'

const NO_GROUP = 'EKS gives it no group to which a role could be bound. Add one to its access entry or to aws-auth'

const NO_ENTRY =
  'The name of a session changes. Add the access entry of its role to the files, or name one of its groups with --as-group'

const isSession = (user: string): boolean => /^arn:[^:]*:sts::[^:]*:assumed-role\//.test(user)

/** Returns undefined for a user whose own name can be bound. */
export function findCloudEdits(
  rules: readonly GrantedRule[],
  grantee: Grantee,
  context: ExplainContext,
): Pick<Denial, 'candidateEdits' | 'reason'> | undefined {
  const { user, index } = grantee
  const identities = findCloudIdentities(user, index)
  const hasFixedName =
    identities.some(({ username }) => username === user) ||
    (!isSession(user) && user.includes(':user/') && identities.every(({ username }) => username === ''))
  if (hasFixedName || (identities.length === 0 && !isSession(user))) return undefined
  const ownGroups = [...grantee.groups, ...identities.flatMap(({ groups }) => groups.map(({ name }) => name))]
  const countMembers = (group: string) =>
    index.cloudIdentities.filter(({ groups }) => groups.some(({ name }) => name === group)).length
  const groups = [...new Set(ownGroups)]
    .filter(group => !group.startsWith('system:') && !hasPlaceholder(group))
    .sort((a, b) => countMembers(a) - countMembers(b))
  const rulesText = listAnd(rules.map(formatPermissions))
  if (groups.length > 0)
    return {
      candidateEdits: groups.map(boundGroup => ({
        ...buildNewRoleCandidateEdit(
          rules,
          rulesText,
          { ...grantee, groups: [boundGroup, ...groups], boundGroup },
          context,
        ),
        isPermissionInTitle: ({ subject }) =>
          subject.name === boundGroup || identities.some(({ principal }) => principal === subject.name),
      })),
    }
  return { candidateEdits: [], reason: identities.length > 0 ? NO_GROUP : NO_ENTRY }
}
