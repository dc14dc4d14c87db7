import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { EffectiveRule } from '../evaluate/aggregate.ts'
import { listCloudSubjects } from '../evaluate/cloud-subjects.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from '../evaluate/rbac-index.ts'

/** One rule that a user or group has through a binding. */
export interface GrantedRule extends MatchedSubject {
  given: GrantedRole
  effective: EffectiveRule
}

/** The permissions of a user or group, with the bindings that grant them. */
export interface Granted {
  rules: readonly GrantedRule[]
  /** The number of further rules, above INPUT_LIMITS.listedPermissions. */
  leftOut: number
  /** Bindings that may allow more: the role is missing or incomplete in the files, or a template fills in the subject. */
  unknown: readonly (MatchedSubject & { given: GrantedRole })[]
}

/** Every rule of every binding that matches the user or one of the groups, in the order of the bindings. */
export function collectGrants(user: string | undefined, groups: readonly string[], index: RbacIndex): Granted {
  const { certain, possible } = listCloudSubjects(user, index)
  const matchedSubjects = [
    ...certain,
    ...(user === undefined ? [] : index.boundUser(user)),
    ...groups.flatMap(group => index.boundGroup(group)),
  ]
  const sortedSubjects = distinct(matchedSubjects).sort((a, b) => orderOf(index, a) - orderOf(index, b))
  const withRole = (boundSubject: MatchedSubject) => ({ ...boundSubject, given: index.roleOf(boundSubject.binding) })
  const grants = sortedSubjects.map(withRole)
  const certainBindings = new Set(sortedSubjects.map(({ binding }) => binding))
  const templatedSubjects = distinct([...index.possiblyBound(user, groups), ...possible]).filter(
    ({ binding }) => !certainBindings.has(binding),
  )
  return {
    ...rulesIn(grants),
    unknown: [...grants.filter(grant => !grant.given.complete), ...templatedSubjects.map(withRole)],
  }
}

/** Flattens the bound roles (`given`) into their rules that have an effect. Rules beyond the limit are only counted. */
function rulesIn(grants: readonly (MatchedSubject & { given: GrantedRole })[]): Pick<Granted, 'rules' | 'leftOut'> {
  const rules: GrantedRule[] = []
  let omittedCount = 0
  for (const grant of grants) {
    for (const effectiveRule of grant.given.rules) {
      if (!hasEffect(effectiveRule, grant)) continue
      if (rules.length < INPUT_LIMITS.listedPermissions) rules.push({ ...grant, effective: effectiveRule })
      else omittedCount++
    }
  }
  return { rules, leftOut: omittedCount }
}

/** A binding that matches the user several times grants its role once. */
function distinct(bound: readonly MatchedSubject[]): MatchedSubject[] {
  const byBinding = new Map<MatchedSubject['binding'], MatchedSubject>()
  for (const boundSubject of bound)
    if (!byBinding.has(boundSubject.binding)) byBinding.set(boundSubject.binding, boundSubject)
  return [...byBinding.values()]
}

const orderOf = ({ order }: RbacIndex, { binding }: MatchedSubject): number => order.get(binding) ?? 0

/** A RoleBinding cannot grant access to URLs. */
const hasEffect = ({ rule }: EffectiveRule, { binding }: MatchedSubject): boolean =>
  binding.model.kind === 'ClusterRoleBinding' || rule.nonResourceURLs.length === 0
