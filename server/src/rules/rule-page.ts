import type { RuleDocs, RuleInfo } from '../analyzers/contract/rule.ts'
import type { Preset } from '../api/problem.ts'

/**
 * The metadata that every rule has, used for its documentation page, the configuration schema and the SARIF rule list.
 */
export interface RulePage extends Omit<RuleInfo, 'docs'> {
  docs: Omit<RuleDocs, 'bad' | 'good'> & Partial<Pick<RuleDocs, 'bad' | 'good'>>
  /** The file that contains the examples; absent for an ordinary manifest. */
  exampleFile?: '.whichrule.yaml'
}

export const presetOfRule = ({ preset }: RulePage): Preset => preset ?? 'recommended'

/** `Problem.docs` of a rule: 'docs/rules/audit/unreachable-rule.md', relative to the package. */
export const ruleDocsPath = (id: string): string => `docs/rules/${id}.md`
