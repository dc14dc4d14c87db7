import type { CheckOptions, Preset, ProblemTag, Severity } from '../api/problem.ts'
import { ruleById } from './index.ts'

interface Configurable {
  rule: string
  severity: Severity
  tags?: readonly ProblemTag[]
  /** Set if it is not that of its rule. */
  preset?: Preset
}

type Configuration = Pick<CheckOptions, 'rules' | 'presets'>

const findConfiguredSeverity = (rule: string, { rules = {} }: Configuration) =>
  Object.hasOwn(rules, rule) ? rules[rule] : undefined

/** Whether a problem is not reported. A severity turns a rule on without its preset. */
export function isOff(problem: Pick<Configurable, 'rule' | 'preset'>, configuration: Configuration): boolean {
  const severity = findConfiguredSeverity(problem.rule, configuration)
  const preset = problem.preset ?? (severity ? undefined : ruleById(problem.rule)?.preset)
  return severity === 'off' || (preset !== undefined && !configuration.presets?.includes(preset))
}

/** The problem or finding with the configured severity of its rule; [] if it is off. A consequence only fades its text. */
export function applyConfiguredSeverity<P extends Configurable>(problem: P, configuration: Configuration): P[] {
  if (isOff(problem, configuration)) return []
  const severity = findConfiguredSeverity(problem.rule, configuration)
  return [severity && !problem.tags?.includes('consequence') ? { ...problem, severity } : problem]
}
