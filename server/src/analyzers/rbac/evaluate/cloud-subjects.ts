/** Finds the bindings that a user has because EKS gives them policies, groups or another name. */

import type { CloudIdentity } from '../../../cluster/cloud-identities.ts'
import { isNameOfIdentity, mayBeNameOfIdentity } from '../../../cluster/cloud-identities.ts'
import type { Path } from '../../../yaml/path.ts'
import { canBecomeText, elidePlaceholders, hasPlaceholder } from '../../../yaml/placeholder.ts'
import { listCloudBindings } from './cloud-bindings.ts'
import type { MatchedSubject, RbacIndex } from './rbac-index.ts'

export interface CloudSubject extends MatchedSubject {
  identity: CloudIdentity
  /** Where the identity gets the group or the name that the binding has. */
  path: Path
}

export const listSubjectsOfIdentity = (identity: CloudIdentity, index: RbacIndex): CloudSubject[] => [
  ...listCloudBindings(identity).flatMap(binding =>
    binding.model.subjects.map(subject => ({ binding, subject, identity, path: subject.path })),
  ),
  ...identity.groups.flatMap(({ name, path }) => index.boundGroup(name).map(match => ({ ...match, identity, path }))),
  ...(identity.username === identity.principal ? [] : index.boundUser(identity.username)).map(match => ({
    ...match,
    identity,
    path: identity.path,
  })),
]

/**
 * Several roles can have one user name. The name then means any of them, so a binding is only certain if all have it. An ARN that
 * no identity has may be that of one whose ARN is unknown.
 */
export function listCloudSubjects(
  user: string | undefined,
  index: RbacIndex,
): { certain: MatchedSubject[]; possible: MatchedSubject[] } {
  const identities = findCloudIdentities(user, index)
  const candidates =
    identities.length > 0
      ? identities
      : index.cloudIdentities.filter(identity => mayBeNameOfIdentity(user ?? '', identity))
  const byPrincipal = Array.from(Map.groupBy(candidates, ({ principal }) => principal).values(), same =>
    same.flatMap(identity => listSubjectsOfIdentity(identity, index)).map(withMembership),
  )
  const identify = ({ binding }: MatchedSubject) => `${binding.namespace} ${index.roleOf(binding).title}`
  const isCertain = (match: MatchedSubject) =>
    identities.length > 0 && byPrincipal.every(matches => matches.some(each => identify(each) === identify(match)))
  const matches = byPrincipal.flat()
  const asPossible = ({ binding, subject }: MatchedSubject) => ({
    binding,
    subject: { ...subject, isPossibleIdentity: true },
  })
  const ofSessions = listSessionSubjects(user ?? '', identities, index)
  return {
    certain: [...matches.filter(isCertain), ...ofSessions.certain],
    possible: [...matches.filter(match => !isCertain(match)), ...ofSessions.possible].map(asPossible),
  }
}

const withMembership = ({ binding, subject, identity: { object }, path }: CloudSubject): MatchedSubject => ({
  binding,
  subject: binding.cloudGrant ? subject : { ...subject, membership: { object, path } },
})

/** Finds the bindings of a user name such as "ci:{{SessionName}}". Whoever has the role chooses that name. */
function listSessionSubjects(user: string, identities: readonly CloudIdentity[], index: RbacIndex) {
  const patterns = user.startsWith('arn:') ? identities.map(({ username }) => username).filter(hasPlaceholder) : []
  const session = /:assumed-role\/[^/]+\/(.+)/.exec(user)?.[1]
  const matches = patterns.flatMap(pattern =>
    index.bindings.flatMap(binding =>
      binding.model.subjects
        .filter(({ kind, name }) => !binding.cloudGrant && kind === 'User' && canBecomeText(pattern, name))
        .map(subject => ({
          binding,
          subject,
          isOwn: elidePlaceholders(pattern).replace('…', session ?? '') === subject.name,
        })),
    ),
  )
  return { certain: matches.filter(({ isOwn }) => isOwn), possible: session === undefined ? matches : [] }
}

export function findCloudIdentities(user: string | undefined, { cloudIdentities }: RbacIndex): CloudIdentity[] {
  const exact = cloudIdentities.filter(({ principal }) => principal === user)
  return exact.length > 0 || user === undefined
    ? exact
    : cloudIdentities.filter(identity => isNameOfIdentity(user, identity))
}
