/** Says why a log proves nothing about a subject of a role. */

import { impliedGroups, parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { findResourceInGroup } from '../../../../kubernetes/resources.ts'
import { canBecomeText, displayText } from '../../../../yaml/placeholder.ts'
import type { Senders } from '../../../contract/usage.ts'
import { formatSubjectName } from '../../../shared/granted-rule.ts'
import type { Grant } from '../../analysis/grants/grants.ts'
import { nameOfHolder, subjectOfHolder } from '../../analysis/grants/grants.ts'
import { roleRuleAllows } from '../../evaluate/match.ts'
import type { IndexedRole } from '../../model/model.ts'
import { RBAC_GROUP } from '../../model/names.ts'
import type { RareTask } from './hidden-uses.ts'
import type { LogEvidence } from './log-evidence.ts'
import type { LoggedUse, LoggedUses } from './logged-uses.ts'
import { REVIEW_GROUP } from './reviewers.ts'

const WRITES = ['create', 'update', 'patch']

const RBAC_RESOURCES = ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings']

const SELF_REVIEWS = ['selfsubjectaccessreviews', 'selfsubjectrulesreviews']

/** kube-apiserver checks a writer of roles against all its permissions, and a review can ask about any, without an event. */
export function findSubjectDoubt(
  holder: string,
  evidence: LogEvidence,
  hasPermission: HasPermission,
): string | undefined {
  const { log, damagedUsers } = evidence
  const name = nameHolder(holder)
  const uses = log.ofHolder(holder, '').filter(({ sender }) => sender)
  if (uses.length === 0) return `${name} has no event`
  if (uses.some(({ request }) => damagedUsers.has(request.user ?? '')))
    return `a damaged line may be an event of ${name}`
  if (uses.some(({ request }) => request.apiGroup === RBAC_GROUP && WRITES.includes(request.verb)))
    return `${name} writes roles or bindings, and must have the permissions that it grants`
  if (uses.some(({ request, lacksBody }) => SELF_REVIEWS.includes(request.resource) && lacksBody))
    return `${name} asks for its own permissions, and the log does not say for which`
  const writesUnseen = (resource: string) =>
    WRITES.some(
      verb =>
        hasPermission(holder, verb, RBAC_GROUP, resource) && isDropped(holder, evidence, verb, RBAC_GROUP, resource),
    )
  if (RBAC_RESOURCES.some(writesUnseen)) return `the audit policy does not log whether ${name} writes roles or bindings`
  if (SELF_REVIEWS.some(resource => isDropped(holder, evidence, 'create', REVIEW_GROUP, resource)))
    return `the audit policy does not log whether ${name} asks for its own permissions`
  return undefined
}

export function isDropped(
  holder: string,
  evidence: LogEvidence,
  verb: string,
  apiGroup: string,
  resource: string,
): boolean {
  const senders = listSenders([holder], evidence.log)
  const namespace = findResourceInGroup(apiGroup, resource)?.namespaced ? undefined : ''
  const target = { senders, verb, apiGroup, resource, subresource: '', names: [], namespace }
  return evidence.findDroppingRule(target) !== undefined
}

export type HasPermission = (holder: string, verb: string, group: string, resource: string) => boolean

const nameHolder = (holder: string): string => {
  const subject = subjectOfHolder(holder)
  return displayText(`${subject.kind} ${formatSubjectName(subject)}`)
}

export const isUseOfRole = ({ request }: LoggedUse, role: IndexedRole): boolean =>
  role.model.rules.some(rule => roleRuleAllows(rule, request) === true)

/**
 * A subject that used none of its roles was idle, even if it asked for /version. If all was refused, the log is from another
 * cluster or version. `grants` are those of the holder.
 */
export function findIdleDoubt(holder: string, grants: readonly Grant[], log: LoggedUses): string | undefined {
  const rules = grants.flatMap(({ given }) => given.rules)
  const uses = log
    .ofHolder(holder, '')
    .filter(({ request }) => rules.some(({ rule }) => roleRuleAllows(rule, request) === true))
  if (grants.length === 0 || uses.some(({ wasRefused }) => !wasRefused)) return undefined
  return uses.length === 0
    ? `${nameHolder(holder)} used nothing of the role`
    : `all requests of ${nameHolder(holder)} were refused, although the files allow them`
}

/** Names a task whose account is the holder, or is in that group. */
export function findTaskDoubt(holder: string, tasks: readonly RareTask[]): string | undefined {
  const group = /^Group system:serviceaccounts(?::(.+))?$/.exec(holder)
  const account = parseServiceAccountUser(nameOfHolder(holder))
  if (!group && !account) return undefined
  const canBe = (written: string, wanted: string | undefined) => wanted === undefined || canBecomeText(written, wanted)
  return tasks.find(
    task => canBe(task.account, account?.name) && canBe(task.namespace, account?.namespace ?? group?.[1]),
  )?.reason
}

const ADMISSION_GROUP = 'admissionregistration.k8s.io'

const ADMISSION_POLICIES = ['validating', 'mutating'].flatMap(type => [
  `${type}admissionpolicies`,
  `${type}admissionpolicybindings`,
])

/** kube-apiserver checks "get" on the paramKind of an admission policy and on the paramRef of its binding, without an event. */
export function findParameterDoubt(holder: string, log: LoggedUses, hasPermission: HasPermission): string | undefined {
  const isWriter = ADMISSION_POLICIES.some(resource =>
    WRITES.some(
      verb =>
        hasPermission(holder, verb, ADMISSION_GROUP, resource) ||
        log.ofHolder(holder, '').some(({ request }) => request.verb === verb && request.resource === resource),
    ),
  )
  return isWriter
    ? `${nameHolder(holder)} may write admission policies, and must be able to get their parameters`
    : undefined
}

export function listSenders(holders: readonly string[], log: LoggedUses): Senders {
  const logged = holders.flatMap(holder => log.ofHolder(holder, '')).flatMap(({ sender }) => sender ?? [])
  const users = holders.filter(holder => holder.startsWith('User ')).map(nameOfHolder)
  return {
    known: [...logged, ...users.map(user => ({ user, groups: impliedGroups(user) }))],
    groups: holders.filter(holder => holder.startsWith('Group ')).map(nameOfHolder),
  }
}
