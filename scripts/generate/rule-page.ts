import { formatProblemBlocks } from '../../server/src/cli/formats/text.ts'
import { CONFIG_FILE } from '../../server/src/config/config.ts'
import { cannotBeDisabled } from '../../server/src/features/check/suppression/comment.ts'
import { formatRuleMarkdown } from '../../server/src/rules/markdown.ts'
import type { RulePage } from '../../server/src/rules/rule-page.ts'
import { hasFixedSeverity } from '../../server/src/rules/severity.ts'
import { exampleProblems, exampleUri } from './examples.ts'

/** The page of a rule: its documentation, its examples with the reported problems, and how to disable it. */
export function rulePage(rule: RulePage): string {
  const { id, preset, severity } = rule
  const parts = [
    `# ${id}`,
    `Severity: ${severity} · Preset: ${preset ? `${preset}, which is [off by default](../README.md#presets)` : 'recommended'}`,
    formatRuleMarkdown(rule),
    ...badExample(rule),
    ...goodExample(rule),
    disabling(id),
  ]
  return `${parts.join('\n\n')}\n`
}

function badExample(rule: RulePage): string[] {
  const { bad, before, version } = rule.docs
  if (bad === undefined) return []
  const said = formatProblemBlocks(exampleProblems(rule, bad), new Map([[exampleUri(rule), bad]]))
  const saying = `Whichrule says${version === undefined ? '' : ` for Kubernetes ${version}`}:`
  const change = before === undefined ? [] : ['Before the change:', fenced(before, 'yaml'), 'After the change:']
  return ['## Reported', ...change, fenced(bad, 'yaml'), saying, fenced(said, 'text')]
}

function goodExample({ docs }: RulePage): string[] {
  return docs.good === undefined ? [] : ['## Correct', fenced(docs.good, 'yaml')]
}

const fenced = (text: string, language: string): string => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``

function disabling(id: string): string {
  if (hasFixedSeverity(id)) return '## Disabling the rule\n\nThis rule is always an error, and cannot be disabled.'
  const setting = `To disable the rule for all files, add this setting to \`${CONFIG_FILE}\`:\n\n${fenced(`rules:\n  ${id}: off`, 'yaml')}`
  if (cannotBeDisabled(id)) return `## Disabling the rule\n\nComments cannot disable this rule. ${setting}`
  return `## Disabling the rule

To disable the rule for one line, put this comment above that line. Write your reason after \`--\`:

${fenced(`# whichrule-disable-next-line ${id} -- why`, 'yaml')}

To disable the rule for a whole YAML document, put this comment in the document:

${fenced(`# whichrule-disable ${id} -- why`, 'yaml')}

${setting}`
}
