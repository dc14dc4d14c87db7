/** Finds out who has each role, and what a log shows about these subjects. */

import { groupBy } from '../../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { impliedGroups } from '../../../../kubernetes/identities.ts'
import { findResourceInGroup } from '../../../../kubernetes/resources.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { canDifferFromText, hasUnknownChanges } from '../../../../objects/object.ts'
import { displayText } from '../../../../yaml/placeholder.ts'
import type { FindDroppingRule, Senders } from '../../../contract/usage.ts'
import { formatSubjectName } from '../../../shared/granted-rule.ts'
import { hasVerbOn } from '../../analysis/admin-paths/held-permissions.ts'
import {
  type Grant,
  groupGrantsByHolder,
  listHolderAndGroups,
  nameOfHolder,
  subjectOfHolder,
} from '../../analysis/grants/grants.ts'
import { type EffectiveRule, serializeRoleRule } from '../../evaluate/aggregate.ts'
import { type MatchedSubject, type RbacIndex, rbacObjectTitle } from '../../evaluate/rbac-index.ts'
import type { IndexedRole } from '../../model/model.ts'
import { RBAC_GROUP } from '../../model/names.ts'
import type { LoggedUse, LoggedUses } from './logged-uses.ts'
import { findReviewDoubts, listReviewers, REVIEW_GROUP, REVIEWS } from './reviewers.ts'

export interface LogEvidence {
  log: LoggedUses
  findDroppingRule: FindDroppingRule
  /** The users that are named in lines which could not be read. */
  damagedUsers: ReadonlySet<string>
  isShorterThanWatch: boolean
  /** Why no permission at all can be unused. */
  doubt: string | undefined
}

export interface RoleUsers {
  /** The bindings that grant the role, directly or through aggregation. */
  grants: readonly Grant[]
  /** The requests of its subjects where they have the role, and those that the authorizer has allowed by it. */
  uses: readonly LoggedUse[]
  senders: Senders
  /** Whether a subject has a verb on a resource from any role. */
  hasPermission(verb: string, group: string, resource: string): boolean
  /** Why none of its permissions can be unused. */
  doubt: string | undefined
  /** Why its permissions with the verb "get" cannot be unused. */
  doubtOfGet: string | undefined
}

/** Whether no file says in which namespace an object is, so that it can be in any, and in several. */
export type IsUnplaced = (object: KubernetesObject) => boolean

export function createRoleUsersFinder(
  index: RbacIndex,
  evidence: LogEvidence,
  isUnplaced: IsUnplaced,
): (role: IndexedRole) => RoleUsers {
  const { log } = evidence
  const grantsByHolder = groupGrantsByHolder(index)
  const grantsByRules = groupBy([...grantsByHolder.values()].flat(), ({ given }) => given.rules)
  const aggregates = [...grantsByRules.keys()].filter(rules => rules.some(({ from }) => from))
  const hasPermission = (holder: string, verb: string, group: string, resource: string) =>
    listHolderAndGroups(holder).some(member =>
      grantsByHolder
        .get(member)
        ?.some(({ given }) => given.rules.some(({ rule }) => hasVerbOn(rule, verb, group, resource))),
    )
  const doubtAbout = memoize((holder: string) => findSubjectDoubt(holder, evidence, hasPermission))
  const reviewers = listReviewers(log, [...grantsByHolder.keys()], holder =>
    REVIEWS.some(
      resource =>
        hasPermission(holder, 'create', REVIEW_GROUP, resource) &&
        isDropped(holder, evidence, 'create', REVIEW_GROUP, resource),
    ),
  )
  return role => {
    const feeds = (rules: readonly EffectiveRule[]) =>
      role.model.kind === 'ClusterRole' &&
      role.model.rules.some(rule => serializeRules(rules).has(serializeRoleRule(rule)))
    const grants = [index.rulesOf(role), ...aggregates.filter(feeds)]
      .flatMap(rules => grantsByRules.get(rules) ?? [])
      .map(grant => (grant.bound && isUnplaced(grant.bound.binding.object) ? { ...grant, namespace: '' } : grant))
    const ownTitle = isUnplaced(role.object)
      ? rbacObjectTitle(role.model.kind, '', role.model.metadata.name)
      : role.title
    const namedUses = [
      ...[...new Set([ownTitle, ...grants.map(({ given }) => given.title)])].flatMap(log.ofRole),
      ...grants.flatMap(({ bound }) =>
        bound && movesWithBinding(bound, isUnplaced) ? log.ofAccountName(bound.subject.name) : [],
      ),
    ]
    const ownUses = new Set(grants.flatMap(({ holder, namespace }) => log.ofHolder(holder, namespace)))
    // A binding outside of the files can grant the role to further users.
    const furtherHolders = namedUses.flatMap(use => (ownUses.has(use) ? [] : `User ${use.request.user}`))
    const holders = [...new Set([...grants.map(({ holder }) => holder), ...furtherHolders])]
    const reviewDoubts = findReviewDoubts(grants, reviewers)
    return {
      grants,
      uses: [...new Set([...ownUses, ...namedUses])],
      senders: listSenders(holders, log),
      hasPermission: (...permission) => holders.some(holder => hasPermission(holder, ...permission)),
      doubt:
        evidence.doubt ?? findRoleDoubt(role, grants) ?? holders.map(doubtAbout).find(Boolean) ?? reviewDoubts.ofRole,
      doubtOfGet: reviewDoubts.ofGet,
    }
  }
}

/** Each installation of such a binding has its own account. */
const movesWithBinding = ({ binding, subject }: MatchedSubject, isUnplaced: IsUnplaced): boolean =>
  subject.kind === 'ServiceAccount' && ['', binding.namespace].includes(subject.namespace) && isUnplaced(binding.object)

/** Aggregation keeps only the first of equal rules, but the others take its place if it is removed. */
const serializeRules = memoizeByObject(
  (rules: readonly EffectiveRule[]) =>
    new Set(rules.flatMap(({ rule, from }) => (from ? serializeRoleRule(rule) : []))),
)

function listSenders(holders: readonly string[], log: LoggedUses): Senders {
  const logged = holders.flatMap(holder => log.ofHolder(holder, '')).flatMap(({ sender }) => sender ?? [])
  const users = holders.filter(holder => holder.startsWith('User ')).map(nameOfHolder)
  return {
    known: [...logged, ...users.map(user => ({ user, groups: impliedGroups(user) }))],
    groups: holders.filter(holder => holder.startsWith('Group ')).map(nameOfHolder),
  }
}

function findRoleDoubt({ object, model }: IndexedRole, grants: readonly Grant[]): string | undefined {
  if (model.incomplete || canDifferFromText(object) || hasUnknownChanges(object))
    return 'a template or a patch decides a part of the role'
  const defaultGrant = grants.find(({ bound }) => !bound)
  if (defaultGrant) return `it is part of the default ${defaultGrant.given.title}`
  const isAggregated = grants.some(({ given }) => given.role?.model !== model)
  if (!isAggregated && [...model.metadata.labels.keys()].some(key => key.includes('aggregat')))
    return 'a role outside of these files may aggregate it'
  return grants.length === 0 ? 'no binding in these files grants the role' : undefined
}

const WRITES = ['create', 'update', 'patch']

const RBAC_RESOURCES = ['roles', 'clusterroles', 'rolebindings', 'clusterrolebindings']

const SELF_REVIEWS = ['selfsubjectaccessreviews', 'selfsubjectrulesreviews']

/** kube-apiserver checks a writer of roles against all its permissions, and a review can ask about any, without an event. */
function findSubjectDoubt(
  holder: string,
  evidence: LogEvidence,
  hasPermission: (holder: string, verb: string, group: string, resource: string) => boolean,
): string | undefined {
  const { log, damagedUsers } = evidence
  const subject = subjectOfHolder(holder)
  const name = displayText(`${subject.kind} ${formatSubjectName(subject)}`)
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

function isDropped(holder: string, evidence: LogEvidence, verb: string, apiGroup: string, resource: string): boolean {
  const senders = listSenders([holder], evidence.log)
  const namespace = findResourceInGroup(apiGroup, resource)?.namespaced ? undefined : ''
  const target = { senders, verb, apiGroup, resource, subresource: '', names: [], namespace }
  return evidence.findDroppingRule(target) !== undefined
}
