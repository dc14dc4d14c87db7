import type { ApiRequest } from '../../../../api/request.ts'
import { listAnd } from '../../../../base/wording.ts'
import type { Minor } from '../../../../kubernetes/version.ts'
import { normalizeRequest } from '../../../../request/model/normalize.ts'
import { atValue } from '../../../../yaml/path.ts'
import { defineCheck } from '../../../contract/rule.ts'
import { joinShortList, unquoted } from '../../../shared/quoting.ts'
import { findBlindSpots } from '../../analysis/coverage/recorded.ts'
import { isLoggingRule } from '../../analysis/stages/stages.ts'
import { CONDITIONS, isUrlRule, resourceEntryMatches } from '../../evaluate/conditions.ts'
import { compileAuditPolicy, type Evaluate } from '../../evaluate/evaluate.ts'
import type { AuditPolicy, AuditRule, GroupResources } from '../../model/model.ts'

export const unloggedSubresourcesCheck = defineCheck<AuditPolicy>()({
  messages: {
    missing:
      '"{resource}" does not include its subresources, and no rule logs {missing}. Add {which} should be logged.',
  },
  check(policy, { report, version, memo }) {
    if (policy.incomplete) return
    const expected = EXPECTED.filter(subresource => canBeLost(policy.rules, subresource, version))
    const spots = memo(findBlindSpots)
    const evaluate = compileAuditPolicy(policy, version)
    const reported = new Set<ExpectedSubresource>()
    for (const { rule, entry, resource, index } of policy.rules.filter(isLoggingRule).flatMap(itemsOf)) {
      const missing = expected.filter(
        subresource =>
          subresource.group === entry.group &&
          subresource.resource === resource &&
          !reported.has(subresource) &&
          isLost(policy, evaluate, { rule, entry }, subresource, spots),
      )
      if (missing.length === 0) continue
      for (const subresource of missing) reported.add(subresource)
      const names = missing.map(({ subresource }) => `${resource}/${subresource}`)
      const path = [...entry.path, 'resources']
      const changes = names.map(value => ({ op: 'append' as const, path, value }))
      const which = names.length > 1 ? 'those that' : 'it if it'
      const fixes = [{ title: `Add ${listAnd(names)}`, preferred: true, changes }]
      report(
        'missing',
        atValue([...path, index]),
        { resource, missing: joinShortList(names, 'and', unquoted), which },
        { preset: 'security', fixes },
      )
    }
  },
})

/** Finds the rule's first mention of each resource in `EXPECTED`. */
function itemsOf(rule: AuditRule) {
  const items = rule.resources.flatMap(entry =>
    RESOURCES.map(resource => ({ rule, entry, resource, index: entry.resources.indexOf(resource) })),
  )
  const named = Map.groupBy(
    items.filter(({ index }) => index >= 0),
    ({ entry, resource }) => `${entry.group}/${resource}`,
  )
  return Array.from(named.values()).flatMap(([first]) => first ?? [])
}

/**
 * A fast prefilter for `isLost`. Returns false if the policy has a logging catch-all rule and no rule with level None
 * can match the subresource.
 */
function canBeLost(rules: readonly AuditRule[], expected: ExpectedSubresource, version: Minor): boolean {
  const request = normalizeRequest({
    user: '',
    verb: '',
    apiGroup: expected.group,
    resource: expected.resource,
    subresource: expected.subresource,
  })
  const mayMatchSubresource = ({ resources }: AuditRule) =>
    resources.length === 0 ||
    resources.some(entry => resourceEntryMatches({ ...entry, resourceNames: [] }, request, version))
  return (
    !rules.some(rule => isLoggingRule(rule) && CONDITIONS.every(({ given: isSetIn }) => !isSetIn(rule))) ||
    rules.some(rule => !isLoggingRule(rule) && !isUrlRule(rule) && mayMatchSubresource(rule))
  )
}

/**
 * Checks whether the rule logs a resource while the same request for its subresource goes unlogged. Returns false if
 * the dropping rule lists the subresource explicitly, or is already reported as a blind spot.
 */
function isLost(
  policy: AuditPolicy,
  evaluate: Evaluate,
  { rule, entry }: { rule: AuditRule; entry: GroupResources },
  expected: ExpectedSubresource,
  blindSpotsByRule: ReadonlyMap<number, unknown>,
): boolean {
  const verb = expected.verbs.find(expectedVerb => rule.verbs.length === 0 || rule.verbs.includes(expectedVerb))
  if (verb === undefined) return false
  const request = buildMatchingRequest(rule, entry, expected, verb)
  const { resource, subresource } = expected
  const outcome = evaluate({ ...request, subresource })
  if (outcome.level !== 'None' || blindSpotsByRule.has(outcome.ruleIndex) || evaluate(request).ruleIndex !== rule.index)
    return false
  const droppingRule = policy.rules[outcome.ruleIndex]
  const explicitPatterns = [`${resource}/${subresource}`, `*/${subresource}`, `${resource}/*`]
  return !droppingRule?.resources.some(droppingEntry =>
    explicitPatterns.some(name => droppingEntry.resources.includes(name)),
  )
}

/** A request for the resource that matches the conditions of the rule. */
const buildMatchingRequest = (
  rule: AuditRule,
  entry: GroupResources,
  expected: ExpectedSubresource,
  verb: string,
): ApiRequest => ({
  user: rule.users[0] ?? 'alice',
  groups: rule.userGroups.length > 0 ? rule.userGroups : ['system:authenticated'],
  verb,
  apiGroup: expected.group,
  resource: expected.resource,
  namespace: rule.namespaces[0] ?? 'shop',
  name: entry.resourceNames[0] ?? 'web-0',
})

/** A subresource that readers expect to be part of its resource, and the verbs that matter. */
interface ExpectedSubresource {
  group: string
  resource: string
  subresource: string
  /** The rule must have at least one of them. */
  verbs: readonly string[]
}

/**
 * Subresources that change a workload or show its logs. `operationsNotLoggedCheck` covers others, such as pods/exec.
 */
const EXPECTED: readonly ExpectedSubresource[] = [
  { group: '', resource: 'pods', subresource: 'log', verbs: ['get'] },
  { group: '', resource: 'pods', subresource: 'eviction', verbs: ['create'] },
  ...['deployments', 'statefulsets', 'replicasets'].map(resource => ({
    group: 'apps',
    resource,
    subresource: 'scale',
    verbs: ['patch', 'update'],
  })),
]

const RESOURCES: readonly string[] = [...new Set(EXPECTED.map(({ resource }) => resource))]
