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

This page lists every rule that Whichrule checks. To read about a rule in the terminal, run \`whichrule rules ID\`.
You can change a rule's severity or disable the rule in the [configuration file](../configuration.md).

## Presets

A preset is a group of rules that you enable together.

${table(['preset', 'finds'], presets)}

The preset \`recommended\` is always enabled. In an editor, \`tidy\` is also enabled by default, and its problems appear as hints.
To enable another preset, use \`--preset security\` on the command line, the editor setting \`whichrule.presets\`, or
\`presets: [security]\` in \`.whichrule.yaml\`.

The preset \`security\` also reports risks that you take on purpose, such as an operator that has to read Secrets. To accept such a risk,
add a [\`whichrule-disable-next-line\` comment](../configuration.md#comments) above the reported line. In an editor, a quick fix
inserts this comment for you.

## All rules

${table(['rule', 'preset', 'usual severity', 'what is reported'], rows)}
`
}

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map(cells => `| ${cells.join(' | ')} |`).join('\n')
