/** Collects the roles of each holder (a user, group or default role). */

import type { PermissionChange } from '../../../../api/diff.ts'
import { distinctBy } from '../../../../base/distinct-by.ts'
import { memoize, memoizeByObject } from '../../../../base/memoize.ts'
import { groupsOfUser, impliedGroups } from '../../../../kubernetes/identities.ts'
import type { KubernetesObject } from '../../../../objects/object.ts'
import { canDifferFromText } from '../../../../objects/object.ts'
import type { Path } from '../../../../yaml/path.ts'
import { matchesScopePattern } from '../../evaluate/cloud-bindings.ts'
import { listSubjectsOfIdentity } from '../../evaluate/cloud-subjects.ts'
import { distinctRoleRules } from '../../evaluate/distinct-rules.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from '../../evaluate/rbac-index.ts'
import { formatUnknownRole, unknownGrantReason } from '../../evaluate/results.ts'
import { USER_FACING_ROLES } from '../../model/default-roles.ts'
import { namespaceOfRbacObject, userOfAccountSubject } from '../../model/defaults.ts'
import type { PolicyRule } from '../../model/model.ts'
import { listPossibleSubjects } from '../../model/templated.ts'
import { serializeBindingUnknowns } from './unknown-values.ts'

/** A role that a subject has. */
export interface Grant {
  /** "User system:serviceaccount:shop:web", "Group dev", or "ClusterRole view" for everyone with this role. */
  holder: string
  /** "" for all. */
  namespace: string
  given: GrantedRole
  /** undefined if every cluster has the binding. */
  bound: MatchedSubject | undefined
  /** The files replace this default role, and kube-apiserver adds these rules again when it starts. */
  isRestored?: boolean
  /** Where a cloud's identity gets the group or the name that is bound. */
  membership?: { object: KubernetesObject; path: Path }
  /** The unknown fact on which the grant depends, as text for a message. */
  condition?: string
}

/**
 * Returns the roles that each holder has, keyed like "User alice", "Group dev" or "ClusterRole view". They come from
 * the bindings in the files, the default bindings, and the roles view, edit and admin, which count as holders
 * themselves.
 */
export const groupGrantsByHolder = memoizeByObject((index: RbacIndex): ReadonlyMap<string, Grant[]> => {
  const bound = index.bindings.flatMap(binding => {
    const { namespace, model } = binding
    const grantedRole = index.roleOf(binding)
    const grants = listPossibleSubjects(binding).flatMap((subject): Grant[] => {
      const user = subject.kind === 'ServiceAccount' ? userOfAccountSubject(subject, model) : subject.name
      const holder = `${subject.kind === 'Group' ? 'Group' : 'User'} ${user}`
      return user ? [{ holder, namespace, given: grantedRole, bound: { binding, subject } }] : []
    })
    return distinctBy(grants, ({ holder, bound }) => `${holder} ${bound && serializeBindingUnknowns(bound)}`)
  })
  const defaultGrants = [...index.defaults.values()].flatMap(({ model, subjects }) => {
    const namespace = namespaceOfRbacObject(model)
    const grantedRole = () => index.resolve({ kind: model.kind, name: model.metadata.name }, namespace)
    return subjects.map(holder => ({ holder, namespace, given: grantedRole(), bound: undefined }))
  })
  // Every cluster can have bindings for these roles.
  const userFacingGrants = USER_FACING_ROLES.map(({ name }) => ({
    holder: holderOfRole(name),
    namespace: '',
    given: index.resolve({ kind: 'ClusterRole', name }, ''),
    bound: undefined,
  }))
  // If the files replace a default role, kube-apiserver adds its default rules again on startup.
  const restoredGrants = bound.flatMap(grant => restoredGrant(grant, index))
  const ofMembers = index.cloudIdentities
    .flatMap(identity => listSubjectsOfIdentity(identity, index))
    .filter(({ binding }) => !binding.cloudGrant)
    .map(({ identity: { principal, object }, path, ...match }) => ({
      holder: `User ${principal}`,
      namespace: match.binding.namespace,
      given: index.roleOf(match.binding),
      bound: match,
      membership: { object, path },
    }))
  return Map.groupBy(
    [...bound, ...ofMembers, ...defaultGrants, ...userFacingGrants, ...restoredGrants],
    ({ holder }) => holder,
  )
})

export const holderOfRole = (name: string): string => `ClusterRole ${name}`

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate'

/**
 * Returns an extra grant with the built-in rules if the files replace a default role, because kube-apiserver restores
 * them at startup (k8s.io/component-helpers, auth/rbac/reconciliation).
 */
function restoredGrant(grant: Grant, index: RbacIndex): Grant[] {
  const { role, title } = grant.given
  const defaultRole = role && index.defaults.get(title)
  if (!defaultRole || role.model.metadata.annotations.get(AUTOUPDATE) === 'false') return []
  const given = { title, role: undefined, isDefault: true, rules: index.rulesOf(defaultRole), complete: true }
  return [{ ...grant, given, isRestored: true }]
}

/** Checks whether a grant is cluster-wide or in the given namespace. */
export const appliesInNamespace = (bound: { namespace: string }, namespace: string): boolean =>
  bound.namespace === '' || bound.namespace === namespace

/** Returns a cached lookup of the grants that apply in a namespace, in their original order. */
export function indexGrantsByNamespace(grants: readonly Grant[]): (namespace: string) => readonly Grant[] {
  const byNamespace = Map.groupBy([...grants.entries()], ([, { namespace }]) => namespace)
  const patterns = [...byNamespace.keys()].filter(scope => scope.includes('*'))
  return memoize(namespace =>
    [...new Set(['', namespace, ...patterns.filter(pattern => matchesScopePattern(pattern, namespace))])]
      .flatMap(scope => byNamespace.get(scope) ?? [])
      .sort(([a], [b]) => a - b)
      .map(([, grant]) => grant),
  )
}

/** Why the role can grant more than its known rules. */
export function describeGrantGaps({ given, bound, condition }: Grant): string[] {
  if (bound) return given.complete ? [] : [unknownGrantReason({ ...bound, given })]
  const hasGap = condition === undefined ? given.isCut : !given.complete
  return hasGap ? [`the rules of ${given.title}, ${formatUnknownRole(given)}`] : []
}

/** Removes duplicate grants, which have the same role, namespace and unknown values. */
export const distinctGrants = memoizeByObject((grants: readonly Grant[]): Grant[] => {
  const numberOf = createNumbering()
  return distinctBy(grants, grant => {
    const { given, namespace, bound } = grant
    const isTemplate = bound !== undefined && canDifferFromText(bound.binding.object)
    const unknowns = [isTemplate, bound ? serializeBindingUnknowns(bound) : '', describeGrantGaps(grant)]
    return JSON.stringify([numberOf(given.role), given.title, namespace, unknowns])
  })
})

/**
 * Returns a function that assigns each object a unique number, for use in keys. Titles do not work, because two roles
 * can have the same title.
 */
export function createNumbering(): (object: object | undefined) => number {
  let count = 0
  return memoize(() => count++)
}

/** Returns the rules of all grants, without duplicates. */
export const rulesOfGrants = memoizeByObject((grants: readonly Grant[]): PolicyRule[] => {
  const lists = new Set(grants.map(({ given }) => given.rules))
  return distinctRoleRules([...lists].flatMap(list => list.map(({ rule }) => rule)))
})

export const nameOfHolder = (holder: string): string => holder.slice(holder.indexOf(' ') + 1)

export function subjectOfHolder(holder: string): PermissionChange['subject'] {
  const name = nameOfHolder(holder)
  if (holder.startsWith('Group ')) return { kind: 'Group', name }
  if (holder === holderOfRole(name)) return { kind: 'ClusterRole', name }
  // The namespace is not validated, because it can be FILES_NAMESPACE or a template placeholder.
  const [, namespace, account] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(name) ?? []
  return namespace && account ? { kind: 'ServiceAccount', name: account, namespace } : { kind: 'User', name }
}

/** The holder, and the groups that all of its members are in. */
export function listHolderAndGroups(holder: string): string[] {
  const name = nameOfHolder(holder)
  if (holder === holderOfRole(name)) return [holder]
  const groups = holder.startsWith('User ')
    ? impliedGroups(name)
    : groupsOfUser('', name.startsWith('system:serviceaccounts:') ? [name, 'system:serviceaccounts'] : [name])
  return [...new Set([holder, ...groups.map(group => `Group ${group}`)])]
}
