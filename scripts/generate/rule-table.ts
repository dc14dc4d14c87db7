import { escapeMarkdown } from '../../server/src/kinds/markdown.ts'
import type { RulePage } from '../../server/src/rules/rule-page.ts'

/** docs/rules/README.md: every rule with its severity. */
export function rulesIndex(rules: readonly RulePage[]): string {
  return `# Rules

Everything that Whichrule reports, with the usual severity. \`whichrule rules ID\` shows the text of a rule's page. To change the severity of a rule
or disable it, see [configuration and comments](../cli.md#configuration).

${table(rules, id => `${id}.md`)}
`
}

function table(rules: readonly RulePage[], pageOf: (id: string) => string): string {
  const rows = rules.map(
    ({ id, severity, docs }) => `| [${id}](${pageOf(id)}) | ${severity} | ${escapeMarkdown(docs.finds)} |`,
  )
  return ['| rule | severity | what is reported |', '| --- | --- | --- |', ...rows].join('\n')
}
