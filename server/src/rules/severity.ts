import type { CheckOptions, Preset, ProblemTag, Severity } from '../api/problem.ts'
import { ruleById } from './index.ts'

interface Configurable {
  rule: string
  severity: Severity
  tags?: readonly ProblemTag[]
  /** Set if it is not that of its rule. */
  preset?: Preset
}

/**
 * The problem or finding with the configured severity of its rule; [] if it is off. A severity turns a rule on without
 * its preset. A consequence only fades its text.
 */
export function applyConfiguredSeverity<P extends Configurable>(
  problem: P,
  { rules = {}, presets = [] }: Pick<CheckOptions, 'rules' | 'presets'>,
): P[] {
  const severity = Object.hasOwn(rules, problem.rule) ? rules[problem.rule] : undefined
  const preset = problem.preset ?? (severity ? undefined : ruleById(problem.rule)?.preset)
  if (severity === 'off' || (preset && !presets.includes(preset))) return []
  return [severity && !problem.tags?.includes('consequence') ? { ...problem, severity } : problem]
}
