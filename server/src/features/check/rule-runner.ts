/**
 * Keeps a check going if a rule throws, and reports that bug as an error in the checked file. The exceptions are collected
 * apart from the findings, because later steps drop or downgrade findings, for example those in a disabled template.
 */

import type { RunRule } from '../../analyzers/contract/context.ts'
import type { CheckOptions, Problem } from '../../api/problem.ts'
import type { Task } from '../../base/task.ts'
import { CONFIG_FILE } from '../../config/config.ts'
import { RULE_FAILED } from '../../rules/internal.ts'
import { ruleDocsPath } from '../../rules/rule-page.ts'
import { isProblemDisabled } from '../../rules/severity.ts'
import { resolvePath } from '../../workspace/files/paths.ts'
import type { StreamDocument } from '../../yaml/document.ts'

export interface RuleRunner {
  runRule: RunRule
  /** Like `runRule`, for slow code. Without `ruleId`, it is code that all rules need, such as reading the object. */
  runTask<T>(ruleId: string | undefined, task: Task<readonly T[]>): Task<readonly T[]>
  /** Returns an error for each rule that has thrown, at the start of the document. */
  listFailures(uri: string, document?: Pick<StreamDocument, 'index' | 'line'>): Problem[]
}

/** With `runsDisabledRules`, the rules that are off run too, but their exceptions are not reported. */
export function createRuleRunner(options: CheckOptions, runsDisabledRules = false): RuleRunner {
  const errorsByRule = new Map<string | undefined, unknown>()
  const isOff = (rule: string | undefined) => rule !== undefined && isProblemDisabled({ rule }, options)
  const shouldRun = (rule: string | undefined) => runsDisabledRules || !isOff(rule)
  function recordFailure(ruleId: string | undefined, error: unknown): [] {
    if (!isOff(ruleId)) errorsByRule.set(ruleId, error)
    return []
  }
  return {
    runRule(ruleId, run) {
      try {
        return shouldRun(ruleId) ? run() : []
      } catch (error) {
        return recordFailure(ruleId, error)
      }
    },
    *runTask(ruleId, task) {
      try {
        return shouldRun(ruleId) ? yield* task : []
      } catch (error) {
        return recordFailure(ruleId, error)
      }
    },
    listFailures: (uri, { index, line } = { index: 0, line: 0 }) =>
      Array.from(errorsByRule, ([ruleId, error]) => ({
        rule: RULE_FAILED,
        severity: 'error',
        message: describeFailure(ruleId, uri),
        uri,
        document: index,
        kind: 'internal',
        path: '',
        range: { start: { line, character: 0 }, end: { line, character: 0 } },
        fixes: [],
        docs: ruleDocsPath(RULE_FAILED),
        stack: (error instanceof Error && error.stack) || String(error),
      })),
  }
}

function describeFailure(ruleId: string | undefined, uri: string): string {
  const fileName = resolvePath(uri).split('/').at(-1)
  return ruleId === undefined
    ? `A document in ${fileName} was not checked, because of a bug in Whichrule. To skip the file, list it under "ignore" in ${CONFIG_FILE}.`
    : `The rule ${ruleId} failed in ${fileName}, because of a bug in Whichrule. To turn it off, add "${ruleId}: off" under "rules" in ${CONFIG_FILE}.`
}
