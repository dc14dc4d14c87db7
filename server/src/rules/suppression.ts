import type { RulePage } from './rule-page.ts'

export const suppressionRules: readonly RulePage[] = [
  {
    id: 'suppression/unused',
    severity: 'hint',
    docs: {
      finds: 'A whichrule-disable comment that has no effect.',
      why: 'The rule that it names reports nothing there. The comment is misleading, and would hide a future mistake on that line.',
      exceptions: [
        'Documents with syntax errors, where most rules report nothing. Comments cannot disable "yaml/syntax", or rules about the configuration, these comments or expectations.',
      ],
      fixes: 'Removes the comment if it names only this rule.',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # whichrule-disable-next-line apiserver/required -- the level is filled in later
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
`,
    },
  },
  {
    id: 'suppression/unknown-rule',
    severity: 'warning',
    docs: {
      finds: 'A whichrule-disable comment that is malformed or names an unknown rule.',
      why: 'The comment has no effect. Use "# whichrule-disable-next-line RULE -- why" for the line below, or "# whichrule-disable RULE -- why" for the whole document, with the rule id that is shown with each problem.',
      fixes: 'Renames it to the most similar rule id.',
      bad: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  # whichrule-disable-next-line apiserver/require -- the level is filled in later
  - level: Metadata
`,
      good: `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
`,
    },
  },
]
