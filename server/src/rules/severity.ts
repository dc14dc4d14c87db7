import type { CheckOptions, Preset, ProblemTag, Severity } from '../api/problem.ts'
import { ruleById } from './index.ts'
import { RULE_FAILED } from './internal.ts'

interface Configurable {
  rule: string
  severity: Severity
  tags?: readonly ProblemTag[]
  /** Overrides the rule's preset for this problem. */
  preset?: Preset
}

type Configuration = Pick<CheckOptions, 'rules' | 'presets'>

/** The most severe comes first. */
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'information', 'hint']

/** Whether a rule is always an error. An invalid configuration counts, because its expectations may not be read. */
export const hasFixedSeverity = (rule: string): boolean =>
  ['expect/unmet', 'expect/invalid', 'config/invalid-value', RULE_FAILED].includes(rule)

export const describeFixedSeverity = (rule: string): string =>
  `${rule} is always an error, so this has no effect. Remove it.`

const findConfiguredSeverity = (rule: string, { rules = {} }: Configuration) =>
  Object.hasOwn(rules, rule) && !hasFixedSeverity(rule) ? rules[rule] : undefined

/**
 * Checks whether the configuration disables a problem. An explicit severity enables a rule even if the rule's preset is
 * disabled.
 */
export function isProblemDisabled(
  problem: Pick<Configurable, 'rule' | 'preset'>,
  configuration: Configuration,
): boolean {
  const severity = findConfiguredSeverity(problem.rule, configuration)
  const preset = problem.preset ?? (severity ? undefined : ruleById(problem.rule)?.preset)
  return severity === 'off' || (preset !== undefined && !configuration.presets?.includes(preset))
}

/**
 * Applies the configured severity to a problem or finding; [] if it is disabled. A problem tagged 'consequence' keeps
 * its severity, because it only serves to fade text.
 */
export function applyConfiguredSeverity<P extends Configurable>(problem: P, configuration: Configuration): P[] {
  if (isProblemDisabled(problem, configuration)) return []
  const severity = findConfiguredSeverity(problem.rule, configuration)
  return [severity && !problem.tags?.includes('consequence') ? { ...problem, severity } : problem]
}
