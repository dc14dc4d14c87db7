/** Finds out who has each role, and what a log shows about these subjects. */

import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { parseServiceAccountUser } from '../../../../kubernetes/identities.ts'
import { canDifferFromText, hasUnknownChanges } from '../../../../objects/object.ts'
import type { Senders } from '../../../contract/usage.ts'
import { hasVerbOn } from '../../analysis/admin-paths/held-permissions.ts'
import { type Grant, groupGrantsByHolder, listHolderAndGroups } from '../../analysis/grants/grants.ts'
import { type EffectiveRule, serializeRoleRule } from '../../evaluate/aggregate.ts'
import { type MatchedSubject, type RbacIndex, rbacObjectTitle } from '../../evaluate/rbac-index.ts'
import type { IndexedRole } from '../../model/model.ts'
import type { RareTask } from './hidden-uses.ts'
import type { IsUnplaced, LogEvidence } from './log-evidence.ts'
import type { LoggedUse, LoggedUses } from './logged-uses.ts'
import { findReviewDoubts, listReviewers, REVIEW_GROUP, REVIEWS } from './reviewers.ts'
import {
  findIdleDoubt,
  findParameterDoubt,
  findSubjectDoubt,
  findTaskDoubt,
  isDropped,
  isUseOfRole,
  listSenders,
} from './subject-doubts.ts'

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
  /** Why a permission that a proxy's configuration names cannot be unused. */
  doubtOfNamed: string | undefined
  /** The namespaces in which the log has an account that is bound where no file says. */
  loggedNamespaces: readonly string[]
}

export function createRoleUsersFinder(
  index: RbacIndex,
  { evidence, isUnplaced, tasks }: { evidence: LogEvidence; isUnplaced: IsUnplaced; tasks: readonly RareTask[] },
): (role: IndexedRole) => RoleUsers {
  const { log } = evidence
  const grantsByHolder = groupGrantsByHolder(index)
  const grantsByRules = Map.groupBy([...grantsByHolder.values()].flat(), ({ given }) => given.rules)
  const aggregates = [...grantsByRules.keys()].filter(rules => rules.some(({ from }) => from))
  const hasPermission = (holder: string, verb: string, group: string, resource: string) =>
    listHolderAndGroups(holder).some(member =>
      grantsByHolder
        .get(member)
        ?.some(({ given }) => given.rules.some(({ rule }) => hasVerbOn(rule, verb, group, resource))),
    )
  const doubtAbout = memoize(
    (holder: string) =>
      findSubjectDoubt(holder, evidence, hasPermission) ??
      findIdleDoubt(holder, grantsByHolder.get(holder) ?? [], log) ??
      findTaskDoubt(holder, tasks),
  )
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
    const movedUses = grants.flatMap(({ bound }) =>
      bound && movesWithBinding(bound, isUnplaced) ? log.ofAccountName(bound.subject.name) : [],
    )
    const namedUses = [
      ...[...new Set([ownTitle, ...grants.map(({ given }) => given.title)])].flatMap(log.ofRole),
      ...movedUses,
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
      doubtOfGet:
        reviewDoubts.ofGet ?? holders.map(holder => findParameterDoubt(holder, log, hasPermission)).find(Boolean),
      doubtOfNamed: reviewDoubts.ofNamed,
      loggedNamespaces: listNamespacesOfUses(
        [...movedUses, ...listUsesOfChartAccounts(grants, log)].filter(use => isUseOfRole(use, role)),
      ),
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

function findRoleDoubt({ object, model }: IndexedRole, grants: readonly Grant[]): string | undefined {
  if (model.incomplete || canDifferFromText(object) || hasUnknownChanges(object))
    return 'a template or a patch decides a part of the role'
  const defaultGrant = grants.find(({ bound }) => !bound)
  if (defaultGrant) return `it is part of the default ${defaultGrant.given.title}`
  const isAggregated = grants.some(({ given }) => given.role?.model !== model)
  if (!isAggregated && model.metadata.labels.keys().some(key => key.includes('aggregat')))
    return 'a role outside of these files may aggregate it'
  return grants.length === 0 ? 'no binding in these files grants the role' : undefined
}

/** Helm installs a chart in "default" if nothing names its namespace. An account that is really there does not move. */
const listUsesOfChartAccounts = (grants: readonly Grant[], log: LoggedUses): LoggedUse[] =>
  grants.flatMap(({ bound }) => (bound?.subject.namespace === 'default' ? log.ofAccountName(bound.subject.name) : []))

/** Every namespace has the account "default", so its requests place nothing. */
function listNamespacesOfUses(uses: readonly LoggedUse[]): string[] {
  const accounts = uses.flatMap(({ request }) => parseServiceAccountUser(request.user ?? '') ?? [])
  return [...new Set(accounts.flatMap(({ name, namespace }) => (name === 'default' ? [] : namespace)))]
}
