import type { RulePage } from './rule-page.ts'

export const RULE_FAILED = 'internal/rule-failed'

export const internalRules: readonly RulePage[] = [
  {
    id: RULE_FAILED,
    severity: 'error',
    docs: {
      finds: 'A rule that stopped with an exception, which is a bug in Whichrule.',
      why: 'The file may have problems that this rule would have found, so "whichrule check" exits with status 2. All other rules and files are still checked. The message names the rule, which you can turn off until the bug is fixed. Please report the bug with the version and the stack trace. The command line prints both on standard error, and VS Code shows them in the output channel Whichrule.',
    },
  },
]
