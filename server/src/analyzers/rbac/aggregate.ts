import { INPUT_LIMITS } from '../../base/limits.ts'
import { memoize, once } from '../../base/memoize.ts'
import { type LabelSelector, selects } from '../../objects/selectors.ts'
import type { AnyRole, ClusterRole, IndexedRole, PolicyRule } from './model.ts'

/** A rule of a role as the authorizer sees it. */
export interface EffectiveRule {
  rule: PolicyRule
  /** 0-based, in the role that is bound. */
  index: number
  /** The ClusterRole that it comes from; undefined for the role's own rules, and for those of default roles. */
  from: IndexedRole | undefined
}

/** The rules of a role after aggregation. */
export interface AggregatedRules {
  rules: readonly EffectiveRule[]
  /** INPUT_LIMITS.aggregation applies, so the role can have other rules. */
  isCut: boolean
}

/**
 * The rules that the aggregation controller writes (pkg/controller/clusterroleaggregation): for one selector after
 * the other, the rules of the ClusterRoles that it selects, in the order of their names, each rule once. A role's own rules
 * are overwritten. Each role is computed once, on demand; roles that select each other get the rules in the file.
 */
export function createAggregation(
  roles: readonly IndexedRole[],
  defaults: () => readonly AnyRole[],
): (role: AnyRole) => AggregatedRules {
  const keyOf = memoize(serializeRoleRule)
  const known = new Map<AnyRole, AggregatedRules>()
  const clusterRoles = once(() =>
    byName([...roles.map(role => ({ model: role.model, role })), ...defaults().map(model => ({ model }))]),
  )
  let left: number = INPUT_LIMITS.aggregation.rules
  const gather = (role: ClusterRole, selectors: readonly LabelSelector[], depth: number): AggregatedRules => {
    const rules = new Map<string, EffectiveRule>()
    let isCut = depth === INPUT_LIMITS.aggregation.depth
    for (const selector of isCut ? [] : selectors) {
      for (const from of clusterRoles()) {
        if (from.model === role || !selects(selector, from.model.metadata.labels)) continue
        if (left <= 0) return { rules: [...rules.values()], isCut: true }
        const source = aggregate(from.model, depth + 1)
        isCut ||= source.isCut
        left -= 1 + source.rules.length
        for (const { rule, from: first } of source.rules)
          if (!rules.has(keyOf(rule))) rules.set(keyOf(rule), { rule, index: rules.size, from: first ?? from.role })
      }
    }
    return { rules: [...rules.values()], isCut }
  }
  const aggregate = (role: AnyRole, depth: number): AggregatedRules => {
    const found = known.get(role)
    if (found) return found
    const own = { rules: role.rules.map((rule, index) => ({ rule, index, from: undefined })), isCut: false }
    known.set(role, own)
    if (role.kind === 'Role' || !role.aggregationRule) return own
    const gathered = gather(role, role.aggregationRule.clusterRoleSelectors, depth)
    known.set(role, gathered)
    return gathered
  }
  return role => aggregate(role, 0)
}

/** A ClusterRole whose rules others get; `role` if it is in the files. */
interface AggregatedRole {
  model: AnyRole
  role?: IndexedRole
}

const byName = (sources: readonly AggregatedRole[]): AggregatedRole[] =>
  sources
    .filter(({ model }) => model.kind === 'ClusterRole')
    .sort((a, b) => compare(a.model.metadata.name, b.model.metadata.name))

const compare = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0)

const serializeRoleRule = ({ verbs, apiGroups, resources, resourceNames, nonResourceURLs }: PolicyRule): string =>
  JSON.stringify([verbs, apiGroups, resources, resourceNames, nonResourceURLs])
