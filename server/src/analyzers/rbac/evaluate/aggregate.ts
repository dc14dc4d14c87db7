import { compareAscending } from '../../../base/compare.ts'
import { INPUT_LIMITS } from '../../../base/limits.ts'
import { memoize, once } from '../../../base/memoize.ts'
import { type LabelSelector, selectsLabels } from '../../../objects/selectors.ts'
import type { AggregationRule, AnyRole, IndexedRole, PolicyRule } from '../model/model.ts'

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
  /** Whether aggregation stopped at INPUT_LIMITS.aggregation, so `rules` may be incomplete. */
  isCut: boolean
}

/**
 * Returns a cached function that computes a role's rules after ClusterRole aggregation.
 * It mirrors pkg/controller/clusterroleaggregation: for each selector, it collects the rules of the matching
 * ClusterRoles in name order, without duplicates. These replace the role's own rules, unless nothing is collected,
 * because the controller's server-side apply then has no rules. If roles select each other, the cycle is broken with
 * the rules as written in the file.
 */
export function createAggregation(
  roles: readonly IndexedRole[],
  defaults: () => readonly AnyRole[],
  defaultOf: (role: AnyRole) => AnyRole | undefined,
): (role: AnyRole) => AggregatedRules {
  const keyOf = memoize(serializeRoleRule)
  const rulesCache = new Map<AnyRole, AggregatedRules>()
  const clusterRoles = once(() =>
    byName([...roles.map(role => ({ model: role.model, role })), ...defaults().map(model => ({ model }))]),
  )
  // kubectl apply merges a role into the default role with its name, which keeps its labels and its aggregationRule. A
  // role with a uid comes from a cluster, and is already merged.
  const mergedDefaultOf = (role: AnyRole) => (role.metadata.uid === '' ? defaultOf(role) : undefined)
  const labelsOf = memoize(
    (role: AnyRole) => new Map([...(mergedDefaultOf(role)?.metadata.labels ?? []), ...role.metadata.labels]),
  )
  let remainingBudget: number = INPUT_LIMITS.aggregation.rules
  const gather = (role: AnyRole, selectors: readonly LabelSelector[], depth: number): AggregatedRules => {
    const rules = new Map<string, EffectiveRule>()
    let isCut = depth === INPUT_LIMITS.aggregation.depth
    for (const selector of isCut ? [] : selectors) {
      for (const from of clusterRoles()) {
        if (from.model === role || !selectsLabels(selector, labelsOf(from.model))) continue
        if (remainingBudget <= 0) return { rules: [...rules.values()], isCut: true }
        const source = aggregate(from.model, depth + 1)
        isCut ||= source.isCut
        remainingBudget -= 1 + source.rules.length
        for (const { rule, from: originalRole } of source.rules)
          if (!rules.has(keyOf(rule)))
            rules.set(keyOf(rule), { rule, index: rules.size, from: originalRole ?? from.role })
      }
    }
    return { rules: [...rules.values()], isCut }
  }
  const aggregate = (role: AnyRole, depth: number): AggregatedRules => {
    const cachedRules = rulesCache.get(role)
    if (cachedRules) return cachedRules
    const writtenRules = { rules: role.rules.map((rule, index) => ({ rule, index, from: undefined })), isCut: false }
    rulesCache.set(role, writtenRules)
    const aggregation = aggregationOf(role) ?? aggregationOf(mergedDefaultOf(role))
    if (!aggregation) return writtenRules
    const gatheredRules = gather(role, aggregation.clusterRoleSelectors, depth)
    const finalRules = gatheredRules.rules.length === 0 && !gatheredRules.isCut ? writtenRules : gatheredRules
    rulesCache.set(role, finalRules)
    return finalRules
  }
  return role => aggregate(role, 0)
}

const aggregationOf = (role: AnyRole | undefined): AggregationRule | undefined =>
  role?.kind === 'ClusterRole' ? role.aggregationRule : undefined

/** A ClusterRole that an aggregationRule can select. `role` is set if it is defined in the files. */
interface AggregatedRole {
  model: AnyRole
  role?: IndexedRole
}

const byName = (sources: readonly AggregatedRole[]): AggregatedRole[] =>
  sources
    .filter(({ model }) => model.kind === 'ClusterRole')
    .sort((a, b) => compareAscending(a.model.metadata.name, b.model.metadata.name))

export const serializeRoleRule = ({
  verbs,
  apiGroups,
  resources,
  resourceNames,
  nonResourceURLs,
}: PolicyRule): string => JSON.stringify([verbs, apiGroups, resources, resourceNames, nonResourceURLs])
