import { formatIndexRanges } from '../../../base/wording.ts'
import type { Minor } from '../../../kubernetes/version.ts'
import type { FixPlan } from '../../../yaml/change.ts'
import { atEntry } from '../../../yaml/path.ts'
import { auditPolicyExample } from '../../access-lists/examples.ts'
import { defineRule } from '../../contract/rule.ts'
import { isCertainLeak } from '../analysis/credentials/credential-fixes.ts'
import { findCredentialLeaks } from '../analysis/credentials/credential-leaks.ts'
import { auditRuleCovers } from '../analysis/shadowing/covers.ts'
import { mapFirstCoveringRules } from '../analysis/shadowing/first-covering.ts'
import { STAGES } from '../model/levels.ts'
import type { AuditPolicy, AuditRule } from '../model/model.ts'

export default defineRule<AuditPolicy>()({
  id: 'audit/unreachable-rule',
  severity: 'warning',
  docs: {
    finds: 'A rule that hides later rules, because it matches all of their requests first.',
    why: 'kube-apiserver uses only the first rule that matches a request. A rule therefore never applies if an earlier rule matches all of its requests. For example, a rule without conditions matches every request, so it hides all rules after it.\n\nThe warning appears on the earlier rule. Each hidden rule gets a hint, and editors show it as faded text.',
    exceptions: [
      'Several earlier rules together match all requests of a later rule, but no single earlier rule matches them all.',
      'The policy is in a template that Whichrule has not rendered, and the template can add or change rules.',
    ],
    fixes:
      'One quick fix removes the hidden rules. Another reorders the policy, so that the hidden rules come before the rule that hides them. Reordering is not offered if the hidden rules would then log credentials.',
    bad: auditPolicyExample(
      'level: Metadata',
      `level: None
resources:
  - group: ""
    resources: ["events"]`,
    ),
    good: auditPolicyExample(
      `level: None
resources:
  - group: ""
    resources: ["events"]`,
      'level: Metadata',
    ),
  },
  messages: {
    one: 'Rule {rules} never applies, because this rule matches all of its requests first. Move this rule below it, or remove rule {rules}.',
    many: 'Rules {rules} never apply, because this rule matches all of their requests first. Move this rule below them, or remove them.',
    leak: 'This rule matches all requests of {rules} first. Moving it below would log the bodies of {credential}, so remove or narrow {rules}.',
    faded: 'This rule never applies: rule {by} matches all of its requests first{how}.',
  },
  check(policy, { report, version }) {
    if (policy.incomplete) return
    const covering = mapFirstCoveringRules(policy, version)
    for (const [first, indices] of Map.groupBy(covering.keys(), index => covering.get(index))) {
      const by = policy.rules[first ?? -1]
      const dead = indices.flatMap(index => policy.rules[index] ?? [])
      // A misspelled key widened the rule, and is reported separately.
      if (!by || by.hasMisspelledKey) continue
      // A rule with equivalent conditions is not moved up, because it would shadow `by` in turn.
      const movable = new Set(dead.filter(rule => !recordsSame(rule, by) && !auditRuleCovers(rule, by, version)))
      const leakIfMoved = (rules: readonly AuditRule[]) => findLeakIfMoved(rules, by, policy, version)
      const isMoved = movable.size > 0 && !hidesOthers(movable, dead, policy, version) && !leakIfMoved([...movable])
      const credential = leakIfMoved(dead)
      const canBeLast = movable.size > 0 && !credential && isSolvedAtEnd(by, dead, policy, version)
      const moves = isMoved ? [moveBefore([...movable], by)] : []
      const fixes = [...(canBeLast ? [moveToEnd(by, policy)] : moves), removal(dead, by)]
      const rules = formatIndexRanges(dead.map(({ index }) => index))
      if (credential) report('leak', atEntry(by.path), { rules: named(dead), credential }, { fixes })
      else report(dead.length === 1 ? 'one' : 'many', atEntry(by.path), { rules }, { fixes })
      for (const rule of dead) {
        const how = rule.level === by.level || by.level === '' ? '' : `, at level ${by.level}`
        const moveFixes = movable.has(rule) && !leakIfMoved([rule]) ? [moveBefore([rule], by)] : []
        report(
          'faded',
          atEntry(rule.path),
          { by: by.index + 1, how },
          {
            severity: 'hint',
            tags: ['unnecessary', 'consequence'],
            related: [{ at: atEntry(by.path), message: 'This rule matches them.' }],
            fixes: [...moveFixes, { ...removal([rule], by), preferred: false }],
          },
        )
      }
    }
  },
})

/** Checks whether a rule hides all later rules, and they all apply once it comes last. */
const isSolvedAtEnd = (by: AuditRule, dead: readonly AuditRule[], policy: AuditPolicy, version: Minor): boolean =>
  dead.length === policy.rules.length - 1 - by.index && !hidesOthers(new Set(dead), dead, policy, version)

/** Checks whether a moved rule would shadow another of the unreachable rules. */
function hidesOthers(
  moved: ReadonlySet<AuditRule>,
  dead: readonly AuditRule[],
  policy: AuditPolicy,
  version: Minor,
): boolean {
  const rules = Array.from(new Set([...moved, ...dead]), (rule, index) => ({ ...rule, index }))
  return [...mapFirstCoveringRules({ ...policy, rules }, version).values()].some(first => first < moved.size)
}

/** Returns the name of a credential that the rules would log if they were moved before the rule that shadows them. */
function findLeakIfMoved(
  moved: readonly AuditRule[],
  by: AuditRule,
  policy: AuditPolicy,
  version: Minor,
): string | undefined {
  // A rule at the same level logs the same bodies already.
  if (moved.every(({ level }) => level === by.level)) return undefined
  const rules = [...policy.rules.slice(0, by.index), ...moved].map((rule, index) => ({ ...rule, index }))
  const leaks = findCredentialLeaks({ ...policy, rules }, version).leaks.flat()
  return leaks.find(leak => leak.rule.index >= by.index && isCertainLeak(leak))?.credential.name
}

const removal = (dead: readonly AuditRule[], by: AuditRule): FixPlan => ({
  title: `Remove ${named(dead)} (never reached)`,
  preferred: dead.every(rule => recordsSame(rule, by)),
  changes: dead.map(({ path }) => ({ op: 'remove', path })),
})

/** Returns a fix that moves the rules before the rule that shadows them. */
const moveBefore = (rules: readonly AuditRule[], { index }: AuditRule): FixPlan => ({
  title: `Move ${named(rules)} before rule ${index + 1}`,
  changes: rules.map(({ path }) => ({ op: 'move', path, before: index })),
})

const moveToEnd = ({ path, index }: AuditRule, { rules }: AuditPolicy): FixPlan => ({
  title: `Move rule ${index + 1} to the end`,
  changes: [{ op: 'move', path, before: rules.length }],
})

const named = (rules: readonly AuditRule[]): string =>
  `${rules.length === 1 ? 'rule' : 'rules'} ${formatIndexRanges(rules.map(({ index }) => index))}`

const recordsSame = (a: AuditRule, b: AuditRule): boolean =>
  a.level === b.level &&
  a.omitManagedFields === b.omitManagedFields &&
  STAGES.every(stage => a.omitStages.includes(stage) === b.omitStages.includes(stage))
