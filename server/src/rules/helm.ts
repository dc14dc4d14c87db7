import type { RulePage } from './rule-page.ts'

export const helmRules: readonly RulePage[] = [
  {
    id: 'helm/render-fails',
    severity: 'warning',
    docs: {
      finds: 'A policy template that Helm cannot render once a user changes a switch in the values.',
      why: [
        'A template that is disabled by default is rarely tested. If it calls a helper that does not exist, reads a field of a missing value (a nil pointer), or prints invalid YAML, the first user who enables it cannot install the chart.',
        'Whichrule renders each template of a role, binding, network policy or CSIDriver with the switches that enable each of its lines. A switch is a boolean in the values, or a string that the template compares with a word. The message names the switches, so you can repeat the failure with "helm template --set".',
      ].join('\n\n'),
      exceptions: [
        'The template stops at "required" or "fail", because it asks its user for a value.',
        'The chart lacks a dependency, which may define the helper or the value.',
        'The chart already fails with its own values. Whichrule then reports it as a source that could not be read.',
        'The template is in an unpacked copy of a remote chart.',
      ],
    },
  },
]
