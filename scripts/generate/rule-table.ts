import { escapeMarkdown } from '../../server/src/base/markdown.ts'
import { PRESET_DESCRIPTIONS, PRESETS } from '../../server/src/rules/presets.ts'
import { presetOfRule, type RulePage } from '../../server/src/rules/rule-page.ts'

/** docs/rules/README.md: the presets, and every rule with its preset and severity. */
export function rulesIndex(rules: readonly RulePage[]): string {
  const presets = PRESETS.map(preset => [preset, PRESET_DESCRIPTIONS[preset]])
  const rows = rules.map(rule => [
    `[${rule.id}](${rule.id}.md)`,
    presetOfRule(rule),
    rule.severity,
    escapeMarkdown(rule.docs.finds),
  ])
  return `# Rules

Everything that Whichrule reports. \`whichrule rules ID\` shows the text of a rule's page. To change the severity of a rule
or disable it, see [configuration](../configuration.md) and [comments](../configuration.md#comments).

## Presets

${table(['preset', 'finds'], presets)}

The preset recommended is always on, and editors fade what tidy finds. To turn on more, use \`--preset security\`, the setting
\`whichrule.presets\`, or \`presets: [security]\` in \`.whichrule.yaml\`. Files do not say which risks are intended, so mark those
with a comment, which the light bulb writes.

## All rules

${table(['rule', 'preset', 'usual severity', 'what is reported'], rows)}
`
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`).join('\n')
