import type { Minor } from '../../../kubernetes/version.ts'
import { hasPlaceholder } from '../../../yaml/placeholder.ts'
import { compareLists } from '../../compare-lists.ts'
import type { Risk } from '../../risk.ts'
import { LEVELS } from '../levels.ts'
import { type RuleOutcome, ruleOutcome } from '../match/evaluate.ts'
import type { AuditPolicy, AuditRule } from '../model.ts'
import { auditRuleCovers } from './covers.ts'
import { uncoveredParts } from './difference.ts'
import { mayMeet } from './may-meet.ts'

/** Each changed rule is compared with all later ones. More pairs are not compared: the author has to decide. */
const MAX_PAIRS = 200_000

/**
 * What kube-apiserver would no longer log after the change: a request at a lower level, or with fewer stages. Whether
 * rules are added, removed or moved, and whether levels change, is always left to the author.
 */
export function policyRisks(before: AuditPolicy, after: AuditPolicy, version: Minor): Risk[] {
  const list = [...before.path, 'rules']
  const { changed, moved } = compareLists(list, before.rules, after.rules, serializeAuditRule)
  if (moved.length > 0) return moved
  if (changed.length * before.rules.length > MAX_PAIRS) return [{ would: 'log less', at: before.path }]
  const outcomes = before.rules.map(rule => ruleOutcome(before, rule))
  const policyRisk: Risk[] = recordsAll(ofPolicy(after), ofPolicy(before))
    ? []
    : [{ would: 'log less', at: before.path }]
  return [
    ...policyRisk,
    ...changed.flatMap(({ before: old, after: now }): Risk[] => {
      const would = riskOfRule(old, now)
      return would ? [{ would, at: old.path }] : []
    }),
  ]

  // Each rule is compared with the later rules as they were, as if the rules changed one after the other.
  function riskOfRule(old: AuditRule, now: AuditRule): Risk['would'] | undefined {
    if (old.level !== now.level) return 'change a level'
    if (before.incomplete || after.incomplete || hasPlaceholder(serializeAuditRule(old) + serializeAuditRule(now)))
      return 'depend on a template'
    const [was, is] = [ruleOutcome(before, old), ruleOutcome(before, now)]
    const losesSome =
      !recordsAll(is, was) ||
      uncoveredParts(old, now, version).some(
        part => !isAnswered(part, old.index, later => recordsAll(later, was), 'None'),
      ) ||
      uncoveredParts(now, old, version).some(
        part => !isAnswered(part, old.index, later => recordsAll(is, later), 'any'),
      )
    return losesSome ? 'log less' : undefined
  }

  /**
   * Whether the rules after `index` log all requests of `part` as required. If none of them matches, the level is None.
   */
  function isAnswered(part: AuditRule, index: number, isRight: (later: RuleOutcome) => boolean, none: 'None' | 'any') {
    const isWrong = (rule: AuditRule) => !isRight(outcomes[rule.index] ?? NOTHING) && mayMeet(rule, part, version)
    let end = index + 1
    for (let rule = before.rules[end]; rule && !isWrong(rule); rule = before.rules[end]) end++
    if (end === before.rules.length && (none === 'any' || isRight(NOTHING))) return true
    for (let at = index + 1; at < end; at++) {
      const rule = before.rules[at]
      if (rule && auditRuleCovers(rule, part, version)) return true
    }
    return false
  }
}

const NOTHING: RuleOutcome = { level: 'None', ruleIndex: -1, omitStages: [], omitManagedFields: false }

/** The outcome of a rule that only has the settings of the policy. */
const ofPolicy = (policy: AuditPolicy): RuleOutcome => ({ ...ruleOutcome(policy, undefined), level: 'Metadata' })

/** Whether events with the outcome `a` contain everything that events with `b` contain. */
function recordsAll(a: RuleOutcome, b: RuleOutcome): boolean {
  if (b.level === 'None') return true
  return (
    LEVELS.indexOf(a.level) >= LEVELS.indexOf(b.level) &&
    a.omitStages.every(stage => b.omitStages.includes(stage)) &&
    (b.omitManagedFields || !a.omitManagedFields)
  )
}

const serializeAuditRule = (rule: AuditRule): string =>
  JSON.stringify([
    ...[rule.level, rule.users, rule.userGroups, rule.verbs, rule.namespaces, rule.nonResourceURLs],
    ...[rule.omitStages, rule.omitManagedFields, rule.incomplete],
    rule.resources.map(({ group, resources, resourceNames }) => [group, resources, resourceNames]),
  ])
