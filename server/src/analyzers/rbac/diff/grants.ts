/** Who has which rules, for comparing two versions. */

import type { PermissionChange } from '../../../api/diff.ts'
import { distinctBy } from '../../../base/distinct-by.ts'
import { groupBy } from '../../../base/group-by.ts'
import { memoize, memoizeByObject } from '../../../base/memoize.ts'
import { groupsOfUser, impliedGroups } from '../../../kubernetes/identities.ts'
import { canDifferFromText } from '../../../objects/object.ts'
import { USER_FACING_ROLES } from '../default-roles.ts'
import { namespaceOfRbacObject, userOfAccountSubject } from '../defaults.ts'
import { distinctRoleRules } from '../distinct-rules.ts'
import { formatUnknownRole } from '../explain/trace/binding-step.ts'
import type { PolicyRule } from '../model.ts'
import { unknownGrantReason } from '../permissions/permissions.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from '../rbac-index.ts'
import { listPossibleSubjects } from '../templated.ts'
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
  /** What decides whether the holder has it at all. */
  condition?: string
}

/** By holder. */
export function groupGrantsByHolder(index: RbacIndex): ReadonlyMap<string, Grant[]> {
  const bound = index.bindings.flatMap(binding => {
    const { namespace, model } = binding
    const given = index.roleOf(binding)
    const grants = listPossibleSubjects(binding).flatMap((subject): Grant[] => {
      const user = subject.kind === 'ServiceAccount' ? userOfAccountSubject(subject, model) : subject.name
      const holder = `${subject.kind === 'Group' ? 'Group' : 'User'} ${user}`
      return user ? [{ holder, namespace, given, bound: { binding, subject } }] : []
    })
    return distinctBy(grants, ({ holder, bound }) => `${holder} ${bound && serializeBindingUnknowns(bound)}`)
  })
  const byDefault = [...index.defaults.values()].flatMap(({ model, subjects }) => {
    const namespace = namespaceOfRbacObject(model)
    const given = () => index.resolve({ kind: model.kind, name: model.metadata.name }, namespace)
    return subjects.map(holder => ({ holder, namespace, given: given(), bound: undefined }))
  })
  // Every cluster can have bindings for these roles.
  const userFacing = USER_FACING_ROLES.map(({ name }) => ({
    holder: holderOfRole(name),
    namespace: '',
    given: index.resolve({ kind: 'ClusterRole', name }, ''),
    bound: undefined,
  }))
  const restored = bound.flatMap(grant => restoredGrant(grant, index))
  return groupBy([...bound, ...byDefault, ...userFacing, ...restored], ({ holder }) => holder)
}

export const holderOfRole = (name: string): string => `ClusterRole ${name}`

const AUTOUPDATE = 'rbac.authorization.kubernetes.io/autoupdate'

/** Files cannot take rules from a default role for good (k8s.io/component-helpers, auth/rbac/reconciliation). */
function restoredGrant(grant: Grant, index: RbacIndex): Grant[] {
  const { role, title } = grant.given
  const defaultRole = role && index.defaults.get(title)
  if (!defaultRole || role.model.metadata.annotations.get(AUTOUPDATE) === 'false') return []
  const given = { title, role: undefined, isDefault: true, rules: index.rulesOf(defaultRole), complete: true }
  return [{ ...grant, given, isRestored: true }]
}

/** Whether what is bound in one namespace, or in all, counts in this one. */
export const appliesInNamespace = (bound: { namespace: string }, namespace: string): boolean =>
  bound.namespace === '' || bound.namespace === namespace

/** Finds the grants that count in a namespace, in their order, without reading those of other namespaces. */
export function indexGrantsByNamespace(grants: readonly Grant[]): (namespace: string) => readonly Grant[] {
  const byNamespace = groupBy([...grants.entries()], ([, { namespace }]) => namespace)
  return memoize(namespace =>
    [...new Set(['', namespace])]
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

/** Leaves out each grant that grants the same role in the same namespace as an earlier one, and is as certain. */
export const distinctGrants = memoizeByObject((grants: readonly Grant[]): Grant[] => {
  const numberOf = createNumbering()
  return distinctBy(grants, grant => {
    const { given, namespace, bound } = grant
    const isTemplate = bound !== undefined && canDifferFromText(bound.binding.object)
    const unknowns = [isTemplate, bound ? serializeBindingUnknowns(bound) : '', describeGrantGaps(grant)]
    return JSON.stringify([numberOf(given.role), given.title, namespace, unknowns])
  })
})

/** Numbers objects for a key. Titles are for people, and two roles can have the same one. */
export function createNumbering(): (object: object | undefined) => number {
  let count = 0
  return memoize(() => count++)
}

/** Without repetitions. */
export const rulesOfGrants = memoizeByObject((grants: readonly Grant[]): PolicyRule[] => {
  const lists = new Set(grants.map(({ given }) => given.rules))
  return distinctRoleRules([...lists].flatMap(list => list.map(({ rule }) => rule)))
})

export const nameOfHolder = (holder: string): string => holder.slice(holder.indexOf(' ') + 1)

export function subjectOfHolder(holder: string): PermissionChange['subject'] {
  const name = nameOfHolder(holder)
  if (holder.startsWith('Group ')) return { kind: 'Group', name }
  if (holder === holderOfRole(name)) return { kind: 'ClusterRole', name }
  // The namespace can be that of the files, or one that a template fills in, so it is not validated.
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
