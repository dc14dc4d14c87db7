import { INPUT_LIMITS } from '../../../base/limits.ts'
import type { EffectiveRule } from '../aggregate.ts'
import type { GrantedRole, MatchedSubject, RbacIndex } from '../rbac-index.ts'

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
  const bound = [
    ...(user === undefined ? [] : index.boundUser(user)),
    ...groups.flatMap(group => index.boundGroup(group)),
  ]
  const inOrder = distinct(bound).sort((a, b) => orderOf(index, a) - orderOf(index, b))
  const withRole = (boundSubject: MatchedSubject) => ({ ...boundSubject, given: index.roleOf(boundSubject.binding) })
  const given = inOrder.map(withRole)
  const isKnown = new Set(inOrder.map(({ binding }) => binding))
  const possible = distinct(index.possiblyBound(user, groups)).filter(({ binding }) => !isKnown.has(binding))
  return {
    ...rulesIn(given),
    unknown: [...given.filter(grant => !grant.given.complete), ...possible.map(withRole)],
  }
}

function rulesIn(given: readonly (MatchedSubject & { given: GrantedRole })[]): Pick<Granted, 'rules' | 'leftOut'> {
  const rules: GrantedRule[] = []
  let leftOut = 0
  for (const grant of given) {
    for (const effective of grant.given.rules) {
      if (!hasEffect(effective, grant)) continue
      if (rules.length < INPUT_LIMITS.listedPermissions) rules.push({ ...grant, effective })
      else leftOut++
    }
  }
  return { rules, leftOut }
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
