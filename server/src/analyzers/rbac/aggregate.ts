import { memoize } from '../../base/memoize.ts'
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

/** The depth of aggregated roles that select aggregated roles; real clusters have at most three. */
const MAX_DEPTH = 30
/** The number of roles and rules that are read in total: thousands of roles may each select all the others. */
const MAX = 2_000_000

type RulesOf = (role: AnyRole) => readonly EffectiveRule[]

/**
 * The rules that the aggregation controller writes (pkg/controller/clusterroleaggregation): for one selector after
 * the other, the rules of the ClusterRoles that it selects, in the order of their names, each rule once. A role's own rules
 * are overwritten. Each role is computed once, on demand; roles that select each other get the rules in the file.
 */
export function createAggregation(roles: readonly IndexedRole[], defaults: () => readonly AnyRole[]): RulesOf {
  const keyOf = memoize(serializeRoleRule)
  const known = new Map<AnyRole, readonly EffectiveRule[]>()
  let clusterRoles: readonly AggregatedRole[] | undefined
  let left = MAX
  const selected = (selector: LabelSelector, self: ClusterRole): AggregatedRole[] => {
    clusterRoles ??= byName([
      ...roles.map(role => ({ model: role.model, role })),
      ...defaults().map(model => ({ model })),
    ])
    left -= clusterRoles.length
    return clusterRoles.filter(({ model }) => model !== self && selects(selector, model.metadata.labels))
  }
  const gather = (role: ClusterRole, selectors: readonly LabelSelector[], depth: number): EffectiveRule[] => {
    const rules = new Map<string, EffectiveRule>()
    for (const from of selectors.flatMap(selector => selected(selector, role))) {
      for (const { rule, from: first } of rulesOf(from.model, depth + 1)) {
        if (left-- <= 0) break
        const key = keyOf(rule)
        if (!rules.has(key)) rules.set(key, { rule, index: rules.size, from: first ?? from.role })
      }
    }
    return [...rules.values()]
  }
  const rulesOf = (role: AnyRole, depth: number): readonly EffectiveRule[] => {
    const found = known.get(role)
    if (found) return found
    const own = role.rules.map((rule, index): EffectiveRule => ({ rule, index, from: undefined }))
    known.set(role, own)
    if (role.kind === 'Role' || !role.aggregationRule || depth === MAX_DEPTH || left <= 0) return own
    const gathered = gather(role, role.aggregationRule.clusterRoleSelectors, depth)
    known.set(role, gathered)
    return gathered
  }
  return role => rulesOf(role, 0)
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
