import type { RulePage } from './rule-page.ts'

export const suppressionRules: readonly RulePage[] = [
  {
    id: 'suppression/unused',
    severity: 'hint',
    docs: {
      finds: 'A whichrule-disable comment that has no effect.',
      why: [
        'The comment disables a rule that reports nothing on that line or in that document. Such a comment is misleading, and would hide a future mistake.',
        'A comment is also reported if it names a rule that comments cannot disable. These rules are yaml/syntax and all rules whose ids start with config/, expect/, internal/ or suppression/.',
      ].join('\n\n'),
      exceptions: [
        'The document has a syntax error. Most rules do not run on such a document, so Whichrule cannot tell whether the comment is needed.',
      ],
      fixes: 'The quick fix removes the comment, unless the comment also names other rules.',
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
      why: 'The comment has no effect. Use "# whichrule-disable-next-line RULE -- reason" for the line below, or "# whichrule-disable RULE -- reason" for the whole YAML document. Replace RULE with the rule id that is shown with the problem.',
      fixes: 'The quick fix replaces the unknown id with the most similar rule id.',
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
