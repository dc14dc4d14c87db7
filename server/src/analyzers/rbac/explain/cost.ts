import type { EffectiveRule } from '../aggregate.ts'
import type { MatchedSubject, RbacIndex } from '../rbac-index.ts'

/** The same index, and the cost (see Steps) of comparing a request with what it has returned since the last call. */
export function withCost(index: RbacIndex): { index: RbacIndex; takeCost(): number } {
  const compared = new Set<readonly EffectiveRule[]>()
  // The rules of the user's own roles are also searched for the nearest miss, which takes much longer.
  const own = new Set<readonly EffectiveRule[]>()
  let bindings = 0
  const asOwn = <T extends readonly MatchedSubject[]>(bound: T): T => {
    for (const { binding } of bound) own.add(index.roleOf(binding).rules)
    return bound
  }
  return {
    index: {
      ...index,
      boundUser: user => asOwn(index.boundUser(user)),
      boundGroup: group => asOwn(index.boundGroup(group)),
      roleOf(binding) {
        const given = index.roleOf(binding)
        bindings++
        compared.add(given.rules)
        return given
      },
      rulesOf(role) {
        const rules = index.rulesOf(role)
        compared.add(rules)
        return rules
      },
    },
    takeCost() {
      let cost = 3 * bindings + (index.bindings.length + index.roles.length) / 20
      for (const rules of compared) for (const one of rules) cost += itemsIn(one) / 30
      for (const rules of own) cost += 3 * rules.length
      own.clear()
      compared.clear()
      bindings = 0
      return cost
    },
  }
}

const itemsIn = ({ rule }: EffectiveRule): number =>
  1 +
  rule.verbs.length +
  rule.apiGroups.length +
  rule.resources.length +
  rule.resourceNames.length +
  rule.nonResourceURLs.length
