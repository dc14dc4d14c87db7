/** Lists the changes of a cloud's identities that no binding in the files gives an effect. */

import { mayBeSamePrincipal } from '../../../cluster/cloud-identities.ts'
import type { ObjectChanges, Versions } from '../../../objects/changes.ts'
import { mapVersions, otherVersion } from '../../../objects/changes.ts'
import { displayText } from '../../../yaml/placeholder.ts'
import type { OmissionDraft } from '../../contract/diff.ts'
import { MASTERS } from '../evaluate/decide.ts'
import type { RbacIndex } from '../evaluate/rbac-index.ts'

/** A new member of a group gets whatever is bound to it elsewhere. */
export function listUnboundMemberships(indexes: Versions<RbacIndex>, changes: ObjectChanges): OmissionDraft[] {
  const known = new Set(listMemberships(indexes.before).map(({ key }) => key))
  return listMemberships(indexes.after)
    .filter(({ key, isBound }) => !isBound && !known.has(key))
    .map(({ identity: { object }, subject, path }) => ({
      cause: changes.causes([{ version: 'after', object, path }])[0],
      action: 'adds',
      subject,
      why: 'outside-files',
      about: 'what is bound to that name',
    }))
}

const listMemberships = (index: RbacIndex) =>
  index.cloudIdentities.flatMap(identity => {
    const { principal, username, groups, policies, path } = identity
    const ofGroups = groups.map(group => ({
      subject: `${principal} to the group ${displayText(group.name)}`,
      path: group.path,
      isBound: group.name === MASTERS || index.boundGroup(group.name).length > 0,
    }))
    // With a group or a policy, the user name is mostly only for the audit log.
    const ofName = {
      subject: `${principal} as the user ${displayText(username)}`,
      path,
      isBound: index.boundUser(username).length > 0,
    }
    const memberships = username !== '' && groups.length + policies.length === 0 ? [ofName] : ofGroups
    return memberships.map(membership => ({ ...membership, identity, key: membership.subject }))
  })

/** An account that becomes a variable is mostly the same one. Its principal is then compared as renamed, and listed. */
export function findRespelledPrincipals(indexes: Versions<RbacIndex>, changes: ObjectChanges) {
  const { before, after } = mapVersions(version =>
    indexes[version].cloudIdentities.filter(({ principal }) =>
      indexes[otherVersion(version)].cloudIdentities.every(identity => identity.principal !== principal),
    ),
  )
  const pairs = after.flatMap(identity => {
    const earlier = before.find(({ principal }) => mayBeSamePrincipal(principal, identity.principal))
    return earlier ? { earlier, identity } : []
  })
  return {
    holders: pairs.map(({ earlier, identity }) => [`User ${earlier.principal}`, `User ${identity.principal}`] as const),
    notCompared: pairs.map(
      ({ identity: { object, path, principal } }): OmissionDraft => ({
        cause: changes.causes([{ version: 'after', object, path }])[0],
        action: 'changes',
        subject: `the account of ${principal}`,
        why: 'outside-files',
        about: 'whether it is still the same one',
      }),
    ),
  }
}
